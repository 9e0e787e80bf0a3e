"""What a server's keeper may have set: no writes, a limit on statements, schemas and who may enter them."""

import pytest

from mercato.errors import LedgerBusy, LedgerError, NoRight
from mercato.ledger import Ledger
from tests.ledger.cluster import Cluster
from tests.ledger.made import claim, document

psycopg = pytest.importorskip("psycopg")


def _run(address: str, *statements: str) -> None:
    with psycopg.connect(address, autocommit=True) as connection:
        for statement in statements:
            connection.execute(statement.encode())


def _filled(address: str) -> str:
    with Ledger.open(address) as ledger:
        ledger.append(document(), [claim(document())])
    return address


def test_who_is_set_to_read_only_reads_and_writes_nothing(cluster: Cluster) -> None:
    address = _filled(cluster.new_address())
    with Ledger.open(f"{address}%20-cdefault_transaction_read_only%3Don") as ledger:
        with pytest.raises(NoRight, match=r"takes no writes.*read-only"):
            ledger.append(document(key="more"), [])
        assert len(ledger.claims(person="perin")) == 1
    with Ledger.open(address) as ledger:
        assert ledger.append(document(key="more"), []).document_new


def test_a_wait_that_the_server_cuts_short_is_still_a_wait_for_a_writer(cluster: Cluster) -> None:
    address = _filled(cluster.new_address())
    with Ledger.open(address) as one, Ledger.open(address) as other:
        other.database.execute("SET statement_timeout = 500")
        with one.writing(), pytest.raises(LedgerBusy, match=r"user mercato .* is writing.*as long as the server let"):
            other.append(document(key="more"), [])
        assert other.append(document(key="more"), []).document_new


def test_a_slow_statement_that_the_server_cuts_short_names_the_limit_and_no_writer(cluster: Cluster) -> None:
    with Ledger.open(cluster.new_address()) as ledger:
        ledger.database.execute("SET statement_timeout = 50")
        with pytest.raises(LedgerError, match=r"are kept.*ALTER ROLE NAME SET statement_timeout") as raised:
            ledger.database.execute("SELECT pg_sleep(5)")
        assert not isinstance(raised.value, LedgerBusy)


def test_a_schema_that_may_not_be_entered_is_not_just_called_missing(cluster: Cluster) -> None:
    address = _filled(cluster.new_address())
    _run(address, "CREATE ROLE outsider LOGIN")
    with pytest.raises(LedgerError, match="GRANT USAGE"):
        Ledger.open(address.replace("mercato@", "outsider@"))


def test_a_schema_of_the_users_name_does_not_start_a_second_ledger_unasked(cluster: Cluster) -> None:
    _run(cluster.address(), "CREATE DATABASE desk")
    address = _filled(cluster.address("desk"))
    _run(address, "CREATE SCHEMA mercato")
    for create in (True, False):
        with pytest.raises(LedgerError, match=r"search_path%3Dpublic.*search_path%3Dmercato"):
            Ledger.open(address, create)
    for path, documents in (("public", 1), ("mercato,public", 0)):
        with Ledger.open(f"{address}?options=-csearch_path%3D{path}") as ledger:
            assert ledger.counts().documents == documents
    with Ledger.open(address) as ledger:  # it has one of its own now
        assert ledger.counts().documents == 0


def test_a_schema_of_the_users_name_takes_the_only_ledger(cluster: Cluster) -> None:
    _run(cluster.address(), "CREATE DATABASE shop")
    _run(cluster.address("shop"), "CREATE SCHEMA mercato", "CREATE TABLE public.migration (theirs int)")
    with Ledger.open(_filled(cluster.address("shop"))) as ledger:
        assert ledger.database.value("SELECT count(*) FROM mercato.document") == 1
