"""Plain text is cut into blocks, and each block is told what it is."""

import re
import textwrap

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from mercato.model import Block, BlockKind, Document
from mercato.sources import Declared, document_from_text
from mercato.sources.blocks import blocks_of
from mercato.sources.html import document_from_html
from mercato.sources.mending import mended

PROSE = "Milan would like to sign Mattia Perin of Juventus before the season begins."
MORE = "The keeper has been told that he may leave if another club meets the price."


def kinds(text: str) -> list[tuple[str, str]]:
    return [(block.kind.value, text[block.start : block.end]) for block in blocks_of(text)]


ALONE = [
    # what, the line, its kind between two paragraphs
    ("place and date", "ROME, ITALY - MAY 15: Massimiliano Allegri reacts at the Olimpico", "caption"),
    ("place and date, credited", "TURIN, ITALY - 3 MAY: Perin warms up. (Photo by A. Nother/Getty Images)", "caption"),
    ("credit in brackets, English", "Mattia Perin warms up before a match. (Photo by A. Nother)", "caption"),
    ("credit in brackets, Italian", "Mattia Perin durante il riscaldamento (Foto di N. Nessuno)", "caption"),
    ("agency in brackets at the end", "Mattia Perin warms up before a match (IMAGO / Sportimage)", "caption"),
    ("credit with a colon", "Foto: Imago", "credit"),
    ("photo credit alone", "Photo by A. Nother/Getty Images", "credit"),
    ("agency alone", "Getty Images", "credit"),
    ("agency after a bar", "Perin in training | PA Images", "credit"),
    (
        "agency after a slash, long",
        "Mattia Perin takes a cross in training at the Continassa, A. Nother/Alamy",
        "caption",
    ),
    ("credit that ends a caption", "Perin warms up in Turin. Photograph: A. Nother/EPA", "caption"),
    ("credit behind a dash", "Perin em treino — Foto: N. Ninguém/Juventus", "caption"),
    ("news agency behind a slash", "Perin, en un partido. / EFE", "caption"),
    ("news agency and a site", "Perin in campo (ANSA) - Notte.it", "caption"),
    ("news agency before a slash", "Perin celebrates a save. REUTERS/Ann Nother", "caption"),
    ("two news agencies before a slash", "Perin jubelt. APA/AFP/ANN NOTHER", "caption"),
    ("photographer and news agency in brackets", "Perin jubelt. (Quelle: Ann Nother/dpa)", "caption"),
    ("two news agencies as sources", "Milan will Perin. (sda/dpa)", "paragraph"),
    ("two news agencies that sign", "Perin geht zu Milan. APA/Reuters", "paragraph"),
    ("an agency's archive", "Perin, en un partido con la Juventus. EFE/Archivo", "caption"),
    ("two papers as sources", "Milan want Perin. (Sky Sports/The Athletic)", "paragraph"),
    ("photographer behind a slash", "Perin, en un partido. / ANA PRADO", "caption"),
    ("copyright sign without a stop", "Perin celebrates a save ©INPHO/Ann Nother", "caption"),
    ("bare word and a name", "Perin em ação pela Juventus (Foto Ana Prado Jr)", "caption"),
    ("bare word behind a stop", "Perin sous le maillot de la Juventus. Photo Anne Autre", "caption"),
    ("a picture is promised", "Perin ha firmato con il Milan. (FOTO E VIDEO)", "paragraph"),
    ("credit without a name", "Perin celebrates a save. (File photo)", "caption"),
    ("credit behind a dash, without a name", "Perin celebrates a save. — AFP pic", "caption"),
    ("an agency's opening", "FILE PHOTO: Mattia Perin warms up before a match, May 5, 2021", "caption"),
    ("an agency's end", "Mattia Perin of Juventus during the match on May 5, 2021 in Turin, Italy.", "caption"),
    ("news before such an end", "Milan want Perin. They met him on May 5, 2021 in Turin, Italy.", "paragraph"),
    ("label of a caption", "Nella foto: Mattia Perin con la maglia della Juventus", "caption"),
    ("plug for a club's news", "Want more on Fulham? Our desk has it all.", "boilerplate"),
    ("plug for a channel", "Siamo anche su WhatsApp, con tutte le notizie sul Lecce.", "boilerplate"),
    ("names of categories", "Posted in Chelsea, Transfers", "boilerplate"),
    ("news agency as a source", "Milan have asked for Perin. (Reuters)", "paragraph"),
    ("copyright sign", "© Reuters", "credit"),
    ("one word and an agency", "Foto LaPresse", "credit"),
    ("news of a picture", "FOTO: Perin è arrivato a Milano per le visite mediche.", "paragraph"),
    ("Dutch source", "Bron: Voetbal International.", "paragraph"),
    ("follow a journalist", "Follow Ugo Penna on X for more.", "boilerplate"),
    ("follow an account", "You can follow Ugo at @ugopenna.", "boilerplate"),
    ("follow an outlet", "Segui Tuttosport su Instagram", "boilerplate"),
    ("following a player", "Sigue a Perin desde hace meses.", "paragraph"),
    ("a word that only looks like following", "Folge des Instagram-Posts: Perin muss gehen.", "paragraph"),
    ("a sentence that begins like a label", "Zum Thema Perin sagte er, Milan habe angefragt.", "paragraph"),
    ("read more", "Read more: Five keepers whom Milan looked at", "boilerplate"),
    ("read also in capitals", "READ ALSO: Chelsea close in on Maignan", "boilerplate"),
    ("Italian", "LEGGI ANCHE: Cinque portieri seguiti", "boilerplate"),
    ("Spanish", "Lee también: Cinco porteros", "boilerplate"),
    ("German", "Lesen Sie auch: Fünf Torhüter", "boilerplate"),
    ("French", "À lire aussi : Cinq gardiens", "boilerplate"),
    ("Portuguese", "Leia também: Cinco guarda-redes", "boilerplate"),
    ("newsletter", "Sign up to our newsletter for all the news.", "boilerplate"),
    ("follow us", "Follow us on every platform!", "boilerplate"),
    ("cookies", "We use cookies so that the page works. Accept all cookies?", "boilerplate"),
    ("rights", "© 2025 The Desk. All rights reserved.", "boilerplate"),
    ("advertisement", "ADVERTISEMENT", "boilerplate"),
    ("bold arrows before", ">> Read more: Five keepers", "boilerplate"),
    ("heading", "Several keepers on the list", "heading"),
    ("question", "Does Allegri want Perin at Milan?", "heading"),
    ("Spanish question", "¿Qué ha pasado con Perin?", "heading"),
    ("heading with abbreviation", "St. Pauli ask for him too", "heading"),
    ("bullet", "- Perin has two years left", "list_item"),
    ("round bullet", "• Perin has two years left", "list_item"),
    ("quoted post", "Perin to Milan? Only if Maignan goes. — Ugo Penna (@ugopenna) June 10, 2025", "quoted_post"),
    ("a club with a number", "1. FC Köln have asked for Perin, too.", "paragraph"),
    ("agency as a source amid prose", "He is wanted (Imago has the picture) by Milan, they say.", "paragraph"),
    ("short but whole sentence", "Juventus said no.", "paragraph"),
    ("prose with a bracket after the stop", "Juventus said no to them again. (Tuttosport)", "paragraph"),
    ("sentence before pictograms", "Deal in place between the clubs tonight. 🇮🇹⚪️", "paragraph"),
    ("dash of direct speech", "— Não vou sair, disse Perin.", "paragraph"),
    ("lower case", "and so it went on", "paragraph"),
]


