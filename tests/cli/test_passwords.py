"""A ledger's address that is given in the wrong place is neither repeated nor stored with its password."""

from pathlib import Path

import click
import pytest

from mercato.interfaces.cli.main import main
from mercato.interfaces.cli.options import ledger_option, without_passwords
from mercato.ledger import Ledger
from mercato.rumours.verdicts import verdicts
from tests.cli.test_main import put_command
from tests.rumours.made import move, say

ADDRESS = "postgresql://me:hush word@db/news"


@pytest.fixture
def place(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", "")
    with Ledger.open(tmp_path / "ledger.sqlite") as ledger:
        say(ledger, "2024-07-01", "AS", move("Gus Arden", "Chelsea", "Everton"))
        return ledger.path


@pytest.mark.usefixtures("place")
@pytest.mark.parametrize("address", [ADDRESS, "postgres://me@db/news?password=hush word"])
@pytest.mark.parametrize(
    "command",
    ["{}", "person|{}", "club|{}", "chain|{}", "rumour|{}", "register|show|{}", "outcomes|import|{}",
     "claims|--since={}"],
)  # fmt: skip
def test_an_address_for_a_name_is_told_without_password(
    command: str, address: str, capsys: pytest.CaptureFixture[str]
) -> None:
    main(command.format(address).split("|"))
    told = "".join(capsys.readouterr())
    assert "me@db/news" in told
    assert "hush" not in told
    assert "word" not in told.replace("words", "")


@pytest.mark.parametrize("given", [ADDRESS, "host=db password=hush"])
def test_no_verdict_keeps_a_password_for_ever(place: Path, given: str) -> None:
    assert main(["merge", "Gus Arden", given]) == 0
    with Ledger.open(place) as ledger:
        (verdict,) = verdicts(ledger.database)
    assert "hush" not in str(verdict).lower()


@pytest.mark.parametrize("arguments", [["--ledger", ADDRESS], [f"--ledger={ADDRESS}"]])
def test_who_asks_for_a_ledger_gets_the_password(arguments: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    given: list[str] = []

    @click.command()
    @ledger_option
    def probe(ledger_file: str) -> None:
        given.append(ledger_file)

    put_command(monkeypatch, probe)
    assert main(["probe", *arguments]) == 0
    assert given == [ADDRESS]


@pytest.mark.usefixtures("place")
@pytest.mark.parametrize(
    "given",
    ["host=db password=hush", "password='hush hush' host=db", "host=db|password=hush", "port=1 password = hush"],
)
@pytest.mark.parametrize(
    "command", ["{}", "person|{}", "read|{}", "rumours|{}", "claims|--since={}", "rumours|--ledger|{}"]
)
def test_keywords_for_a_name_are_told_without_password(
    command: str, given: str, capsys: pytest.CaptureFixture[str]
) -> None:
    main(command.format(given).split("|"))
    told = "".join(capsys.readouterr())
    assert told
    assert "hush" not in told


@pytest.mark.parametrize("argument", ["command:notify password=hush", "season=2024/moves.csv", "--club=a=b"])
def test_what_only_looks_like_keywords_is_passed_on_as_it_is(argument: str) -> None:
    assert list(without_passwords([argument])) == [argument]
