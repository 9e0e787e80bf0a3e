"""The outlet that publishes a text is no source of it, by whichever name it calls itself."""

from mercato.model import Link, LinkKind
from mercato.register import Register
from mercato.register.titles import bare_title, title_words


class Publisher:
    """An outlet by the name or the domain that a document in some `language` gives."""

    def __init__(self, outlet: str | None, language: str, register: Register) -> None:
        self._given, self._language, self._outlets = outlet or "", language, register.outlets
        called = register.outlets_called(self._given)
        self._known = {one.id: one for one in called if one.language == language or one.name == self._given}

    def is_meant(self, link: Link, text: str) -> bool:
        """Whether a cited name is the outlet's own: in full, by its initials ("Info FM"), or by a part of it.

        Another outlet of the register is that one: Sport Witness and Sport.de cite Sport, Arsenal Station cites AS.
        Only in a compound of the `text` ("SZ-Informationen") are its initials the publisher's.
        """
        if link.id in self._known or link.name.casefold() == self._given.casefold():
            return True
        other = self._outlets.get(link.id or "")
        if other is not None and (other.language != self._language or "." in self._given):
            return False
        written = link.span.text if link.span else link.name
        words = title_words(written)
        may_be_short = other is None or (link.span is not None and text.startswith("-", link.span.end))
        for name in filter(title_words, (self._given, *(outlet.name for outlet in self._known.values()))):
            own = title_words(name)
            is_part = link.kind is LinkKind.OUTLET and link.id is None and bool(words) and set(words) < set(own)
            is_initials = written.isupper() and len(own) > 1 and words == ("".join(word[0] for word in own),)
            if (
                is_part
                or (is_initials and may_be_short)
                or bare_title(name) in (bare_title(link.name), bare_title(written))
            ):
                return True
        return False
