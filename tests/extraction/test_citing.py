"""Which of the names in a sentence are a claim's sources, and in which order."""

import pytest

from tests.extraction.reading import steps


def chains(language: str, text: str) -> list[list[str]]:
    return [[link.name for link in claim.attribution.chain] for claim in steps(text, "2025-07-10", language)]


@pytest.mark.parametrize(
    ("language", "text", "chain"),
    [
        ("en", "As reported in The Times, Fulham want Tom Harkin.", ["The Times"]),
        ("en", "Fulham want Tom Harkin, AS reported.", ["AS"]),
        ("en", "According to AS, Fulham want Tom Harkin.", ["AS"]),
        ("de", "Freiburg will Tom Harkin verpflichten, einen der besten Stürmer der Welt.", []),
        ("de", "Laut der Welt will Freiburg Tom Harkin verpflichten.", ["Die Welt"]),
        ("pt", "O Braga quer contratar Tom Harkin, campeão do Mundo.", []),
        ("en", "Fabrizio Romano said on his YouTube channel that Fulham want Tom Harkin.", ["Fabrizio Romano"]),
        ("fr", "Selon Canal+, Lens veut recruter Tom Harkin.", ["Canal+"]),
        ("en", "The Mirror, quoting Marca, say Fulham want Tom Harkin.", ["Marca", "Daily Mirror"]),
        ("en", "As relayed by Sport Witness, Marca claim that Fulham want Tom Harkin.", ["Marca", "Sport Witness"]),
        ("es", "Lo admitió Carlos Lestón en el diario AS: el Celta quiere fichar a Tom Harkin.", ["AS"]),
        ("en", "Reliable sources say Fulham want Tom Harkin.", ["unnamed sources"]),
        ("es", "Distintos reportes señalan que el Betis quiere a Tom Harkin.", ["unnamed media"]),
        ("it", "Il Torino vuole Tom Harkin. (Fonte: Calciomercato.com)", ["Calciomercato.com"]),
        ("en", '"Fulham want Tom Harkin," he said on Dutch TV.', []),
        ("de", "Bild: Mainz will Tom Harkin verpflichten", ["Bild"]),
        ("de", "DIE NACHRICHT: Wie die Sport Bild meldet, will Mainz Tom Harkin holen.", ["Sport Bild"]),
    ],
)
def test_the_chain_of_a_claim(language: str, text: str, chain: list[str]) -> None:
    assert chains(language, text) == [chain]


@pytest.mark.parametrize(
    ("language", "text", "sources"),
    [
        ("de", "Laut Sportchef Brenner will Werder Bremen Tom Harkin holen.", []),
        ("de", "Werder Bremen will Tom Harkin holen, bestätigt Kapitän Brenner.", []),
        ("en", "According to Paul Brenner, his agent, Everton want Tom Harkin.", []),
        ("es", "El Getafe sigue a Tom Harkin, del Elche, confirmó su agente, Paul Brenner.", []),
        ("it", "Il Parma segue Tom Harkin del Modena, rivela Paul Brenner, ds del Modena.", []),
        ("en", "According to Paul Brenner, the Everton chairman wants Fulham winger Tom Harkin.", ["Paul Brenner"]),
        ("en", "According to Paul Brenner, the Everton chairman, Tom Marsh, wants Tom Harkin.", ["Paul Brenner"]),
        ("en", "Everton have bid for Tom Harkin and spoken with his agent, Paul Brenner reports.", ["Paul Brenner"]),
        ("en", "According to transfer expert Paul Brenner, Everton want Tom Harkin.", ["Paul Brenner"]),
    ],
)
def test_who_holds_a_post_is_no_source(language: str, text: str, sources: list[str]) -> None:
    (claim,) = steps(text, "2025-07-10", language)
    assert list(claim.attribution.sources) == sources


def test_each_side_of_a_contrast_has_its_own_source() -> None:
    text = "Marca say Fulham want Tom Harkin, while Bild report that Leeds want Joe Brindle."
    assert chains("en", text) == [["Marca"], ["Bild"]]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Stoke are in talks to sign Tom Ashby, according to Bild, citing a report from Marca."),
        ("en", "Bild reports that Stoke have made a bid for Tom Ashby. The news was first reported by Marca."),
        ("en", "Stoke are in talks to sign Tom Ashby, according to Bild. Marca broke the story."),
        ("it", "Il Genoa tratta Tom Ashby. Lo riporta Bild, che conferma quanto anticipato da Marca."),
        ("es", "Según Bild, que se hace eco de una información de Marca, el Betis negocia el fichaje de Tom Ashby."),
        ("de", "Mainz verhandelt mit Tom Ashby. Das berichtet Bild. Zuerst hatte Marca darüber berichtet."),
        ("fr", "Lens négocie le transfert de Tom Ashby, indique Bild, confirmant une information de Marca."),
        ("pt", "O Braga negocia a contratação de Tom Ashby, segundo o Bild, com base em informações do Marca."),
    ],
)
def test_who_had_it_first_heads_the_chain_though_named_second(language: str, text: str) -> None:
    (claim,) = steps(text, "2025-07-10", language)
    assert claim.attribution.sources == ("Marca", "Bild")


@pytest.mark.parametrize(
    ("language", "text", "outlet"),
    [
        ("en", "Stoke want Tom Ashby, according to Germany's Sky Sports.", "sky-germany"),
        ("en", "Stoke want Tom Ashby, according to Italian broadcaster Sky Sports.", "sky-italia"),
        ("en", "Stoke want Tom Ashby of Germany, according to Sky Sports.", "sky-sports"),
        ("en", "Stoke want Tom Ashby, Sky Sports understands.", "sky-sports"),
        ("de", "Mainz will Tom Ashby verpflichten, berichtet der englische Express.", "daily-express"),
        ("de", "Mainz will Tom Ashby verpflichten, berichtet der englische Sender Sky.", "sky-sports"),
    ],
)
def test_the_country_that_is_told_decides_between_namesakes(language: str, text: str, outlet: str) -> None:
    (claim,) = steps(text, "2025-07-10", language)
    assert [link.id for link in claim.attribution.chain] == [outlet]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Stoke want Tom Ashby. In an interview with Marca in 2023, Ashby spoke about his childhood."),
        ("it", "Il Genoa vuole Tom Ashby. In un'intervista a Marca nel 2023, Ashby ha parlato della sua infanzia."),
        ("es", "El Betis quiere a Tom Ashby. En una entrevista con Marca en 2023, Ashby habló de su infancia."),
    ],
)
def test_an_interview_of_years_ago_is_no_source_of_todays_news(language: str, text: str) -> None:
    assert chains(language, text) == [[]]
    assert chains(language, text.replace("2023", "2025")) == [["Marca"]]
