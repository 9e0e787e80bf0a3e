"""What stands around an article is left unread, what scrapers broke is whole again, and no news is lost by either."""

import pytest

from mercato.sources import document_from_text

PROSE = (
    "Fulham would like to sign Tom Harkin of Celtic before the season begins, and have told his agent what they pay."
)
ARTICLE = "\n".join(["Fulham make their move for Harkin", PROSE, PROSE, PROSE])
TEASERS = "\n".join(f"{club} have asked about Nico Varenga, who…" for club in ("Roma", "Lazio", "Genoa"))


def read(text: str) -> str:
    document = document_from_text(text, key="test", language="en")
    return "\n".join(document.text[block.start : block.end] for block in document.blocks if block.kind.is_read)


@pytest.mark.parametrize(
    "furniture",
    [
        "Home\nNews\nArsenal\nAston Villa\nVideo",
        "Startseite » Bundesliga » Mainz 05",
        "Tags: Arsenal, Nico Varenga",
        "Most read\nRoma sign Nico Varenga\nLazio sack their coach",
        TEASERS,
        "2 responses to “Fulham move”\n1. Fan says:\nWe have signed Nico Varenga.",
        "Varenga could join ChelseaCredit: Orla Denholm",
        "Varenga ya entrena en Cali Foto: Ana Lestón",
        "Varenga sous le maillot de Lens @Maxppp",
        "© Imago7Varenga podría dejar el club para ir a Tigres.",
        "Bild: imago images",
    ],
)
def test_furniture_is_not_read(furniture: str) -> None:
    assert read(f"{ARTICLE}\n\n{furniture}") == ARTICLE


@pytest.mark.parametrize(
    "news",
    [
        "Arsenal\nTom Harkin\nNico Varenga\nJoe Brindle",
        "Bild: Bayern an Harkin dran",
        "Sport Bild: Harkin-Wechsel FIX",
        "Roma want Nico Varenga...\nLazio want Joe Brindle...\nGenoa want Rui Valente...",
        "Roma want Nico Varenga\n(Marca)\nLazio want Joe Brindle\n(Bild).",
        "Home is calling for Tom Harkin.",
        "Advertisement deals will pay for Harkin.",
    ],
)
def test_news_that_looks_like_furniture_is_read(news: str) -> None:
    assert read(f"{ARTICLE}\n\n{news}") == f"{ARTICLE}\n{news}"


@pytest.mark.parametrize("above", ["Trending", "3 comments", "Home\nNews\nArsenal\nVideo\n"])
def test_what_stands_above_an_article_takes_nothing_of_it(above: str) -> None:
    assert read(f"{above}\nFulham\n{ARTICLE}") == f"Fulham\n{ARTICLE}"


def test_an_empty_box_takes_no_heading() -> None:
    assert read(f"{ARTICLE}\nTrending\n{ARTICLE}") == f"{ARTICLE}\n{ARTICLE}"


def test_a_season_is_no_month() -> None:
    assert document_from_text(f"Updated 2011-12 squad: {PROSE}", key="test").published is None


def test_teasers_without_an_article_are_the_news() -> None:
    assert read(f"Today in Italy\n{TEASERS}") == f"Today in Italy\n{TEASERS}"


def test_an_advertisement_or_a_credit_on_a_paragraphs_line_costs_itself_alone() -> None:
    assert read(f"Advertisement {PROSE} Article continues below {PROSE}") == f"{PROSE}\n{PROSE}"
    assert read(f"{PROSE} {PROSE} {PROSE} (Photo: Orla Denholm)") == f"{PROSE} {PROSE} {PROSE}"


@pytest.mark.parametrize(
    ("top", "published"),
    [
        (" date 2019-11 ", "2019-11"),
        (" date 2019-11 Published 14 November 2019\n", "2019-11-14"),
        ("Posted on July 14, 2022 by admin\n", "2022-07-14"),
        ("14/07/2022 18h05 Atualizado há 2 anos\n", "2022-07-14T18:05Z"),
        ("Madrid - 20 abr 2021 - 14:00 CEST\n", "2021-04-20T12:00Z"),
        ("Desk24.com | Apr 12, 2020\n", "2020-04-12"),
        ("13.05.2019 12:00 di Ugo Penna vedi letture\n", "2019-05-13T12:00Z"),
        ("Erstellt: 12.06.2024, 10:15 Uhr\n", "2024-06-12T10:15Z"),
        ("Published 3 Jul 2025\n", "2025-07-03"),
        ("09h15 22/01/2017\n", "2017-01-22T09:15Z"),
    ],
)
def test_a_date_above_an_article(top: str, published: str) -> None:
    assert str(document_from_text(top + ARTICLE, key="test").published) == published
    assert read(top + ARTICLE) == ARTICLE


