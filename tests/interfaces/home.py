"""A home of a test's own, with the command line and the pages on it."""

import json
from contextlib import closing

from starlette.testclient import TestClient

from mercato.interfaces.api.app import create_app
from mercato.interfaces.cli.main import main
from mercato.interfaces.desk import Desk
from mercato.ledger import Ledger
from mercato.register import load_register
from mercato.rumours.rates import load_rates
from tests.rumours.made import say


class Home:
    def __init__(self, folder, capsys):
        self._ledger, self._capsys = folder / "ledger.sqlite", capsys

    def say(self, day, outlet, *claims, text=""):
        with Ledger.open(self._ledger) as ledger:
            say(ledger, day, outlet, *claims, text=text)

    def run(self, *arguments, code=0):
        assert main(list(arguments)) == code
        return self._capsys.readouterr()

    def rows(self, *arguments):
        return [json.loads(line) for line in self.run(*arguments, "--json").out.splitlines()]

    def desk(self):
        return closing(Desk(self._ledger, load_register(), load_rates(), create=True))

    def page(self, address):
        with self.desk() as desk:
            return TestClient(create_app(desk, "")).get(address).raise_for_status().text
