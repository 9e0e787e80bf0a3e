"""Prints of documents, kept beside the ledger: a text never changes, so neither does its print."""

from collections.abc import Mapping, Sequence

import msgspec

from mercato.ledger.dialect import Database
from mercato.register import Register
from mercato.rumours.prints import Print, print_of
from mercato.rumours.reading import marks, parts, texts

_PRINT = msgspec.json.Decoder(Print)


class KeptPrints:
    """The prints of a ledger's documents, by their ids."""

    def __init__(self, database: Database, register: Register) -> None:
        self._database = database
        self._register = register

    def read(self, ids: Sequence[str]) -> Mapping[str, Print]:
        """Prints of documents; those that are not kept yet are made, and not kept."""
        found = self._kept(ids)
        return found | self._made([id_ for id_ in ids if id_ not in found])

    def keep(self, ids: Sequence[str]) -> Mapping[str, Print]:
        """Prints of documents; new ones are kept, in the open transaction."""
        found = self._kept(ids)
        made = self._made([id_ for id_ in ids if id_ not in found])
        rows = [(id_, msgspec.json.encode(print_).decode()) for id_, print_ in sorted(made.items())]
        self._database.execute_many("INSERT INTO rumour_print VALUES (?, ?)", rows)
        return found | made

    def _kept(self, ids: Sequence[str]) -> dict[str, Print]:
        if not self._database.has_table("rumour_print"):
            return {}
        return {
            str(id_): _PRINT.decode(str(body))
            for part in parts(ids)
            for id_, body in self._database.execute(
                f"SELECT document_id, print FROM rumour_print WHERE document_id IN ({marks(part)})", part
            )
        }

    def _made(self, ids: Sequence[str]) -> dict[str, Print]:
        return {t.id: print_of(t.text, t.blocks, t.language, self._register) for t in texts(self._database, ids)}
