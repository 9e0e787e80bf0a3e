"""A model's server, well-behaved and not: a real one on loopback that speaks the protocol as each test wants it."""

import gzip
import json
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result

from mercato.engines.batches import FIRST_BATCHES
from mercato.errors import DocumentSkipped, Misused, SourceUnusable
from mercato.interfaces.cli.main import cli
from mercato.interfaces.readers import make_reader
from mercato.sources.answers import RememberedEndpoint
from mercato.sources.endpoint import Endpoint

QUESTION = [{"role": "user", "content": "?"}]
SCHEMA = {"type": "object"}
NO_NEWS = '{"claims": []}'


def answer(text: str, **choice: Any) -> dict[str, Any]:
    message = {"role": "assistant", "content": text}
    return {
        "choices": [{"index": 0, "message": message, "finish_reason": "stop"} | choice],
        "usage": {"prompt_tokens": 7, "completion_tokens": 3},
    }


@dataclass
class Server:
    """What the server does with each request, in order, the last for ever; and what it was asked."""

    address: str = ""
    does: list[Callable[[BaseHTTPRequestHandler, dict[str, Any]], None]] = field(default_factory=list)
    bodies: list[dict[str, Any]] = field(default_factory=list)
    keys: list[str | None] = field(default_factory=list)


def send(handler: BaseHTTPRequestHandler, status: int, body: Any, **headers: str) -> None:
    data = body if isinstance(body, bytes) else json.dumps(body).encode()
    handler.send_response(status)
    for name, value in {"Content-Type": "application/json", "Content-Length": str(len(data)), **headers}.items():
        handler.send_header(name.replace("_", "-"), value)
    handler.end_headers()
    handler.wfile.write(data)


def says(status: int, body: Any, **headers: str) -> Callable[[BaseHTTPRequestHandler, dict[str, Any]], None]:
    return lambda handler, _: send(handler, status, body, **headers)