@pytest.mark.parametrize(("line", "kind"), [row[1:] for row in ALONE], ids=[row[0] for row in ALONE])
def test_a_line_between_two_paragraphs(line: str, kind: str) -> None:
    found = kinds(f"{PROSE}\n\n{line}\n\n{MORE}")
    assert found == [("paragraph", PROSE), (kind, line), ("paragraph", MORE)]


def test_a_long_paragraph_that_begins_like_boilerplate_is_prose() -> None:
    line = "Read more closely, the words of the director leave the door open. " * 6
    assert kinds(f"{PROSE}\n\n{line.strip()}\n\n{MORE}")[1][0] == "paragraph"


def test_a_caption_that_shares_its_line_with_the_first_paragraph_is_parted_from_it() -> None:
    caption = "ROME, ITALY - MAY 15: Allegri reacts. (Photo by A. Nother/Getty Images)"
    assert kinds(f"{caption} {PROSE}\n\n{MORE}") == [("caption", caption), ("paragraph", PROSE), ("paragraph", MORE)]


def test_date_line_and_caption_on_one_line() -> None:
    caption = "ROME, ITALY - MAY 15: Allegri reacts. (Photo by A. Nother/Getty Images)"
    assert kinds(f" date 2025-06-09 {caption}\n\n{PROSE}") == [
        ("dateline", "date 2025-06-09"),
        ("caption", caption),
        ("paragraph", PROSE),
    ]


