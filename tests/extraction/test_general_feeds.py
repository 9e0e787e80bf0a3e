"""Headlines and teasers that have the words of transfer news and are none, or the other way round."""

import pytest

from tests.extraction.reading import steps, told


@pytest.mark.parametrize(
    ("language", "text", "club"),
    [
        ("en", "Tom Harkin wants out as Liverpool lurk", "Liverpool"),
        ("en", "Tom Harkin set to leave with Napoli waiting", "Napoli"),
        ("en", "Tom Harkin hands in transfer request amid Liverpool links", "Liverpool"),
        ("it", "Lookman vuole andare via, Inter in pole", "Inter Milan"),
        ("es", "Ceballos quiere salir: el Betis, al acecho", "Real Betis"),
        ("de", "Woltemade will weg: Bayern lauert", "Bayern Munich"),
        ("fr", "Stassin sur le départ, le Paris FC en embuscade", "Paris FC"),
        ("pt", "Yuri Alberto deve sair; Roma é a favorita", "Roma"),
    ],
)
def test_a_club_that_waits_is_a_suitor_and_not_the_one_he_leaves(language: str, text: str, club: str) -> None:
    assert told(language, text) == [f"move {club} interest"]


def test_the_register_knows_better() -> None:
    assert told("en", "Mohamed Salah wants out as Liverpool lurk") == ["exit Liverpool interest"]


@pytest.mark.parametrize(
    ("language", "text", "claims"),
    [
        ("en", "Guehi to Liverpool latest", ["move Liverpool interest"]),
        ("en", "Gossip: Guehi to Liverpool, Mainoo to Napoli", ["move Liverpool interest", "move Napoli interest"]),
        ("it", "Lookman all'Inter, le ultime", ["move Inter Milan interest"]),
        ("fr", "Konaté au Real Madrid, le point sur le dossier", ["move Real Madrid interest"]),
        ("en", "Gossip: Guehi to Liverpool, Arsenal sign Eze", ["move Arsenal done", "move Liverpool interest"]),
    ],
)
def test_the_name_of_a_story_is_no_announcement(language: str, text: str, claims: list[str]) -> None:
    assert told(language, text) == claims


@pytest.mark.parametrize(
    ("text", "claims"),
    [
        ("Saka close to new deal", ["stay None advanced"]),
        ("Saka close to new deal amid Real Madrid links", ["move Real Madrid interest", "stay None advanced"]),
        ("Arsenal closing in on new Saka deal", ["stay Arsenal advanced"]),
        ("Tom Harkin nears new Leeds deal", ["stay Leeds United advanced"]),
        ("Liverpool closing in on new Saka deal", ["move Liverpool advanced"]),
    ],
)
def test_a_new_deal_is_a_renewal_unless_he_is_known_to_be_elsewhere(text: str, claims: list[str]) -> None:
    assert told("en", text) == claims


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Martin Odegaard targets Tottenham return after knee injury"),
        ("en", "Arsenal hopeful of having Saliba back for Liverpool"),
        ("en", "Kevin De Bruyne returns to Man City with Napoli in Champions League"),
        ("es", "Lewandowski, lesionado, no llega al Valencia"),
        ("es", "Oblak seguirá siendo titular en el Atlético"),
        ("de", "Tah kehrt mit Bayern nach Leverkusen zurück"),
        ("pt", "Pedro reforça o Flamengo contra o Palmeiras"),
        ("en", "On this day: Cristiano Ronaldo joins Real Madrid from Manchester United for £80m"),
        ("it", "Accadde oggi: Higuain passa dal Napoli alla Juventus"),
        ("pt", "Há 22 anos, Ronaldo trocava o Sporting pelo Manchester United"),
        ("it", "Juve, Openda delude. Prelevato dal Lipsia in prestito, il belga è finito in panchina."),
        ("fr", "PSG : Chevalier critiqué. Recruté pour 40 M€ à Lille, le gardien peine à convaincre."),
        ("es", "El Barça renueva con Spotify hasta 2030"),
        ("fr", "Le PSG prolonge avec Qatar Airways"),
    ],
)
def test_a_match_a_memory_and_a_sponsor_are_no_news_of_the_market(language: str, text: str) -> None:
    assert told(language, text) == []


@pytest.mark.parametrize(
    ("language", "text", "claim"),
    [
        ("en", "Tom Harkin wants Leeds return on loan after knee injury", "move Leeds United interest"),
        ("de", "Manuel Neuer bleibt im Tor des FC Bayern - bis 2027", "stay Bayern Munich done"),
        ("de", "Heute vor einem Jahr kam er, jetzt wechselt Tom Harkin zu Fulham", "move Fulham done"),
        ("pt", "Contratado ao Palmeiras por 27 milhões, Ríos é apresentado no Benfica.", "move Benfica done"),
        ("it", "Juve, ecco Openda. Prelevato dal Lipsia in prestito, il belga è a Torino.", "move Juventus done"),
    ],
)
def test_beside_a_word_of_the_market_they_are(language: str, text: str, claim: str) -> None:
    assert told(language, text) == [claim]