@contextmanager
def serving(*does: Callable[[BaseHTTPRequestHandler, dict[str, Any]], None]) -> Iterator[Server]:
    server = Server(does=list(does))

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            assert self.path == "/v1/chat/completions"
            server.bodies.append(body)
            server.keys.append(self.headers.get("Authorization"))
            act = server.does.pop(0) if len(server.does) > 1 else server.does[0]
            with suppress(OSError):  # whoever asked has gone
                act(self, body)

        def log_message(self, *args: object) -> None:
            pass

    http = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    http.daemon_threads = True
    thread = threading.Thread(target=http.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    server.address = f"http://127.0.0.1:{http.server_port}/v1"
    try:
        yield server
    finally:
        http.shutdown()
        http.server_close()


def endpoint(server: Server, **options: Any) -> tuple[Endpoint, list[float]]:
    pauses: list[float] = []
    return Endpoint(server.address, "tester", sleep=pauses.append, **options), pauses


def test_a_question_is_answered_with_its_cost_and_the_key_is_sent() -> None:
    with serving(says(200, answer("yes"))) as server:
        asked, _ = endpoint(server, key="k3y")
        found = asked.complete(QUESTION, SCHEMA)
    assert (found.text, found.finish, found.prompt_tokens, found.completion_tokens) == ("yes", "stop", 7, 3)
    assert server.keys == ["Bearer k3y"]
    assert server.bodies[0]["response_format"]["json_schema"]["strict"] is True
    assert server.bodies[0]["temperature"] == 0


def test_a_server_without_structured_output_is_asked_more_plainly_from_then_on() -> None:
    def strict(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        if body.get("response_format", {}).get("type") == "json_schema":
            send(handler, 400, {"error": {"message": "response_format json_schema is not supported"}})
        else:
            send(handler, 200, answer("{}"))

    with serving(strict) as server:
        asked, _ = endpoint(server)
        asked.complete(QUESTION, SCHEMA)
        asked.complete(QUESTION, SCHEMA)
    assert [body["response_format"]["type"] for body in server.bodies] == ["json_schema", "json_object", "json_object"]


def refusing(name: str, message: str) -> Callable[[BaseHTTPRequestHandler, dict[str, Any]], None]:
    def act(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        send(handler, *((400, {"error": {"message": message}}) if name in body else (200, answer("yes"))))

    return act


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("max_tokens", "Unsupported parameter: 'max_tokens'. Use 'max_completion_tokens' instead."),
        ("temperature", "Unsupported value: 'temperature' does not support 0 with this model."),
        ("response_format", "JSON mode is not enabled for this model"),
    ],
)
def test_what_a_server_does_not_take_is_left_out_from_then_on(name: str, message: str) -> None:
    with serving(refusing(name, message)) as server:
        asked, _ = endpoint(server)
        assert asked.complete(QUESTION, SCHEMA).text == "yes"
        server.bodies.clear()
        asked.complete(QUESTION, SCHEMA)
    (body,) = server.bodies
    assert {"max_tokens", "temperature", "response_format"} - set(body) == {name}


def test_the_limit_on_an_answer_goes_by_the_name_that_the_server_asks_for() -> None:
    with serving(refusing("max_tokens", "'max_tokens' is not supported. Use 'max_completion_tokens'.")) as server:
        endpoint(server)[0].complete(QUESTION, SCHEMA)
    assert server.bodies[-1]["max_completion_tokens"] == 4_000


def test_a_long_question_lifts_the_limit_for_itself_alone() -> None:
    too_long = says(400, {"error": "The maximum context length is 4096 tokens. You requested 5200."})
    with serving(too_long, says(200, answer("yes"))) as server:
        asked, _ = endpoint(server)
        assert [asked.complete(QUESTION, SCHEMA).text for _ in range(2)] == ["yes", "yes"]
    assert ["max_tokens" in body for body in server.bodies] == [True, False, True]


def test_a_server_that_loads_its_model_is_waited_for_but_not_for_ever() -> None:
    loading = says(503, {"error": {"message": "Loading model", "type": "unavailable_error"}})
    with serving(*[loading] * 6, says(200, answer("yes"))) as server:
        assert endpoint(server)[0].complete(QUESTION, SCHEMA).text == "yes"
    with serving(loading) as server, pytest.raises(SourceUnusable, match="still loads"):
        endpoint(server, seconds=20)[0].complete(QUESTION, SCHEMA)


@pytest.mark.parametrize(
    ("error", "finish"),
    [
        ({"message": "the request exceeds the available context size"}, "too_long"),
        ({"message": "The prompt is longer than the maximum model length of 8192."}, "too_long"),
        ({"message": "The prompt was filtered.", "code": "content_filter"}, "content_filter"),
    ],
)
def test_a_question_too_long_or_filtered_does_not_end_the_run(error: dict[str, str], finish: str) -> None:
    with serving(says(400, {"error": error})) as server:
        assert endpoint(server)[0].complete(QUESTION, SCHEMA).finish == finish


def test_a_service_that_would_compress_its_answer_is_understood() -> None:
    def act(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        if "gzip" in handler.headers.get("Accept-Encoding", ""):
            send(handler, 200, gzip.compress(json.dumps(answer("yes")).encode()), Content_Encoding="gzip")
        else:
            send(handler, 200, answer("yes"))

    with serving(act) as server:
        assert endpoint(server)[0].complete(QUESTION, SCHEMA).text == "yes"


@pytest.mark.parametrize(
    "content",
    ["<think>\nno {or}\n</think>\n\nyes", "no</think>yes", [{"type": "thinking"}, {"type": "text", "text": "yes"}]],
)
def test_thoughts_are_no_part_of_an_answer(content: Any) -> None:
    with serving(says(200, answer(content))) as server:
        assert endpoint(server)[0].complete(QUESTION, SCHEMA).text == "yes"


def test_a_model_that_is_cut_off_while_it_thinks_gets_all_its_room() -> None:
    with serving(says(200, answer("<think>Well", finish_reason="length")), says(200, answer("yes"))) as server:
        found = endpoint(server)[0].complete(QUESTION, SCHEMA)
    assert (found.text, found.completion_tokens) == ("yes", 6)
    assert ["max_tokens" in body for body in server.bodies] == [True, False]


def test_each_of_several_threads_gets_that_room() -> None:
    together = threading.Barrier(2, timeout=20)

    def thinks(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        if "max_tokens" in body:
            together.wait()
        send(handler, 200, answer("<think>Well", finish_reason="length") if "max_tokens" in body else answer("yes"))

    with serving(thinks) as server, ThreadPoolExecutor() as pool:
        asked, _ = endpoint(server)
        assert [one.text for one in pool.map(asked.complete, [QUESTION] * 2, [SCHEMA] * 2)] == ["yes", "yes"]


@pytest.mark.parametrize("usage", [{"prompt_tokens": 1e999}, {"prompt_tokens": "many"}, {"prompt_tokens": -4}])
def test_odd_counts_of_tokens_do_not_cost_the_answer(usage: dict[str, Any]) -> None:
    with serving(says(200, answer("yes") | {"usage": usage})) as server:
        found = endpoint(server)[0].complete(QUESTION, SCHEMA)
    assert (found.text, found.prompt_tokens) == ("yes", 0)


def test_a_refusal_of_any_form_is_plain_text() -> None:
    with serving(
        says(200, answer("", message={"refusal": ["no"]})), says(200, answer("", message={"refusal": "n\ud800\x1bo"}))
    ) as server:
        asked, _ = endpoint(server)
        assert [asked.complete(QUESTION, SCHEMA).refusal for _ in range(2)] == ["['no']", "n o"]


def test_a_refusal_that_is_not_understood_costs_one_text_where_others_are_taken() -> None:
    puzzled = says(400, b"[" * 99_999)
    with serving(puzzled, says(200, answer("{}"))) as server:
        assert endpoint(server)[0].complete(QUESTION, SCHEMA).finish == "content_filter"
    with serving(puzzled) as server, pytest.raises(SourceUnusable, match="status 400"):
        endpoint(server)[0].complete(QUESTION, SCHEMA)


def test_the_address_may_be_given_in_full() -> None:
    with serving(says(200, answer("yes"))) as server:
        assert Endpoint(f"{server.address}/chat/completions", "tester").complete(QUESTION, SCHEMA).text == "yes"


def test_an_account_without_credit_is_not_waited_for() -> None:
    with serving(says(429, {"error": {"message": "Over quota.", "code": "insufficient_quota"}})) as server:
        asked, pauses = endpoint(server)
        with pytest.raises(SourceUnusable, match=r"Over quota\. Add credit"):
            asked.complete(QUESTION, SCHEMA)
    assert pauses == []


@pytest.mark.parametrize(
    ("variable", "value"),
    [("URL", "localhost:11434/v1"), ("URL", "http://192.168.1.300/v1"), ("PRICE", "0.15"), ("KEY", "“sesame”")],
)
def test_a_slip_in_a_setting_is_told_before_anything_is_asked(
    variable: str, value: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MERCATO_MODEL", "tester")
    monkeypatch.setenv("MERCATO_MODEL_URL", "http://localhost:11434/v1")
    monkeypatch.setenv(f"MERCATO_MODEL_{variable}", value)
    with pytest.raises(Misused, match=f"MERCATO_MODEL_{variable}"):
        make_reader("model", user=False)


def test_a_busy_server_is_given_the_time_it_asks_for() -> None:
    busy = says(429, {"error": {"message": "slow down"}}, Retry_After="7")
    with serving(busy, says(503, b"<html>down</html>"), says(200, answer("yes"))) as server:
        asked, pauses = endpoint(server)
        assert asked.complete(QUESTION, SCHEMA).text == "yes"
    assert pauses == [7.0, 2.0]


def test_a_server_that_stays_down_costs_the_document() -> None:
    with serving(says(500, {"error": {"message": "out of memory"}})) as server:
        asked, pauses = endpoint(server, attempts=3)
        with pytest.raises(DocumentSkipped, match="3 tries, the last: status 500: out of memory"):
            asked.complete(QUESTION, SCHEMA)
    assert len(server.bodies) == 3
    assert len(pauses) == 2


@pytest.mark.parametrize(("status", "told"), [(401, "MERCATO_MODEL_KEY"), (404, "MERCATO_MODEL_URL")])
def test_a_refused_key_or_an_unknown_model_ends_the_run(status: int, told: str) -> None:
    with serving(says(status, {"error": "no"})) as server:
        asked, pauses = endpoint(server)
        with pytest.raises(SourceUnusable, match=told):
            asked.complete(QUESTION, SCHEMA)
    assert pauses == []


def test_a_redirect_is_not_followed_and_ends_the_run_with_the_setting_to_mend() -> None:
    with serving(says(308, b"", Location="https://example.org/v1/chat/completions")) as server:
        asked, _ = endpoint(server)
        with pytest.raises(SourceUnusable, match=r"status 308: Permanent Redirect\. .*MERCATO_MODEL_URL"):
            asked.complete(QUESTION, SCHEMA)
    assert len(server.bodies) == 1


def test_nobody_there() -> None:
    with serving(says(200, answer("yes"))) as server:
        pass
    asked, _ = endpoint(server)
    with pytest.raises(SourceUnusable, match="can't be reached"):
        asked.complete(QUESTION, SCHEMA)


def test_a_slow_and_a_dripping_server_are_given_up() -> None:
    def slow(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        time.sleep(1.5)

    def drip(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        handler.send_response(200)
        handler.end_headers()
        for _ in range(30):
            handler.wfile.write(b" ")
            handler.wfile.flush()
            time.sleep(0.1)

    for act in (slow, drip):
        with serving(act) as server:
            asked, _ = endpoint(server, seconds=0.4, attempts=1)
            with pytest.raises(DocumentSkipped, match=r"no answer within 0\.4 seconds"):
                asked.complete(QUESTION, SCHEMA)


@pytest.mark.parametrize("body", [b"not json", {"choices": []}, {"choices": [{"message": None}]}, [], b"", b"[" * 9999])
def test_a_server_that_breaks_the_protocol_costs_the_document(body: Any) -> None:
    with serving(says(200, body)) as server:
        asked, _ = endpoint(server)
        with pytest.raises(DocumentSkipped, match="broke the protocol"):
            asked.complete(QUESTION, SCHEMA)


def test_an_answer_without_end_is_not_taken() -> None:
    def endless(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        handler.send_response(200)
        handler.end_headers()
        for _ in range(200):
            handler.wfile.write(b" " * 65_536)

    with serving(endless) as server:
        asked, _ = endpoint(server)
        with pytest.raises(DocumentSkipped, match="more than 4,000,000 bytes"):
            asked.complete(QUESTION, SCHEMA)


def test_the_same_question_is_paid_for_once(tmp_path: Path) -> None:
    with serving(
        says(200, answer("one")), says(200, answer("two")), says(200, answer("cut", finish_reason="length"))
    ) as s:
        asked = RememberedEndpoint(endpoint(s)[0], tmp_path / "answers")
        first, again = (asked.complete(QUESTION, SCHEMA) for _ in range(2))
        assert (first.text, first.cached, again.text, again.cached) == ("one", False, "one", True)
        assert asked.complete(QUESTION, SCHEMA, fresh=True).text == "two"
        assert asked.complete(QUESTION, SCHEMA).text == "two"
        other = [{"role": "user", "content": "another"}]
        assert [asked.complete(other, SCHEMA).cached for _ in range(2)] == [False, True]
        for kept in (tmp_path / "answers").rglob("*.json"):
            kept.write_text("{broken")
        assert asked.complete(QUESTION, SCHEMA).cached is False


def test_an_empty_answer_is_asked_for_again_by_the_next_run(tmp_path: Path) -> None:
    with serving(says(200, answer("")), says(200, answer("yes"))) as server:
        asked = RememberedEndpoint(endpoint(server)[0], tmp_path)
        assert [asked.complete(QUESTION, SCHEMA).text for _ in range(2)] == ["", "yes"]


def test_the_commands_read_with_a_model(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    row: dict[str, Any] = {
        "kind": "move", "person": {"name": "Ruben Dias", "words": "Ruben Dias"}, "role": "player",
        "to": {"name": "Chelsea", "words": "Chelsea"}, "from": None, "club": None,
        "stage": {"value": "interest", "words": "keen on"}, "deal": None,
        "fee": {"low": 1e6, "high": 1e6, "currency": "GBP", "words": "£1m"}, "until": None, "sources": [],
        "condition": None,
    }  # fmt: skip
    monkeypatch.setenv("MERCATO_HOME", str(tmp_path))
    monkeypatch.setenv("MERCATO_MODEL", "tester")
    monkeypatch.setenv("MERCATO_MODEL_PRICE", "1/10")
    (tmp_path / "t.txt").write_text("Chelsea are keen on Ruben Dias.")
    extract = ["extract", str(tmp_path / "t.txt"), "--json", "--reader", "model"]
    missing = CliRunner().invoke(cli, extract)
    assert isinstance(missing.exception, Misused)
    assert "MERCATO_MODEL_URL" in str(missing.exception)
    with serving(says(200, answer(json.dumps({"claims": [row]})))) as server:
        monkeypatch.setenv("MERCATO_MODEL_URL", server.address)
        ran = CliRunner().invoke(cli, extract)
        assert ran.exit_code == 0, ran.output
        (claim,) = json.loads(ran.stdout)["claims"]
        assert (claim["person"], claim["to"], claim["stage"], claim["fee"]) == (
            "Ruben Dias",
            "Chelsea",
            "interest",
            None,
        )
        assert "asked once" in ran.stderr
        assert "fee 1" in ran.stderr
        assert "about 0.0000" in ran.stderr
        read = CliRunner().invoke(cli, ["read", str(tmp_path / "t.txt"), "--reader", "model"])
        assert "1 answer kept" in read.stderr
        compared = CliRunner().invoke(
            cli, ["evaluate", "--set", "cases/en", "--reader", "rules", "--reader", "model"], catch_exceptions=False
        )
        assert "side by side" in compared.stdout


def texts(folder: Path, count: int, form: str) -> list[str]:
    """As files of one text each, or as one file of rows in plain text or in HTML."""
    said = {f"t{number}": f"Chelsea want Ruben Dias, t{number} says." for number in range(count)}
    if form == "files":
        for id_, text in said.items():
            (folder / id_).write_text(text)
        return [str(folder / id_) for id_ in said]
    shape = "<html><body><p>{}</p></body></html>" if form == "html" else "{}"
    rows = (json.dumps({"id": id_, "text": shape.format(text), "language": "en"}) for id_, text in said.items())
    (folder / "t.jsonl").write_text("\n".join(rows))
    return [str(folder / "t.jsonl")]


def run_with(server: Server, home: Path, *arguments: str) -> Result:
    settings = {"HOME": str(home), "MODEL": "tester", "MODEL_KEY": "sesame\r", "MODEL_URL": server.address}
    env = {f"MERCATO_{name}": value for name, value in settings.items()}
    return CliRunner(env=env).invoke(cli, [*arguments, "--reader", "model", "--json"])


@pytest.mark.parametrize(
    ("command", "form"), [("extract", "rows"), ("extract", "html"), ("extract", "files"), ("read", "files")]
)
def test_workers_put_their_questions_at_once_and_all_are_counted(command: str, form: str, tmp_path: Path) -> None:
    together = threading.Barrier(6, timeout=20)

    def waits(handler: BaseHTTPRequestHandler, _: dict[str, Any]) -> None:
        together.wait()
        send(handler, 200, answer(NO_NEWS))

    count = FIRST_BATCHES + together.parties
    with serving(*[says(200, answer(NO_NEWS))] * FIRST_BATCHES, waits) as server:
        ran = run_with(server, tmp_path, command, *texts(tmp_path, count, form), "--workers", str(together.parties))
    assert f"asked {count} times" in ran.stderr
    assert set(server.keys) == {"Bearer sesame"}
    ids = [Path(json.loads(line)["id"]).name for line in ran.stdout.splitlines()]
    assert ids == [f"t{number}" for number in range(count)]


@pytest.mark.parametrize("name", ["cases/nl", "gold"])
def test_evaluate_puts_questions_at_once_too(name: str, tmp_path: Path) -> None:
    together = threading.Barrier(3, timeout=20)

    def waits(handler: BaseHTTPRequestHandler, _: dict[str, Any]) -> None:
        together.wait()
        send(handler, 200, answer(NO_NEWS))

    texts(tmp_path, FIRST_BATCHES + together.parties, "rows")
    (gold := tmp_path / "gold").mkdir()
    rows = (json.dumps({"id": f"t{number}", "claims": []}) for number in range(FIRST_BATCHES + together.parties))
    (gold / "gold.jsonl").write_text("\n".join(rows))
    arguments = "--gold", str(gold), "--texts", str(tmp_path), "--set", name
    at_once = says(200, answer(NO_NEWS))
    with serving(*[at_once] * FIRST_BATCHES, *[waits] * together.parties, at_once) as server:
        ran = run_with(server, tmp_path, "evaluate", *arguments, "--workers", str(together.parties))
    assert (ran.exit_code, together.broken) == (0, False)
    assert f"asked {len(server.bodies)} times" in ran.stderr


@pytest.mark.parametrize(("command", "form"), [("extract", "rows"), ("extract", "files"), ("read", "files")])
def test_a_run_that_loses_its_model_stops_and_tells_what_it_has_cost(command: str, form: str, tmp_path: Path) -> None:
    with serving(says(200, answer(NO_NEWS)), says(401, {"error": "no"})) as server:
        ran = run_with(server, tmp_path, command, *texts(tmp_path, 4, form))
    assert (ran.exit_code, len(server.bodies), len(ran.stdout.splitlines())) == (1, 2, 1)
    assert "asked once" in ran.stderr


@pytest.mark.parametrize("command", ["extract", "read"])
@pytest.mark.parametrize(
    ("seconds", "told"),
    [(0.5, "asked 6 times, 0 answers kept from before; 42 tokens in"), (60, "though they may be charged: 2")],
)
def test_questions_under_way_when_the_model_is_lost_are_counted(
    command: str, seconds: float, told: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("mercato.extraction.asked.reader.LAST_ANSWERS", 10 if seconds < 1 else 0.1)
    together, ended = threading.Barrier(3, timeout=20), threading.Event()

    def refuses_the_first(handler: BaseHTTPRequestHandler, body: dict[str, Any]) -> None:
        together.wait()
        if f"t{FIRST_BATCHES} says" in body["messages"][-1]["content"]:
            send(handler, 401, {"error": "no"})
        else:
            ended.wait(seconds)
            send(handler, 200, answer(NO_NEWS))

    with serving(*[says(200, answer(NO_NEWS))] * FIRST_BATCHES, refuses_the_first) as server:
        ran = run_with(server, tmp_path, command, *texts(tmp_path, FIRST_BATCHES + 3, "files"), "--workers", "3")
        ended.set()
    assert ran.exit_code == 1
    assert told in ran.stderr
    assert ("may be charged" in ran.stderr) == ("may be charged" in told)


@pytest.mark.parametrize("command", ["extract", "read"])
def test_a_missing_file_does_not_cost_those_that_are_read_with_it(command: str, tmp_path: Path) -> None:
    first, second = texts(tmp_path, 2, "files")
    with serving(says(200, answer(NO_NEWS))) as server:
        ran = run_with(server, tmp_path, command, first, str(tmp_path / "gone"), second)
    assert (ran.exit_code, len(ran.stdout.splitlines())) == (1, 2)
    assert "gone" in ran.stderr


def test_no_further_file_is_tried_without_a_model(tmp_path: Path) -> None:
    with serving(says(401, {"error": "no"})) as server:
        ran = run_with(server, tmp_path, "extract", *texts(tmp_path, 1, "rows") * 2)
    assert (ran.exit_code, len(server.bodies)) == (1, 1)


def test_threads_with_one_question_pay_for_it_once(tmp_path: Path) -> None:
    def slowly(handler: BaseHTTPRequestHandler, _: dict[str, Any]) -> None:
        time.sleep(0.2)
        send(handler, 200, answer("yes"))

    with serving(slowly) as server, ThreadPoolExecutor(3) as pool:
        asked = RememberedEndpoint(endpoint(server)[0], tmp_path)
        assert {one.text for one in pool.map(asked.complete, [QUESTION] * 3, [SCHEMA] * 3)} == {"yes"}
    assert len(server.bodies) == 1


def test_it_is_told_whose_reading_the_ledger_goes_by(tmp_path: Path) -> None:
    read = ["read", *texts(tmp_path, 1, "files")]
    with serving(says(200, answer(NO_NEWS))) as server:
        settings = {"MERCATO_HOME": str(tmp_path), "MERCATO_MODEL": "tester", "MERCATO_MODEL_URL": server.address}
        _, second, third, fourth = (
            CliRunner(env=settings).invoke(cli, [*read, "--reader", name])
            for name in ("rules", "model", "rules", "rules")
        )
    for changed in (second, third):
        assert "the ledger now goes by this" in changed.stdout
        assert "1 read by another reader before" in changed.stderr
    assert "(read before)" in fourth.stdout
    assert "another reader" not in fourth.stderr


@pytest.mark.parametrize(
    ("setting", "option", "questions"),
    [("", [], 0), ("1", [], 1), ("", ["--threshold", "1"], 1), ("1", ["--threshold", "0.5"], 0)],
)
def test_combined_asks_about_what_is_under_the_threshold(
    setting: str, option: list[str], questions: int, tmp_path: Path
) -> None:
    (tmp_path / "t.txt").write_text("Chelsea are interested in Manchester City defender Ruben Dias.")
    with serving(says(200, answer(NO_NEWS))) as server:
        settings = {"HOME": str(tmp_path), "MODEL": "tester", "MODEL_URL": server.address, "THRESHOLD": setting}
        runner = CliRunner(env={f"MERCATO_{name}": value for name, value in settings.items()})
        ran = runner.invoke(cli, ["extract", str(tmp_path / "t.txt"), "--reader", "combined", *option])
    assert (ran.exit_code, len(server.bodies)) == (0, questions)
