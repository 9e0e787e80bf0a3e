"""Alerts by mail over TLS and STARTTLS: nothing goes to a server that has not proved who it is."""

import socket
import ssl
import threading
from base64 import b64decode
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

import pytest

pytest.importorskip("cryptography", reason="the extra `assistants`, which brings it, is not installed")

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from mercato.interfaces.alerts import sending
from mercato.interfaces.alerts.finding import Alert
from mercato.interfaces.alerts.outbox import Delivery, Outbox, State
from mercato.interfaces.alerts.round import send_due
from mercato.interfaces.alerts.rules import Event
from mercato.sources.post import NotDelivered

FAR = "127.0.0.2"
"""Loopback too, but none of the names that count as this machine."""
ALERT = Delivery("a" * 24, "r", "Perin: AC Milan", {}, "mail:fan@example.org", State.DUE, 0, "", "")
ANSWERS = {"AUTH": b"235 known", "DATA": b"354 go on", "QUIT": b"221 bye", "STARTTLS": b"220 begin"}

Heard = list[tuple[str, bool]]
"""Each command that a server was given, and whether it came encrypted."""
Start = Callable[..., Heard]


def certificate(path: Path, host: str) -> Path:
    """A file with a key and its self-signed certificate."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string("CN=mail")
    made = (
        x509.CertificateBuilder(name, name, key.public_key(), 1, now - timedelta(days=1), now + timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ip_address(host))]), critical=False)
        .sign(key, hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    secret = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    path.write_bytes(secret + made.public_bytes(pem))
    return path


def serve(listener: socket.socket, way: str, context: ssl.SSLContext, heard: Heard) -> None:
    """One conversation of a mail server."""
    with suppress(OSError), ExitStack() as held:
        line = held.enter_context(listener.accept()[0])
        line = held.enter_context(context.wrap_socket(line, server_side=True)) if way == "tls" else line
        line.sendall(b"220 here\r\n")
        while said := line.recv(4096):
            word, encrypted = said.split()[0].decode().upper(), isinstance(line, ssl.SSLSocket)
            heard.append((word, encrypted))
            if word == "AUTH" and b64decode(said.split()[2]).decode() not in ("\0ada\0secret", "\0jörg\0secret"):
                line.sendall(b"535 not known\r\n")
                continue
            offer = b"250-STARTTLS\r\n" if way == "starttls" and not encrypted else b""
            hello = b"250-here\r\n" + offer + b"250 AUTH PLAIN"
            line.sendall((hello if word == "EHLO" else ANSWERS.get(word, b"250 ok")) + b"\r\n")
            if word == "STARTTLS":
                line = held.enter_context(context.wrap_socket(line, server_side=True))
            if word == "DATA":
                with line.makefile("rb") as text:
                    list(iter(lambda: text.readline() in (b".\r\n", b""), True))
                line.sendall(b"250 queued\r\n")


@pytest.fixture
def server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Start]:
    """Starts a mail server, and sets all up to send through it."""

    def start(way: str, user: str, *, host: str = FAR, issued_to: str = FAR, trusted: bool = True) -> Heard:
        context, heard = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), Heard()
        context.load_cert_chain(own := certificate(tmp_path / "own.pem", issued_to))
        monkeypatch.setenv("SSL_CERT_FILE", str(own if trusted else certificate(tmp_path / "other.pem", FAR)))
        listener = held.enter_context(socket.create_server((host, 0)))
        port = listener.getsockname()[1]
        monkeypatch.setattr(sending, "_TLS_FROM_THE_START", port if way == "tls" else 0)
        told = {"SERVER": f"{host}:{port}", "FROM": "mercato@example.org", "USER": user, "PASSWORD": "secret"}
        for name, value in told.items():
            monkeypatch.setenv(f"MERCATO_MAIL_{name}", value)
        threading.Thread(target=serve, args=(listener, way, context, heard), daemon=True).start()
        return heard

    with ExitStack() as held:
        yield start


@pytest.mark.parametrize("way", ["tls", "starttls"])
def test_password_and_mail_go_encrypted_to_a_server_with_a_good_certificate(server: Start, way: str) -> None:
    heard = server(way, "ada")
    sending.send(ALERT)
    assert {("AUTH", True), ("DATA", True)} <= set(heard)
    assert {word for word, encrypted in heard if not encrypted} <= {"EHLO", "STARTTLS"}


@pytest.mark.parametrize("way", ["tls", "starttls"])
@pytest.mark.parametrize("user", ["ada", ""])
@pytest.mark.parametrize("fault", [{"trusted": False}, {"issued_to": "127.0.0.3"}], ids=["unknown", "another's"])
def test_nothing_goes_to_a_server_with_a_bad_one(server: Start, way: str, user: str, fault: dict[str, object]) -> None:
    heard = server(way, user, **fault)
    with pytest.raises(NotDelivered, match=r"certificate.*SSL_CERT_FILE"):
        sending.send(ALERT)
    assert {word for word, _ in heard} <= {"EHLO", "STARTTLS"}


def test_no_password_goes_to_a_server_that_does_not_encrypt(server: Start) -> None:
    heard = server("plain", "ada")
    with pytest.raises(NotDelivered, match="does not encrypt"):
        sending.send(ALERT)
    assert heard == [("EHLO", False)]


def test_a_server_on_this_machine_may_have_any_certificate(server: Start) -> None:
    heard = server("starttls", "", host="127.0.0.1", trusted=False)
    sending.send(ALERT)
    assert ("DATA", True) in heard


def test_a_mail_needs_no_server_that_takes_eight_bits() -> None:
    mail = sending.message(replace(ALERT, title="Šeško → Milan"), "fan@example.org")
    assert mail.as_bytes().isascii()
    assert "Šeško → Milan" in mail.get_content()


def test_a_login_may_have_any_letters(server: Start) -> None:
    heard = server("starttls", "jörg")
    sending.send(ALERT)
    assert {("AUTH", True), ("DATA", True)} <= set(heard)


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("PASSWORD", "wrong", r"\(535 not known\): check MERCATO_MAIL_USER"),
        ("PASSWORD", "wröng", r"\(535 not known\): check MERCATO_MAIL_USER"),
        ("SERVER", "smtp://example.org:587", "MERCATO_MAIL_SERVER is not host:port"),
    ],
)
def test_a_wrong_setting_is_named(
    server: Start, monkeypatch: pytest.MonkeyPatch, name: str, value: str, said: str
) -> None:
    server("starttls", "ada")
    monkeypatch.setenv(f"MERCATO_MAIL_{name}", value)
    with pytest.raises(NotDelivered, match=said):
        sending.send(ALERT)


def test_a_mail_rounds_probabilities_as_its_subject_does() -> None:
    mail = sending.message(replace(ALERT, body={"before": 0.0, "now": 2 / 3, "origins": 1}), "fan@example.org")
    assert "before: 0%\nnow: 67%\norigins: 1\n" in mail.get_content()


def test_a_refused_login_is_tried_once_in_a_round(server: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sending, "_PATIENCE", 5.0)  # the server would not answer a second call
    server("starttls", "nobody")
    now, to = datetime.now(UTC), ("mail:a@example.org", "mail:b@example.org", "command:true")
    with Outbox(None) as outbox:
        outbox.add("r", now, now, [Alert(key, "r", Event.NEWS, "Perin", {}) for key in "ab"], to)
        done = send_due(outbox, now)
        assert done.ended == {State.DUE: 4, State.SENT: 2}
        assert all("535" in told for _, state, told in done.told if state is State.DUE)
        assert not outbox.due(now)
        monkeypatch.setattr(sending, "_mail", lambda *_: None)
        assert send_due(outbox, now + timedelta(minutes=1)).ended == {State.SENT: 4}
