"""What a backup has besides the ledger: the user's register, on whose names and ids the rumours rest."""

from enum import Enum, auto
from pathlib import Path

from mercato import settings
from mercato.interfaces.files import written_whole
from mercato.interfaces.opening import outbox_path, rates_path
lazy from mercato.ledger.sqlite import sync_folder
lazy from mercato.register.store import RegisterStore


class Restored(Enum):
    """What came of the register in a restore."""

    PUT_BACK = auto()
    AS_IT_WAS = auto()
    OTHER_STAYS = auto()
    NONE_AT_ALL = auto()


def register_beside(backup: Path) -> Path:
    """Where a backup has its register. The name is the backup's whole one, so that no two share it."""
    return backup.with_name(f"{backup.name}.register")


def save_register(backup: Path) -> None:
    """Put a copy of the user's register beside a new backup, unless it is empty. Raises MercatoError."""
    register_beside(backup).unlink(missing_ok=True)  # of a run that was stopped
    with RegisterStore(settings.register_path(), write=False) as own:
        if not own.empty:
            _copy(own, register_beside(backup))


def restore_register(backup: Path) -> Restored:
    """Make a backup's register the user's, where that is empty: no other is replaced. Raises MercatoError."""
    with (
        RegisterStore(register_beside(backup), write=False) as saved,
        RegisterStore(settings.register_path(), write=False) as own,
    ):
        if saved.empty:
            return Restored.NONE_AT_ALL if own.empty else Restored.AS_IT_WAS
        if not own.empty:
            is_same = own.sources() == saved.sources() and own.verdicts() == saved.verdicts()
            return Restored.AS_IT_WAS if is_same else Restored.OTHER_STAYS
        own.path.parent.mkdir(parents=True, exist_ok=True)
        _copy(saved, own.path)
    return Restored.PUT_BACK


def left_out() -> list[Path]:
    """The user's other files, which no backup has: rules name secrets and commands, and an old outbox sends twice."""
    files = (settings.sources_path(), settings.watch_path(), settings.alerts_path(), outbox_path(), rates_path())
    models = (Path(one.value).expanduser() for one in (settings.CONFIDENCE, settings.NETWORK) if one.value)
    return [path for path in (*files, settings.home() / "answers", *models) if path.exists()]


def _copy(register: RegisterStore, target: Path) -> None:
    with written_whole(target) as part:
        register.copy_to(part)
    sync_folder(target.parent)
