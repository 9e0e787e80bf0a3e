"""The commands in the documentation run, on a ledger of the samples."""

import re
import shlex
import shutil
import subprocess
from contextlib import chdir
from itertools import takewhile
from pathlib import Path

import pytest

from mercato.interfaces.cli.main import main
from tests.interfaces.home import Home
from tests.rumours.made import move

DOCS = Path(__file__).resolve().parents[2] / "docs"
GUIDES = sorted((DOCS / "guides").glob("*.md"))
# The others need what the reader brings: his archive, his endpoint, his gold files.
SELF_CONTAINED = [DOCS / f"{name}.md" for name in ("alerts", "exports", "rumours", "web")]
ENDLESS = {"serve"}
FIRST = ["demo", "--keep", "samples.sqlite", "--limit", "1"]


def commands(page: Path) -> list[list[str]]:
    """The arguments of each call of mercato in a page's examples, up to a pipe or a redirection."""
    blocks = re.findall(r"```sh\n(.*?)```", page.read_text("utf-8").replace("\\\n", ""), re.DOTALL)
    lines = [line for block in blocks for line in block.splitlines() if line.startswith("mercato ")]
    return [
        list(takewhile(lambda word: word not in ("|", ">"), shlex.split(line, comments=True)[1:])) for line in lines
    ]


def test_there_is_a_guide_for_each_kind_of_user() -> None:
    assert [guide.stem for guide in GUIDES] == ["analyst", "fan-site", "journalist", "researcher"]


@pytest.fixture(scope="module")
def kept(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An empty folder after the command that every guide begins with."""
    folder = tmp_path_factory.mktemp("guides")
    with chdir(folder):
        assert main(FIRST) == 0
        assert main(FIRST) == 2, "the samples go into no ledger that is there"
    return folder


@pytest.mark.parametrize("guide", GUIDES, ids=lambda page: page.stem)
@pytest.mark.long
def test_a_guide_gives_answers_from_an_empty_folder_on(
    guide: Path, kept: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(shutil.copytree(kept, tmp_path / "folder"))
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", "samples.sqlite")
    for line in re.findall(r"^printf .*", guide.read_text("utf-8"), re.MULTILINE):
        subprocess.run(["sh", "-c", line], check=True)
    first, *others = commands(guide)
    assert first == FIRST
    for arguments in others:
        expected = (0, 1) if arguments[0] == "evaluate" else (0,)  # a figure under its floor is no fault of the page
        assert main(arguments) in expected, (arguments, capsys.readouterr().err)
        writes = {"--out", "add", "import"} & set(arguments)
        assert capsys.readouterr().out or writes, arguments


@pytest.mark.parametrize("page", SELF_CONTAINED, ids=lambda page: page.stem)
def test_the_commands_of_a_page_run_one_after_another(
    page: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, ledger_file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_LEDGER", str(shutil.copy(ledger_file, tmp_path / "ledger.sqlite")))
    monkeypatch.chdir(tmp_path)
    Path("moves.csv").write_text("player,from,to,date\nAda Rossi,Roma,Arsenal,2025-07-01\n", encoding="utf-8")
    assert commands(page)
    for arguments in commands(page):
        assert arguments[0] in ENDLESS or main(arguments) == 0, (arguments, capsys.readouterr().err)


def test_every_example_has_only_commands_and_options_that_exist() -> None:
    for page in DOCS.rglob("*.md"):
        for arguments in commands(page):
            assert main([*arguments, "--help"]) == 0, (page.name, arguments)
    assert main(["rumours", "--none-such", "--help"]) != 0


def test_the_rule_for_a_clubs_site_tells_of_a_collapse(at_home: Home) -> None:
    at_home.say("2025-07-01", "Marca", move("Ada Novello", "AC Milan", "Roma", "agreed"))
    at_home.say("2025-07-05", "Bild", move("Ada Novello", "AC Milan", "Roma", "withdrawn"))
    add, check = (one for one in commands(DOCS / "guides" / "fan-site.md") if one[0] == "alerts")
    at_home.run(*add)
    assert re.findall("agreed|withdrawn", at_home.run(*check).out) == ["agreed", "withdrawn"]
