"""`mercato serve`: a start that loads little, errors that say what to do, a token that is shown nowhere."""

import socket
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

import pytest

from mercato.interfaces.cli.main import main
from mercato.ledger import Ledger
from tests.shared_data import ROOT

PATIENCE = 30.0


def free_port() -> int:
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return int(found.getsockname()[1])


def first_answer(served: subprocess.Popen[bytes], address: str) -> Any:
    """The answer of a server that is starting."""
    deadline = time.monotonic() + PATIENCE
    while True:
        try:
            return urllib.request.urlopen(address)
        except OSError:
            assert served.poll() is None, "it ended by itself"
            assert time.monotonic() < deadline, "it never came up"
            time.sleep(0.02)


def test_it_is_up_without_loading_the_reader_or_what_forecasts_need(ledger_file: Path, tmp_path: Path) -> None:
    """These are what would make a start slow; how long it takes is for `benchmarks/bench_web.py` to say."""
    port, log = free_port(), tmp_path / "imports"
    command = [sys.executable, "-X", "importtime", "-m", "mercato.interfaces.cli.main", "serve", "--port", str(port)]
    with log.open("wb") as imports:
        served = subprocess.Popen([*command, "--ledger", str(ledger_file)], cwd=ROOT, stderr=imports)
    try:
        with first_answer(served, f"http://127.0.0.1:{port}/static/style.css") as response:
            assert response.status == 200
    finally:
        served.terminate()
        served.wait(10)
    loaded = {line.rpartition("|")[2].strip() for line in log.read_text().splitlines()}
    assert "fastapi" in loaded
    assert not loaded & {"mercato.extraction", "trafilatura", "lxml", "scipy", "sklearn", "pyarrow", "psycopg"}


def test_a_ledger_that_is_named_must_be_there(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    missing = tmp_path / "none.sqlite"
    assert main(["serve", "--ledger", str(missing)]) == 1
    assert str(missing) in capsys.readouterr().err
    assert not missing.exists()


def test_a_short_token_is_refused(
    ledger_file: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("MERCATO_TOKEN", "short")
    assert main(["serve", "--ledger", str(ledger_file)]) == 1
    assert "MERCATO_TOKEN" in capsys.readouterr().err


def test_the_token_is_shown_nowhere(
    ledger_file: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("MERCATO_TOKEN", "very-secret-indeed-0123")
    for arguments in (["doctor"], ["doctor", "--json"]):
        main([*arguments, "--ledger", str(ledger_file)])
        said = "".join(capsys.readouterr())
        assert "MERCATO_TOKEN" in said
        assert "very-secret" not in said


def test_the_demo_needs_nothing_of_it() -> None:
    code = (
        "import sys; from mercato.interfaces.cli.main import main; main(['demo', '--limit', '1']); "
        "sys.exit(bool({'fastapi', 'starlette', 'jinja2', 'uvicorn', 'pydantic'} & set(sys.modules)))"
    )
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, check=False).returncode == 0


def test_a_port_that_is_taken_fails_and_says_what_to_do(ledger_file: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        asked = ["serve", "--ledger", str(ledger_file), "--port", str(taken.getsockname()[1])]
        ran = subprocess.run([sys.executable, "-m", "mercato", *asked], cwd=ROOT, capture_output=True, check=False)
    assert (ran.returncode, b"another --port" in ran.stderr) == (1, True)


def test_it_stops_though_a_page_listens_for_news(ledger_file: Path) -> None:
    port = free_port()
    command = [sys.executable, "-m", "mercato", "serve", "--port", str(port), "--ledger", str(ledger_file)]
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.DEVNULL) as served:
        try:
            with first_answer(served, f"http://127.0.0.1:{port}/api/v1/events"):
                served.terminate()
                served.wait(PATIENCE)
        finally:
            served.kill()


@pytest.mark.long
def test_it_stops_though_a_client_stalls_and_leaves_the_ledger_in_one_file(tmp_path: Path) -> None:
    port, ledger = free_port(), tmp_path / "own.sqlite"
    Ledger.open(ledger).close()
    command = [sys.executable, "-m", "mercato", "serve", "--port", str(port), "--ledger", str(ledger)]
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.PIPE) as served:
        try:
            first_answer(served, f"http://127.0.0.1:{port}/api/v1/rumours").close()
            with socket.create_connection(("127.0.0.1", port), PATIENCE) as client:
                client.sendall(b"POST / HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n")
                client.sendall(b"Content-Length: 9\r\n\r\n")
                assert b"Continue" in client.recv(100)
                served.terminate()
                assert b"Traceback" not in served.communicate(timeout=PATIENCE)[1]
        finally:
            served.kill()
    assert not list(tmp_path.glob("own.sqlite-*"))