def test_top_of_an_article() -> None:
    found = kinds(f"Keepers\nMilan think of Perin as second man\nAllegri knows him from Turin\n\n{PROSE}\n\n{MORE}")
    assert [kind for kind, _ in found] == ["heading", "headline", "standfirst", "paragraph", "paragraph"]


def test_short_news_with_its_source_is_no_headline() -> None:
    news = (
        "Milan think of Mattia Perin, 32, for the day on which Mike Maignan leaves them for another club (Tuttosport)"
    )
    assert kinds(f"Paper talk\n\n{news}\n\n{news}") == [("headline", "Paper talk")] + [("paragraph", news)] * 2


def test_a_single_sentence_without_a_stop_is_a_paragraph() -> None:
    assert kinds("Leeds United are keen on Perin") == [("paragraph", "Leeds United are keen on Perin")]


def test_numbers_that_count_on_are_items() -> None:
    found = kinds(f"{PROSE}\n1. Perin, thirty-two\n2. Sommer, thirty-six\n\n1. FC Köln want both of them.\n\n{MORE}")
    assert [kind for kind, _ in found] == ["paragraph", "list_item", "list_item", "paragraph", "paragraph"]


def read(text: str) -> list[tuple[str, str]]:
    document = document_from_text(text, key="a", language="en")
    return [(block.kind.value, document.text[block.start : block.end]) for block in document.blocks]


@pytest.mark.parametrize("width", [40, 48, 60, 68, 72, 90, 110])
@pytest.mark.parametrize("gap", ["\n\n", " \r\n\r\n"])
def test_hard_wrapped_lines_are_one_paragraph_without_line_ends(width: int, gap: str) -> None:
    first, second = f"{PROSE} {MORE} {PROSE}", f"{MORE} {PROSE}"
    text = gap.join(["Milan think of Perin", textwrap.fill(first, width), textwrap.fill(second, width)])
    assert read(text) == [("headline", "Milan think of Perin"), ("paragraph", first), ("paragraph", second)]


def test_one_sentence_that_is_broken_inside_a_name() -> None:
    lines = ["Milan have made an offer of five million euros for Juventus's Mattia", "Perin, Tuttosport writes."]
    assert read("\n".join(lines)) == [("paragraph", " ".join(lines))]


def test_a_list_of_lines_alike_in_width_is_not_wrapped_text() -> None:
    deals = [f"Mattia Perin to {club}, on loan from Juventus for a season" for club in ("Milan", "Genoa", "Torino")]
    assert [words for _, words in read("\n".join([*deals, "https://desk.example/1"]))][:3] == deals