def test_an_offer_that_is_yet_to_come_is_no_bid() -> None:
    assert told("en", "Aston Villa yet to receive Watkins offer from Man Utd") == ["move Manchester United interest"]


def test_who_may_buy_a_loanee_has_an_option() -> None:
    (loan,) = steps("Stuttgart leiht Undav von Brighton aus und kann ihn fest verpflichten", "2023-07-10", "de")
    assert loan.deal == "loan+option"


@pytest.mark.parametrize(
    ("language", "text", "claims"),
    [
        ("en", "Leeds want £40m-rated Tom Harkin", ["move Leeds United interest"]),
        ("en", "Leeds want £40m Fulham star Tom Harkin", ["move Leeds United interest", "price Fulham None"]),
        ("en", "Leeds want £40m for Tom Harkin", ["price Leeds United None"]),
        ("en", "Arsenal fail with Tyrese Oldacre bid", ["move Arsenal rejected"]),
        ("en", "Maresca rules himself out of Everton job", ["move Everton rejected"]),
        ("en", "Arsenal have no plans to sign Eberechi Eze", ["move Arsenal denied"]),
        ("en", "Everton name Tom Harkin as new head coach", ["move Everton done"]),
        ("en", "Liverpool launch £40m Tom Harkin swoop", ["move Liverpool interest"]),
        ("en", "Tottenham plot Chelsea raid for Tom Harkin", ["move Tottenham Hotspur interest"]),
        ("en", "Tom Harkin eyes Fulham exit amid Chelsea links", ["move Chelsea interest"]),
        ("en", "Tom Harkin makes Fulham exit admission", ["exit Fulham interest"]),
        ("en", "Tom Harkin's Fulham move in doubt", ["move Fulham talks"]),
        ("en", "Everton beaten to Tom Harkin signing", ["move Everton withdrawn"]),
        ("en", "Everton pipped to Tom Harkin by Fulham", ["move Everton withdrawn", "move Fulham agreed"]),
        ("it", "Napoli, su Luca Tervisi c'è il Bologna", ["move Bologna interest"]),
        ("es", "El Real Madrid viene a por Iker Valdemoro", ["move Real Madrid interest"]),
        ("es", "Iker Valdemoro descarta salir del Betis", ["stay Real Betis interest"]),
        ("de", "Freiburg kassiert Korb von Finn Oberkamp", ["move Freiburg rejected"]),
        ("fr", "Théo Valombre à un pas de Rennes", ["move Rennes advanced"]),
        ("nl", "Sem Verhoeven mag aanblijven bij Feyenoord", ["stay Feyenoord advanced"]),
        ("en", "Bowen commits future to West Ham", ["stay West Ham United done"]),
        ("it", "Napoli, Luca Tervisi in arrivo dal Bologna", ["move Napoli advanced"]),
        ("it", "Napoli, si guarda in casa Bologna: piace Luca Tervisi", ["move Napoli interest"]),
        ("it", "Napoli, Sam Beukema per il dopo Matteo Scarlini", ["move Napoli interest"]),
        ("it", "Torino, Paolo Vanoli confermato sulla panchina", ["stay Torino advanced"]),
        ("it", "Napoli, traballa la panchina di Luca Tervisi", ["exit Napoli interest"]),
        ("de", "Finn Oberkamp bei Leipzig vor dem Aus", ["exit RB Leipzig interest"]),
        ("de", "Finn Oberkamp Trainerkandidat bei Leverkusen", ["move Bayer Leverkusen interest"]),
        ("fr", "Hütter confirmé sur le banc de Monaco", ["stay Monaco advanced"]),
        ("pt", "Benfica mantém Bruno Lage no cargo", ["stay Benfica advanced"]),
        ("pt", "Rafael Moutelo chega para assinar com o Flamengo", ["move Flamengo advanced"]),
    ],
)
def test_the_formulas_of_headlines(language: str, text: str, claims: list[str]) -> None:
    assert told(language, text) == claims


@pytest.mark.parametrize(
    ("language", "text", "claims"),
    [
        ("en", "Fans demand Everton name Tom Harkin as boss", ["move Everton interest"]),
        ("it", "Bologna, Vitik per il dopo Beukema. L'affare è chiuso, domani le visite.", ["move Bologna agreed"]),
        ("en", "Liverpool want £90m-rated Mohamed Salah", ["price Liverpool None"]),
    ],
)
def test_a_formula_yields_to_words_before_it_to_a_later_step_and_to_the_register(
    language: str, text: str, claims: list[str]
) -> None:
    assert told(language, text) == claims
