"""Claims of many documents become rumours: identity, origin and path, echoes, news, conflicts, chains."""

from mercato.rumours.book import RumourBook
from mercato.rumours.change import Change
from mercato.rumours.filters import RumourFilter
from mercato.rumours.status import Standing

__all__ = ["Change", "RumourBook", "RumourFilter", "Standing"]
