"""What only a server can do wrong: unreachable, foreign, without rights, gone in the middle, set to lose data."""

import re
import subprocess
import sys

import pytest

from mercato.errors import LedgerError, Misused
from mercato.interfaces.cli.main import main
from mercato.interfaces.health import examine
from mercato.ledger import Ledger
from mercato.ledger.address import as_place, is_address, shown
from tests.ledger.cluster import Cluster, running
from tests.ledger.made import claim, document
from tests.ledger.older import make_old

psycopg = pytest.importorskip("psycopg")


@pytest.mark.parametrize(
    ("address", "printed"),
    [
        ("postgresql://me:secret@db.example:5432/news", "postgresql://me@db.example:5432/news"),
        ("postgres://db/news?password=secret&sslmode=require", "postgres://db/news?sslmode=require"),
        ("postgresql://me:se%40cret@[::1]/news", "postgresql://me@[::1]/news"),
        ("postgresql://me:se#c?r/e[t@x@db/news", "postgresql://me@db/news"),
        ("postgresql:///news?host=/run&password=se@cret", "postgresql:///news?host=/run"),
        ("postgresql://[::1]:5432/news?user=me@desk", "postgresql://[::1]:5432/news?user=me@desk"),
        ("postgresql://db:5432/news?user=me@desk", "postgresql://db:5432/news?user=me@desk"),
    ],
)
def test_a_password_is_never_printed(address: str, printed: str) -> None:
    assert is_address(as_place(address))
    assert shown(address) == printed


def test_no_server_is_a_clear_error_without_the_password() -> None:
    with pytest.raises(LedgerError, match=r"postgresql://me@127\.0\.0\.1:1/news: no connection") as refused:
        Ledger.open("postgresql://me:secret@127.0.0.1:1/news")
    assert "secret" not in str(refused.value)


@pytest.mark.parametrize("sign", "#?/%@[ ")
def test_no_part_of_a_password_is_told_whatever_signs_it_has(sign: str) -> None:
    with pytest.raises(LedgerError, match=r"postgresql://me@127\.0\.0\.1:1/news: .*password") as refused:
        Ledger.open(f"postgresql://me:front{sign}rear@127.0.0.1:1/news")
    assert not re.search("front|rear", str(refused.value))


@pytest.mark.parametrize(
    "given",
    ["postgresql+psycopg://me:secret@db/news", "postgresql:/me:secret@db/news", "host=db password=secret",
     "jdbc:postgresql://db/news?password=secret", "sqlite:///news.sqlite", "port=5433 password=secret"],
)  # fmt: skip
def test_an_address_of_another_form_is_not_taken_for_a_path(given: str) -> None:
    with pytest.raises(Misused, match="postgresql://user@host/database") as refused:
        as_place(given)
    assert "secret" not in str(refused.value)


@pytest.mark.parametrize("verb", ["backup", "restore"])
def test_a_backup_is_no_address(verb: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["ledger", verb, "postgresql://me:secret@db/news"]) == 2
    assert "postgresql://me@db/news: a backup is a file" in capsys.readouterr().err


def test_an_unknown_option_in_the_address() -> None:
    with pytest.raises(LedgerError, match="nonsense"):
        Ledger.open("postgresql://me:secret@127.0.0.1:1/news?nonsense=1")


def test_without_psycopg_the_extra_is_named() -> None:
    code = (
        "import sys; sys.modules['psycopg'] = None\n"
        "from mercato.ledger import Ledger\n"
        "try: Ledger.open('postgresql://localhost/x')\n"
        "except Exception as error: print(type(error).__name__, error)"
    )
    said = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout
    assert said.startswith("LedgerError")
    assert "pip install 'mercato[postgres]'" in said


def test_a_schema_with_other_tables_is_left_alone(cluster: Cluster) -> None:
    address = cluster.new_address()
    with psycopg.connect(address) as theirs:
        theirs.execute("CREATE TABLE theirs (a int)")
    with pytest.raises(LedgerError, match=r"theirs.*schema of its own"):
        Ledger.open(address)


def test_two_schemas_are_two_ledgers_with_two_locks(cluster: Cluster) -> None:
    with Ledger.open(cluster.new_address()) as one, Ledger.open(cluster.new_address(), wait=0.05) as other:
        with one.writing():
            other.append(document(), [])
        assert one.counts().documents == 0


def test_a_database_that_is_not_utf_8(cluster: Cluster) -> None:
    with psycopg.connect(cluster.address(), autocommit=True) as connection:
        connection.execute("CREATE DATABASE latin ENCODING 'LATIN1' TEMPLATE template0 LOCALE 'C'")
    with pytest.raises(LedgerError, match=r"LATIN1.*UTF8"):
        Ledger.open(cluster.address("latin"))


def test_without_the_right_to_make_tables(cluster: Cluster) -> None:
    address = cluster.new_address()
    with psycopg.connect(address, autocommit=True) as connection:
        connection.execute("CREATE ROLE reader LOGIN")
        connection.execute("GRANT USAGE ON SCHEMA public TO reader")
    with pytest.raises(LedgerError, match=r"no right|no schema|search path"):
        Ledger.open(address.replace("mercato@", "reader@"))


def test_a_reader_with_rights_to_read_reads(cluster: Cluster) -> None:
    address = cluster.new_address()
    schema = address.rsplit("%3D", 1)[1]
    with Ledger.open(address) as ledger:
        ledger.append(document(), [claim(document())])
    with psycopg.connect(address, autocommit=True) as connection:
        connection.execute("CREATE ROLE looker LOGIN")
        connection.execute(f"GRANT USAGE ON SCHEMA {schema} TO looker".encode())
        connection.execute(f"GRANT SELECT ON ALL TABLES IN SCHEMA {schema} TO looker".encode())
    with Ledger.open(address.replace("mercato@", "looker@")) as ledger:
        assert len(ledger.claims(person="perin")) == 1
        with pytest.raises(LedgerError, match="no right"):
            ledger.append(document("more", key="more"), [])