@pytest.mark.parametrize(
    ("broken", "whole"),
    [
        ("Fulham\nwant\nCeltic\n's\nTom Harkin\n, 24.", "Fulham want Celtic's Tom Harkin, 24."),
        ("Piace all'\nInter\n.", "Piace all'Inter."),
        ("T\nhe club want him.", "The club want him."),
        ("A\ndeal is near.", "A deal is near."),
        ("They want a left-\nback on a free trans-\nfer.", "They want a left-back on a free transfer."),
        ("They will re-\nsign him.", "They will re-sign him."),
        ("Roma want Varenga\nLazio\nwant Brindle.", "Roma want Varenga\nLazio want Brindle."),
        ("It is ofﬁcial.", "It is official."),
        (r"See C:\news for more.", r"See C:\news for more."),
        ("In\nTom Harkin\n(Celtic)\nJoe Brindle\n(Hull)", "In\nTom Harkin\n(Celtic)\nJoe Brindle\n(Hull)"),
    ],
)
def test_sentences_are_joined_below_their_headline_and_lists_are_not(broken: str, whole: str) -> None:
    assert read(f"A bid is made\n{broken}") == f"A bid is made\n{whole}"


STAMP = "3:14 PM · Jul 4, 2025 · 1.2M Views"


@pytest.mark.parametrize("post", ["Fulham have agreed a deal, here we go! ", "Fulham have agreed a deal.\n" * 7])
@pytest.mark.parametrize("stamp", [STAMP, "15:14 · 4. Juli 2025 · 3,4 Mio. Mal angezeigt", "3:14 PM · Jul 4, 2025"])
def test_the_stamp_under_a_post_is_its_date_and_no_news(post: str, stamp: str) -> None:
    assert read(post + stamp) == post.strip()
    assert str(document_from_text(post + stamp, key="test").published) == "2025-07-04T15:14Z"


def test_a_post_that_an_article_shows_does_not_date_it() -> None:
    assert document_from_text(f"{PROSE} {STAMP}", key="test", title="Fulham make their move").published is None


@pytest.mark.parametrize("news", ["Latest 15:14 · Fulham sign Harkin", "At 15:14 · Jul 4, 2025 · Fulham sign Harkin"])
def test_news_behind_a_time_is_no_stamp(news: str) -> None:
    assert read(f"{ARTICLE}\n{news}") == f"{ARTICLE}\n{news}"


def test_the_time_that_a_sentence_ends_in_does_not_date_it() -> None:
    post = "Fulham have agreed a deal. The medical is booked for 15:00 · 4 July 2025"
    assert read(post) == post
    assert document_from_text(post, key="test").published is None


@pytest.mark.parametrize(
    "wall",
    [
        "Subscribe to continue reading.\nOur best deal is £12 a month on a two-year contract.",
        "Our best deal is £12 a month.\nAlready a subscriber?",
        "Articolo riservato agli abbonati.\nScegli la nostra offerta. Costa solo 5,99 € al mese.",
    ],
)
def test_a_paywalls_offer_is_not_read(wall: str) -> None:
    assert read(f"{ARTICLE}\n{wall}").startswith(ARTICLE)
    assert not any(map(str.isdigit, read(f"{ARTICLE}\n{wall}")))


@pytest.mark.parametrize(
    "end",
    [
        "As a boy he earned £12 a week.",
        "Already a subscriber?\nHe would earn £40,000 a week, or £2m a year.",
        "Already a subscriber?\nHe would earn 100 000 € a month.",
        "Celtic want to keep him. Subscribe to read on for £1 a month.",
    ],
)
def test_news_beside_a_paywall_is_read(end: str) -> None:
    assert read(f"{ARTICLE}\n{end}").endswith(end.rpartition("\n")[2])


BEFORE, AFTER = "Chelsea sign Nico Varenga from Celtic", "Everton want Jack Moss in January"


@pytest.mark.parametrize(
    "links",
    [
        f"Previous article{BEFORE}\nNext article{AFTER}",
        f"Previous article\n{BEFORE}\nNext article\n{AFTER}",
        f"Articolo precedente{BEFORE}",
        f"Previous: {BEFORE}\nNext: {AFTER}",
        f"Up Next\n\n{BEFORE}\n\nDon't Miss\n\n{AFTER}",
        f"Post navigation\n\n{BEFORE}\n{AFTER}",
        f"← {BEFORE}\n{AFTER} →",
        f"« {BEFORE}\n{AFTER} »",
        f">>> {BEFORE}",
    ],
)
def test_links_to_the_stories_before_and_after_are_not_read(links: str) -> None:
    document = document_from_text(f"{ARTICLE}\n\n{links}", key="a", language="en")
    assert max(block.end for block in document.blocks if block.kind.is_read) == len(ARTICLE)


@pytest.mark.parametrize(
    "news",
    [f"Next: {AFTER}", "Previous: Celtic\nNext: Chelsea", f"← {BEFORE}\n→ {AFTER}", f"« {BEFORE} »\n« {AFTER} »"],
)
def test_news_that_looks_like_those_links_is_read(news: str) -> None:
    assert all(block.kind.is_read for block in document_from_text(f"{ARTICLE}\n\n{news}", key="a").blocks)
