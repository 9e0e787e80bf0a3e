"""The user's register beside the shipped one."""

from pathlib import Path

import pytest

from mercato.register import load_register


def test_a_folder_that_may_not_be_looked_into_is_not_passed_over_in_silence(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def refused(path: Path) -> None:
        raise PermissionError(path)

    place = tmp_path / "register.sqlite"
    shipped = load_register(path=place)
    assert not caplog.text
    with monkeypatch.context() as patched:
        patched.setattr(Path, "stat", refused)
        assert load_register(path=place) is shipped
    assert f"{place}: no right to look" in caplog.text
