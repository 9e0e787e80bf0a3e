"""The people of a document by their names, so that one is found without going through all who share a given name."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from heapq import merge

from mercato.extraction.mentions.beings import Being
from mercato.register.index import fold_name


class Roll:
    """Tells whom a name is worth comparing with. Nobody is struck off: a name that has grown is noted again."""

    def __init__(self) -> None:
        self.beings: list[Being] = []
        self._places: dict[Being, int] = {}
        # Places in `beings`, rising: by each word of a name, by its rarest alone, and by the register's ids.
        self._by_word: dict[bytes, list[int]] = defaultdict(list)
        self._by_rarest: dict[bytes, list[int]] = defaultdict(list)
        self._by_id: dict[str, list[int]] = defaultdict(list)

    def note(self, being: Being) -> None:
        """Makes a being findable by the name, and as every person of the register that they may be."""
        place = self._places.setdefault(being, len(self.beings))
        if place == len(self.beings):
            self.beings.append(being)
        if words := fold_name(being.name).split():
            _enter(self._by_rarest[self._rarest(words)], place)
        for word in words:
            _enter(self._by_word[word], place)
        for person in being.people:
            _enter(self._by_id[person.id], place)

    def note_by_each_word(self, being: Being) -> None:
        """Makes a noted being a candidate for every name that shares a word with theirs."""
        for word in fold_name(being.name).split():
            _enter(self._by_rarest[word], self._places[being])

    def candidates(self, words: Sequence[bytes], person_id: str | None) -> Iterator[Being]:
        """The latest first, some twice: all whose name holds these words or is held by them, or who may be a person."""
        lists = [self._by_word[self._rarest(words)], *(self._by_rarest[word] for word in words)]
        if person_id is not None:
            lists.append(self._by_id[person_id])
        return (self.beings[place] for place in merge(*map(reversed, filter(None, lists)), reverse=True))

    def _rarest(self, words: Sequence[bytes]) -> bytes:
        return min(words, key=lambda word: len(self._by_word[word]))


def _enter(places: list[int], place: int) -> None:
    at = bisect_left(places, place)
    if places[at : at + 1] != [place]:
        places.insert(at, place)