def test_a_server_that_takes_no_writes(cluster: Cluster) -> None:
    address = cluster.new_address()
    Ledger.open(address).close()
    with Ledger.open(address) as ledger:
        ledger.database.execute("SET default_transaction_read_only = on")
        with pytest.raises(LedgerError, match=r"no right|takes no writes|refused"):
            ledger.database.execute(
                "INSERT INTO skip (input_name, reason, advice, recorded_at) VALUES ('', '', '', '')"
            )


def test_a_connection_that_is_cut_is_made_anew(cluster: Cluster) -> None:
    address = cluster.new_address()
    with Ledger.open(address) as ledger, ledger.writing():
        ledger.append(document(key="1"), [])
        with pytest.raises(LedgerError, match=r"connection to the server was lost.*are kept"), ledger.deriving() as to:
            to.execute("SELECT pg_terminate_backend(pg_backend_pid())")
        assert ledger.append(document(key="2"), []).document_new  # goes on
        assert [d.document.key for d in ledger.documents()] == ["1", "2"]


def test_a_connection_is_made_anew_that_does_not_know_yet_that_it_is_cut(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    def cut(*_: object) -> None:
        monkeypatch.undo()
        raise psycopg.OperationalError("connection socket closed")

    with Ledger.open(cluster.new_address()) as ledger:
        monkeypatch.setattr(psycopg.Connection, "execute", cut)
        assert ledger.counts().documents == 0


def test_a_connection_that_was_cut_while_it_rested_costs_nothing(cluster: Cluster) -> None:
    def cut() -> None:
        pid = ledger.database.value("SELECT pg_backend_pid()")
        with psycopg.connect(cluster.address(), autocommit=True) as other:
            other.execute("SELECT pg_terminate_backend(%s)", (pid,))
            while other.execute("SELECT 1 FROM pg_stat_activity WHERE pid = %s", (pid,)).fetchone():
                pass

    with Ledger.open(cluster.new_address()) as ledger:
        cut()
        assert ledger.append(document(), []).document_new
        cut()
        assert ledger.counts().documents == 1
        cut()
        with ledger.reading() as view:
            assert view.counts().documents == 1


def test_whoever_waits_is_told_which_user_writes(cluster: Cluster) -> None:
    address = cluster.new_address()
    with Ledger.open(address) as one, Ledger.open(address, wait=0.05) as other, one.writing():
        pid = one.database.value("SELECT pg_backend_pid()")
        with pytest.raises(LedgerError, match=rf"user mercato \(the server's process {pid}\) is writing"):
            other.append(document(), [])


def test_nul_in_a_question_is_the_askers_fault_not_the_ledgers(cluster: Cluster) -> None:
    with Ledger.open(cluster.new_address()) as ledger, pytest.raises(Misused, match="NUL"):
        ledger.claims(person="per\0in")


def test_acknowledged_means_on_disk_whatever_the_server_defaults_to(cluster: Cluster) -> None:
    address = cluster.new_address().replace("-csearch_path", "-csynchronous_commit%3Doff%20-csearch_path")
    with Ledger.open(address) as ledger:
        assert ledger.database.value("SHOW synchronous_commit") == "on"


def test_a_server_that_does_not_sync_is_pointed_at() -> None:
    with running() as cluster:
        with psycopg.connect(cluster.address(), autocommit=True) as connection:
            connection.execute("ALTER SYSTEM SET fsync = off")
            connection.execute("SELECT pg_reload_conf()")
        address = cluster.new_address()
        with Ledger.open(address) as ledger:
            ledger.append(document(), [])
        wrong = [finding for finding in examine(address) if finding.name == "durability"]
        assert [finding.value for finding in wrong if "fsync = off" in finding.value]


def test_the_doctor_looks_at_a_server(cluster: Cluster) -> None:
    address = cluster.new_address()
    with Ledger.open(address) as ledger:
        ledger.append(document(), [claim(document())])
    findings = {(finding.section, finding.name): finding for finding in examine(address)}
    assert findings["ledger", "integrity"].value == "ok"
    assert "1 claim," in findings["ledger", "contents"].value
    assert findings["places", "ledger"].value == shown(address)
    assert ("ledger", "durability") not in findings


@pytest.mark.parametrize("rest", ["db..example/news", "127.0.0.1:1/caf%E9", "127.0.0.1:1/caf\udce9"])
def test_an_address_that_can_not_be_spelt_is_a_clear_error(rest: str) -> None:
    with pytest.raises(LedgerError, match="Check the address") as raised:
        Ledger.open(f"postgresql://me:secret@{rest}")
    assert "secret" not in str(raised.value)


@pytest.mark.parametrize("command", [["doctor"], ["ledger", "upgrade"], ["ledger"], ["claims", "--limit"]])
def test_a_misplaced_address_is_told_without_password(command: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert main([*command, "postgresql://me:secret@db/news"]) == 2
    told = capsys.readouterr().err
    assert "postgresql://me@db/news" in told
    assert "secret" not in told


def test_another_misplaced_word_is_told_as_it_is(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["doctor", "me:too@desk"]) == 2
    assert "me:too@desk" in capsys.readouterr().err


def test_who_only_reads_is_told_that_the_ledger_has_to_be_upgraded(cluster: Cluster) -> None:
    address = cluster.new_address()
    make_old(address, 6)
    with pytest.raises(LedgerError, match=r"older form \(step 6 of .*`mercato ledger upgrade`"):
        Ledger.open(f"{address}%20-cdefault_transaction_read_only%3Don")