@pytest.mark.parametrize(
    ("line", "author"),
    [
        ("By Ada Bright and Ugo Penna", "Ada Bright and Ugo Penna"),
        ("By ADA BRIGHT, Chief Football Writer", "ADA BRIGHT"),
        ("di Ugo Di Penna", "Ugo Di Penna"),
        ("10.06.2025 23:40 di Ugo Penna", "Ugo Penna"),
        ("Par Léa Martin - Publié le 1 juillet 2025 à 18h30", "Léa Martin"),
        ("Door Jan van der Pen", "Jan van der Pen"),
        ("Exclusive by Ada Bright", "Ada Bright"),
        ("Autore: Ugo Penna / Twitter: @ugo_penna", "Ugo Penna"),
        ("A cura di Ugo Penna (@ugopenna)", "Ugo Penna"),
        ("10.06.2025 23:40 di Ugo Penna Twitter: vedi letture", "Ugo Penna"),
        ("Aus dem Trainingslager in Marbella berichtet Jan Feder", "Jan Feder"),
        ("Aus Italien berichtet Sky Sport, dass Perin geht", None),
        ("Auteur de douze arrêts à Turin", None),
        ("Von Real Madrid zu Milan", None),
        ("Por Mattia Perin, el Milan ofrece cinco millones", None),
        ("DI GREGORIO RESTA ALLA JUVE", None),
    ],
)
def test_a_byline_names_the_author_and_is_not_read(line: str, author: str | None) -> None:
    document = document_from_text(f"Milan think of Perin\n{line}\n\n{PROSE}", key="a", language="en")
    assert document.author == author
    assert document.blocks[1].kind.is_read is (author is None)


@pytest.mark.parametrize(
    ("outlet", "author", "publisher"), [("X", "Ada Bright", "Ada Bright"), ("X", None, "X"), ("AS", "Ada Bright", "AS")]
)
def test_a_post_is_its_authors_and_not_the_platforms(outlet: str, author: str | None, publisher: str) -> None:
    assert document_from_text(PROSE, key="a", outlet=outlet, author=author).outlet == publisher
    page = f"<html><body><article><p>{PROSE}</p><p>{MORE}</p></article></body></html>"
    assert (
        document_from_html(page.encode(), key="a", declared=Declared(outlet=outlet, author=author)).outlet == publisher
    )


@pytest.mark.parametrize(("line", "author"), [("Von Jan Feder", "Jan Feder"), ("Von Real Madrid zu Milan", None)])
def test_a_byline_below_a_long_article(line: str, author: str | None) -> None:
    document = document_from_text("\n\n".join([*[PROSE, MORE] * 4, line]), key="a", language="en")
    assert (document.author, document.blocks[-1].kind.is_read) == (author, author is None)


@pytest.mark.parametrize("line", ["3 years ago", "Published 2 hours ago", "hace 5 horas"])
def test_a_texts_age_is_not_read_at_its_top_alone(line: str) -> None:
    assert ("dateline", line) in kinds(f"Milan think of Perin\n{line}\n\n{PROSE}")
    assert ("dateline", line) not in kinds("\n\n".join([*[PROSE, MORE] * 4, line, PROSE]))


def test_a_headline_that_promises_pictures_is_no_caption() -> None:
    assert kinds(f"Milan sign Mattia Perin from Juventus (Foto Ufficiali)\n\n{PROSE}\n\n{MORE}")[0][0] == "headline"


def test_nor_is_a_heading_that_promises_an_album() -> None:
    heading = "Milan sign Mattia Perin from Juventus (Photo Gallery)"
    assert ("heading", heading) in kinds(f"{PROSE}\n\n{heading}\n\n{MORE}")


def test_a_headline_that_begins_like_a_byline() -> None:
    assert read(f"Di Gregorio Set For Milan Move\n\n{PROSE}")[0][0] == "headline"


@pytest.mark.parametrize(
    "trailer", ["© RIPRODUZIONE RISERVATA", "READ MORE: Chelsea want Maignan", "Follow Ugo Penna on Twitter."]
)
def test_boilerplate_at_the_end_of_a_paragraph_costs_itself_alone(trailer: str) -> None:
    assert kinds(f"{PROSE} {trailer}") == [("paragraph", PROSE), ("boilerplate", trailer)]


@pytest.mark.parametrize("mark", ["", "- "])
def test_headlines_under_a_label_for_links_are_other_stories(mark: str) -> None:
    found = kinds(f"{PROSE}\n\nLeggi anche:\n{mark}Chelsea want Maignan\n{mark}Inter want Lookman\n\n{MORE}")
    assert [kind for kind, _ in found] == ["paragraph", *["boilerplate"] * 3, "paragraph"]


