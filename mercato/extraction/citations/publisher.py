"""The outlet that publishes a text is no source of it, by whichever name it calls itself."""

from __future__ import annotations

from mercato.model import Link, LinkKind
from mercato.register import Register
from mercato.register.titles import bare_title, title_words


class Publisher:
    """An outlet by the name or the domain that a document gives."""

    def __init__(self, outlet: str | None, register: Register) -> None:
        self._given = outlet or ""
        self._known = {known.id: known for known in register.outlets_called(self._given)}

    def is_meant(self, link: Link) -> bool:
        """Whether a cited name is the outlet's own: in full, by its initials ("Info FM"), or by a part of it.

        A part that is another outlet's name is that one: Sport Witness cites Sport.
        """
        if link.id in self._known:
            return True
        if link.id and "." in self._given:
            return False  # Sport.de cites Sport
        written = link.span.text if link.span else link.name
        words = title_words(written)
        for name in (self._given, *(outlet.name for outlet in self._known.values())):
            own = title_words(name)
            if own and bare_title(name) in (bare_title(link.name), bare_title(written)):
                return True
            if link.kind is LinkKind.OUTLET and link.id is None and words and set(words) < set(own):
                return True
            if written.isupper() and len(own) > 1 and words == ("".join(word[0] for word in own),):
                return True
        return False
