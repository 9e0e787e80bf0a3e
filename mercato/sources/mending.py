"""What the way here did to a plain text is undone: a wrong encoding, escapes, markup, runs of spaces."""

import html
import json
import re

from mercato.sources.normalise import normalise
from mercato.sources.tables import with_bars

# The byte that a character was, where UTF-8 has been read as Latin-1 or as Windows' superset of it.
_BYTES = {ord(bytes([byte]).decode("cp1252", "ignore") or chr(byte)): byte for byte in range(0x80, 0xA0)}
_TAIL = f"[\x80-\xbf{''.join(map(chr, _BYTES))}]"
# Latin letters, marks and pictograms alone: "é »" with a no-break space would be valid UTF-8 too.
_GARBLED = re.compile(f"[Â-ÅÈ]{_TAIL}|[âï]{_TAIL}{{2}}|[ðó]{_TAIL}{{3}}")
# What no language writes; "AMANHÃ”" is Portuguese.
_SURELY_GARBLED = re.compile(f"[Â-ÅÈ](?:(?<=[a-z].){_TAIL}|(?!\xa0){_TAIL}[a-z]|£)|â[€‚\x80\x82]|ð[Ÿ\x9f]")
# Windows' euro sign, quotation marks and dashes are controls where its bytes have been read as Latin-1.
_CONTROL = re.compile("[\x80\x84\x8a\x8c\x8e\x91-\x97\x9a\x9c\x9e]")
_ESCAPE = re.compile(r'(?:\\u[0-9a-fA-F]{4}){1,500}|\\[nrt"/\\]')
_SURELY_ESCAPED = re.compile(r"\\(?:n[^a-z]|u[0-9a-fA-F]{4})")  # not "C:\news"
_ENTITY = re.compile(r"&(?:amp;)?(#\d{1,7}|#[xX][0-9a-fA-F]{1,6}|[A-Za-z]{2,8});")
_LINK = re.compile(r"(!?)\[([^\[\]\n]{0,300})\]\((?:https?:/)?/(?:[^\s()]|\(\w{1,60}\)){1,600}\)")
_STRESS = re.compile(r"([*_])(?<![\w*/@#=].)(\1{0,2})(?![\s*_])([^*_\n]{1,600})(?<!\s)\1\2(?![\w*])")
_HEADING = re.compile(r"^#{1,6} +", re.MULTILINE)
_BB_CODE = re.compile(r"\[/?(?:[biu]|url|color|size|font|quote)(?:=[^\[\]\n]{1,300})?\]", re.IGNORECASE)
# One that an excerpt leaves open must not reach to the end of the next.
_CAPTION_CODE = re.compile(
    r"\[caption[ \]](?:(?!\[caption|</?(?:p|div|meta|script)\b).){0,3000}?\[/caption\]", re.DOTALL
)
_FOOTNOTES = re.compile(r"\[(?<=[.,;!?\"”]\[)\d{1,3}\](?:\[\d{1,3}\]){0,9}")
_MAIL_QUOTE = re.compile(r"^(?:> ?){1,9}", re.MULTILINE)
# Inside a sentence only, where it parts a name or a phrase.
_SPACES = re.compile(r" (?<=[\w,] ) +(?=\S)")


def mended(text: str) -> str:
    """The normalised text as its writer meant it to be seen. A text without such damage is only normalised."""
    if "\n" not in text.strip() and _SURELY_ESCAPED.search(text):  # a string of JSON that was never decoded
        text = _ESCAPE.sub(lambda escape: json.loads(f'"{escape[0]}"'), text)
    text = _CONTROL.sub(lambda control: control[0].encode("latin-1").decode("cp1252"), ungarbled(text))
    text = _without_markup(normalise(with_bars(without_entities(text))))
    return _SPACES.sub(" ", text) if "  " in text else text


def without_entities(text: str) -> str:
    """The text with the characters that its entities stand for."""
    return _ENTITY.sub(_character, text) if "&" in text else text


def _without_markup(text: str) -> str:
    """Markdown, the codes of forums, the numbers of footnotes, and the marks before the lines of a quoted mail."""
    if text.count("\n>") > text.count("\n") / 2:
        text = _MAIL_QUOTE.sub("", text)
    if "[/" in text:
        text = _BB_CODE.sub("", without_caption_codes(text))
    if "](" in text:
        text = _LINK.sub(lambda link: "" if link[1] else link[2], text)
    if "*" in text or "_" in text:
        text = _STRESS.sub(r"\3", text)
    if "# " in text:
        text = _HEADING.sub("", text)
    return _FOOTNOTES.sub("", text)


def without_caption_codes(text: str) -> str:
    """A text or a page without the pictures that WordPress's exports and feeds leave as `[caption]...[/caption]`."""
    return _CAPTION_CODE.sub(" ", text)


def ungarbled(text: str) -> str:
    """The text with "Müller" for "MÃ¼ller" and "£" for "Â£"."""
    if text.isascii() or not _SURELY_GARBLED.search(text):
        return text
    return _GARBLED.sub(_decoded, text)


def _decoded(garbled: re.Match[str]) -> str:
    try:
        return garbled[0].translate(_BYTES).encode("latin-1").decode("utf-8")
    except UnicodeDecodeError:
        return garbled[0]


def _character(entity: re.Match[str]) -> str:
    """The character of an entity, also of one that was escaped twice; "R&D;" stays."""
    character = html.unescape(f"&{entity[1]};")
    return character if len(character) <= 1 else entity[0].replace("&amp;", "&")
