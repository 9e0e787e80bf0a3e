"""A ledger's server that goes away under the pages, and comes back."""

from contextlib import closing

from starlette.testclient import TestClient

from tests.interfaces.conftest import make_app
from tests.ledger.cluster import running

ADDRESSES = ("/api/v1/rumours", "/api/v1/claims", "/api/v1/rumours?as_of=2025-06-10", "/")


def test_all_say_to_ask_again_while_it_is_away_and_answer_once_it_is_back() -> None:
    with running() as cluster:
        app = make_app(cluster.new_address())
        client = TestClient(app, raise_server_exceptions=False)
        with closing(app.state.desk):
            assert {client.get(address).status_code for address in ADDRESSES} == {200}
            cluster.stop()
            for answer in map(client.get, ADDRESSES):
                assert answer.status_code == 503
                assert str(cluster.port) not in answer.text
            cluster.start()
            assert {client.get(address).status_code for address in ADDRESSES} == {200}
