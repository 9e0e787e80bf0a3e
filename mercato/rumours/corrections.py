"""When somebody last put right what is known of a person: by an amendment, a merge or a split."""

from datetime import datetime

from mercato.ledger.amending import amendments
from mercato.model.folding import fold
from mercato.model.rumours import Rumour
from mercato.rumours.book import RumourBook
from mercato.rumours.names import PLAIN, person_plain
from mercato.rumours.verdicts import verdicts


class Corrections:
    """Those in force at a book's moment. They change rumours without a new report."""

    def __init__(self, book: RumourBook) -> None:
        self._book, database = book, book.ledger.database
        merges = [(one.decided_at, key) for one in verdicts(database, book.moment) for key in (one.one, one.other)]
        amended = [
            (one.decided_at, claim.person.id or person_plain(claim.person))
            for one in amendments(database, moment=book.moment)
            for claim in one.claims
        ]
        self._last = {key.partition("@")[0]: at for at, key in sorted(merges + amended)}

    def came_after(self, moment: datetime, rumour: Rumour) -> bool:
        """Whether one on a rumour's person is later than a moment."""
        if not self._last:
            return False
        keys = [*self._book.person_keys(rumour), *(PLAIN + fold(name) for name in rumour.names)]
        return any(self._last.get(key.partition("@")[0], moment) > moment for key in keys)
