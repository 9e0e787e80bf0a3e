"""Commands with a ledger on a server: the address is taken wherever a path is."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from tests.cli.support import ARTICLE, WordReader
from tests.ledger.cluster import Cluster, running


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with running() as started:
        yield started


@pytest.fixture(scope="module")
def address(cluster: Cluster) -> str:
    return cluster.new_address()


@pytest.mark.parametrize("by", ["option", "environment"])
def test_a_ledger_is_read_into_asked_and_examined_by_its_address(
    address: str, by: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("mercato.interfaces.readers.make_reader", lambda *_, **__: WordReader())
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("MERCATO_LEDGER", address if by == "environment" else "")
    place = [] if by == "environment" else ["--ledger", address]
    article = tmp_path / f"{by}.txt"

    def run(*arguments: str) -> tuple[str, str]:
        assert main([*arguments, *place]) == 0
        out, err = capsys.readouterr()
        return out, err

    article.write_text(ARTICLE)
    _, err = run("read", str(article))
    assert "1 document (1 new), 1 claim (1 new)" in err
    assert f"ledger {address}" in err
    article.write_text(ARTICLE + "\n\nMilan would not say.\n")
    run("read", str(article))
    article.write_text(ARTICLE)
    assert "(back to version 1 of this article)" in run("read", str(article))[0]

    found = [json.loads(line) for line in run("claims", "--json", "--person", "perin")[0].splitlines()]
    assert found
    assert "would take" in run("explain", found[0]["id"])[0]
    assert "needs none" in run("ledger", "upgrade")[0]
    backed_up = json.loads(run("ledger", "backup", str(tmp_path / "saved.sqlite"), "--json")[0])
    assert backed_up["documents"] >= 2
    findings = json.loads(run("doctor", "--json")[0])["findings"]
    assert [f["value"] for f in findings if f["section"] == "ledger" and f["name"] == "integrity"] == ["ok"]
    assert not (tmp_path / "home" / "ledger.sqlite").exists()


def test_a_team_with_the_roles_of_the_documentation(
    cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    import psycopg

    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    (tmp_path / "a.txt").write_text("Arsenal want Mattia Perin from Juventus.")
    (tmp_path / "moves.csv").write_text("player,to,date\nAnn Other,Bexley,2022-01-15\n")
    (roles,) = re.findall(r"```sql\n(.*?)```", (Path(__file__).parents[2] / "docs/ledger.md").read_text(), re.DOTALL)
    with psycopg.connect(cluster.address(), autocommit=True) as connection:
        for statement in ("ROLE owner", "ROLE ada LOGIN", "ROLE ben LOGIN", "DATABASE team OWNER owner"):
            connection.execute(f"CREATE {statement}")
    with psycopg.connect(cluster.address("team"), autocommit=True) as connection:
        connection.execute(roles.replace("DATABASE mercato", "DATABASE team").replace("mercato", "owner"))

    def run(user: str, *arguments: object) -> tuple[int, str, str]:
        code = main([*map(str, arguments), "--ledger", cluster.address("team").replace("mercato@", f"{user}@")])
        return code, *capsys.readouterr()

    assert "There is no ledger" in run("ada", "outcomes")[2]  # and a question makes none
    assert run("ada", "read", tmp_path / "a.txt")[0] == 0
    code, out, err = run("ben", "forecast", "Perin")
    assert (code, "Perin" in out, "not kept" in err) == (0, True, True)
    for writing in (("outcomes", "import", tmp_path / "moves.csv"), ("rumours", "--rebuild")):
        assert (run("ada", *writing)[0], run("ben", *writing)[0]) == (0, 1)
    for asking in (("rumours",), ("outcomes",), ("records",), ("score",), ("ledger", "backup", tmp_path)):
        assert run("ben", *asking)[0] == 0


@pytest.mark.parametrize(
    "command", ["outcomes import", "register import", "rumour", "register show", "forecast --model"]
)
def test_an_address_in_the_place_of_a_file_or_a_name_is_told_without_its_password(
    command: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    Ledger.open(tmp_path / "ledger.sqlite").close()
    assert main([*command.split(), "postgresql://me:hush-hush@db.example/news"]) == 1
    told = "".join(capsys.readouterr())
    assert "/me@db.example/news" in told
    assert "hush" not in told
