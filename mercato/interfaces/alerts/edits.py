"""What the outbox must know of an edited article to find the last alert on it."""

from dataclasses import dataclass
from datetime import datetime

from mercato.model.rumours import Rumour
from mercato.rumours.book import RumourBook
from mercato.rumours.reading import history


@dataclass(frozen=True, slots=True)
class Edit:
    """An article came to say something `at` a moment. `texts` are the ids of all its texts, `rumours` of the story.

    What `only_corrects` is no news by itself: it is told where the last alert on the article has said otherwise.
    What `is_comeback` is told only where that alert was a retraction.
    """

    at: datetime
    first_seen: datetime
    texts: tuple[str, ...]
    rumours: tuple[str, ...]
    only_corrects: bool = False
    is_comeback: bool = False


def edit_of(book: RumourBook, article: str, rumour: Rumour, at: datetime) -> Edit | None:
    """None for an article with one text."""
    heads = [head for head, _ in history(book.ledger.database, article)]
    if len(heads) == 1:
        return None
    return Edit(at, heads[-1].seen_at, tuple(head.id for head in heads), (rumour.id, *rumour.aliases))