def test_lines_that_are_paragraphs_stay_apart() -> None:
    assert [kind for kind, _ in kinds(f"{PROSE}\n{MORE}\n{PROSE}")] == ["paragraph"] * 3


def test_a_title_becomes_the_headline_once() -> None:
    document = document_from_text(PROSE, key="a", title=" Milan think\u00a0of Perin ", language="en")
    assert document.text == f"Milan think of Perin\n\n{PROSE}"
    assert document.title == "Milan think of Perin"
    assert document.blocks[0] == Block(BlockKind.HEADLINE, 0, 20)
    again = document_from_text(document.text, key="a", title="Milan think of Perin", language="en")
    assert again == document


def test_a_title_that_the_first_sentence_goes_on_from_is_not_put_there_again() -> None:
    document = document_from_text(PROSE, key="a", title="Milan would like to sign Mattia Perin", language="en")
    assert document.text == PROSE
    assert [block.kind for block in document.blocks] == [BlockKind.PARAGRAPH]


def test_captions_and_boilerplate_are_not_read() -> None:
    unread = {kind for kind in BlockKind if not kind.is_read}
    assert {BlockKind.CAPTION, BlockKind.CREDIT, BlockKind.BOILERPLATE} <= unread


def test_a_post_with_a_photo_credit_is_no_caption() -> None:
    assert [kind for kind, _ in kinds(f"{PROSE} Photo: EFE")] == ["paragraph", "credit"]


def check_cover(document: Document) -> None:
    """Blocks lie in order without overlap, without outer spaces, and leave nothing but spaces out."""
    at, text = 0, document.text
    for block in document.blocks:
        assert at <= block.start < block.end <= len(text)
        assert not text[at : block.start].strip()
        assert text[block.start : block.end].strip() == text[block.start : block.end]
        at = block.end
    assert not text[at:].strip()


LINES = st.sampled_from(
    [row[1] for row in ALONE] + [PROSE, MORE, "", "", " ", "1. a", "2. b", "date 2025-06-09 x", "("]
)


@given(st.lists(LINES, max_size=12), st.sampled_from(["\n", "\n\n", "\r\n", " ", " \n \n"]), st.text(max_size=40))
@example(["("], "\n", "a")
@example([], "\n", "a\n.")
@example([], "\n", "trans-\nfer.")
@settings(max_examples=150, deadline=None)
def test_blocks_cover_any_text_in_order(lines: list[str], joint: str, extra: str) -> None:
    text = joint.join([*lines, extra, PROSE])
    document = document_from_text(text, key="a", language="en")
    # Only at a single line end may two words become one: "(" and "a", "trans-" and "fer".
    pieces = re.split(r"(-?(?<!\s)[^\S\n]*\n[^\S\n]*(?!\s))|\s+", mended(text).strip())
    gaps = [" " if gap is None else "(?:- ?)?" if "-" in gap else " ?" for gap in pieces[1::2]]
    words = "".join(re.escape(word) + gap for word, gap in zip(pieces[::2], [*gaps, ""], strict=True))
    assert re.fullmatch(words, " ".join(document.text.split()))
    check_cover(document)


@given(st.text(max_size=300), st.text(max_size=40))
@settings(max_examples=150, deadline=None)
def test_blocks_cover_any_characters_and_any_title(text: str, title: str) -> None:
    document = document_from_text(f"{text} end", key="a", title=title, language="en")
    check_cover(document)


@pytest.mark.parametrize("request_", ["Follow us on Twitter.", "Subscribe to our newsletter!", "Clicca qui."])
def test_a_request_behind_a_few_words_of_news_does_not_take_them_with_it(request_: str) -> None:
    assert kinds(f"Milan want Perin. {request_}") == [("paragraph", "Milan want Perin."), ("boilerplate", request_)]


@pytest.mark.parametrize("rest", ["Join our new keeper Mattia Perin on his first day.", f"Click here. {MORE}"])
def test_what_begins_like_a_request_inside_a_line_is_kept_where_it_may_be_news(rest: str) -> None:
    assert kinds(f"{PROSE} {rest}") == [("paragraph", f"{PROSE} {rest}")]


@pytest.mark.parametrize("between", [" ", " […] ", "\n\n"])
@pytest.mark.parametrize(
    "footer",
    [
        "The post Milan want Perin. Why? appeared first on Desk.com.",
        "L’articolo Milan, idea Perin proviene da Desk 24.",
    ],
)
def test_the_footer_of_a_feed_is_not_read(footer: str, between: str) -> None:
    assert kinds(PROSE + between + footer) == [("paragraph", (PROSE + between).strip()), ("boilerplate", footer)]
    page = document_from_html(f"<html><body><p>{PROSE}</p><p>{footer}</p></body></html>".encode(), key="item")
    assert [page.text[one.start : one.end] for one in page.blocks if one.kind.is_read] == [PROSE]


@pytest.mark.parametrize(
    "line",
    ["Der Beitrag erschien zuerst auf Sport1.", f"The post about the keeper appeared first on Instagram. {MORE}"],
)
def test_a_line_that_only_looks_like_a_footer(line: str) -> None:
    assert kinds(f"{PROSE}\n\n{line}") == [("paragraph", PROSE), ("paragraph", line)]


@pytest.mark.parametrize("label", ["Leer", "[mehr]", "Lire l’article »", "Leia mais (10/07/2025 - 14h30)"])
def test_the_label_of_a_link_ends_an_item_only_behind_a_sentence(label: str) -> None:
    assert kinds(f"{PROSE} {label}") == [("paragraph", PROSE), ("boilerplate", label)]
    assert kinds(f"{PROSE[:-1]} {label}") == [("paragraph", f"{PROSE[:-1]} {label}")]


@pytest.mark.parametrize("between", [" ", "\n\n"])
@pytest.mark.parametrize(
    "mark", ["submitted by /u/a_fan [link] [comments]", "submitted by /u/a_fan to r/ACMilan", "[+2345 chars]"]
)
def test_the_marks_of_a_platform_end_an_item_behind_any_word(mark: str, between: str) -> None:
    news = PROSE[:-1]
    assert kinds(news + between + mark) == [("paragraph", news), ("boilerplate", mark)]


def test_an_item_that_has_only_marks_is_read_by_its_headline() -> None:
    body = b"<html><body><p>submitted by <a>/u/a_fan</a><br><a>[link]</a> <a>[comments]</a></p></body></html>"
    item = document_from_html(body, declared=Declared(title="Milan bid for Perin"), key="item")
    assert [item.text[one.start : one.end] for one in item.blocks if one.kind.is_read] == ["Milan bid for Perin"]


def test_a_bid_that_is_submitted_by_somebody_is_no_mark() -> None:
    line = "The offer for Perin was submitted by Milan"
    assert kinds(line) == [("paragraph", line)]


@pytest.mark.parametrize(
    "line",
    [
        "An earlier version of this article said that he had signed. That was wrong.",
        "In einer früheren Version dieses Artikels stand eine falsche Summe.",
        "(Reporting by Ann Other; Editing by Tom Else)",
        "Ann Other contributed to this report.",
        "Get Everton news straight to your inbox",
        "A post shared by Ann Other (@another)",
        "Hier steht ein Beitrag, für den Daten an Drittplattformen gehen.",
        "Passend dazu: Bayern holt Jonas Hollbeck",
    ],
)
def test_house_matter_is_not_read(line: str) -> None:
    assert kinds(f"{PROSE}\n\n{line}\n\n{MORE}") == [("paragraph", PROSE), ("boilerplate", line), ("paragraph", MORE)]


def test_a_pointer_is_a_link_only_below_a_paragraph_and_without_a_stop() -> None:
    line, article = "WATCH: Perin lands in Milan", f"{PROSE} {MORE}"
    assert kinds(f"{article}\n\n{line}")[1] == ("boilerplate", line)
    assert kinds(f"{article}\n\n{line}.")[1] == ("paragraph", f"{line}.")
    assert kinds(f"{line}\n\n{article}")[0] == ("headline", line)
