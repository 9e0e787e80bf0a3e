"""Whose player somebody is: the club that gets an offer, and owner and borrower of a loan."""

import pytest

from tests.extraction.reading import steps


def told(language: str, text: str, field: str) -> set[str]:
    def name(club):
        return club.name if club else "?"

    claims = steps(text.format("Tobias Hollbeck"), "2026-01-08", language)
    return {f"{one.kind} {name(one.from_ or one.club)}>{name(one.to)} {getattr(one, field)}" for one in claims}


@pytest.mark.parametrize(
    ("language", "text", "stage"),
    [
        ("en", "Lille have received a bid for {}.", "bid"),
        ("en", "Lille reject bid for {}", "rejected"),
        ("en", "Lille accept bid for {}", "advanced"),
        ("en", "Lille sell {} for £3m", "done"),
        ("it", "Il Lille vende {} per tre milioni.", "done"),
        ("es", "El Lille vende a {} por tres millones.", "done"),
        ("pt", "O Lille empresta o médio {}.", "done"),
        ("it", "Il Lille ha rifiutato un'offerta per {}.", "rejected"),
        ("es", "El Lille recibe una oferta de 10 millones por {}.", "bid"),
        ("de", "Lille lehnt ein Angebot für {} ab.", "rejected"),
        ("de", "Lille: Verkauf von {} geplatzt.", "withdrawn"),
        ("de", "Lille verleiht {} nach Belgien", "done"),
        ("fr", "Lille a reçu une offre pour {}.", "bid"),
        ("fr", "Lille prête son milieu {}.", "done"),
        ("es", "El Lille cede al centrocampista {}.", "done"),
        ("pt", "Lille recusa proposta por {}.", "rejected"),
        ("pt", "Lille empresta {} até junho", "done"),
        ("pt", "Lille empresta {} até ao final da época", "done"),
        ("es", "El Lille cede a {} hasta el 30 de junio", "done"),
        ("fr", "Lille prête {} jusqu'en juin", "done"),
    ],
)
def test_the_only_club_may_be_the_seller(language: str, text: str, stage: str) -> None:
    assert told(language, text, "stage") == {f"exit Lille>? {stage}"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille have a bid rejected for {}."),
        ("en", "Lille await response to bid for {}"),
        ("en", "Lille receive green light to bid for {}"),
        ("en", "Lille face a rival offer from Spain for {}."),
        ("es", "El Lille acepta subir su oferta por {}."),
        ("es", "La venta de {} al Lille está a punto de cerrarse."),
        ("pt", "Lille aceita aumentar proposta por {}."),
        ("en", "Lille have received an offer from agents for {}."),
        ("en", "Lille receive {} bid boost."),
        ("en", "Lille have had enquiries for {} rejected."),
        ("es", "El Lille recibe una oferta de los agentes por {}."),
        ("fr", "Lille a reçu une proposition des agents pour {}."),
        ("it", "Il Lille ha ricevuto un'offerta dagli agenti per {}."),
        ("pt", "Lille tem proposta recusada por {}."),
        ("pt", "Lille recebe proposta de empresários por {}."),
    ],
)
def test_like_words_leave_it_the_buyer(language: str, text: str) -> None:
    assert told(language, text, "role") == {"move ?>Lille player"}


@pytest.mark.parametrize(
    "text",
    [
        "Lille want {} but he will stay on loan at Fulham.",
        "Lille want {}, but Everton plan to keep him and loan him to Fulham.",
        "Lille reject bid for captain as {} nears move",
    ],
)
def test_a_suitor_neither_lends_nor_sells_him(text: str) -> None:
    assert not [one for one in told("en", text, "stage") if "Lille>" in one]


@pytest.mark.parametrize("when", ["in 2019", "last summer", "three seasons ago"])
def test_an_old_offer_is_no_news(when: str) -> None:
    assert not told("en", f"Lille rejected a bid for {{}} {when}.", "stage")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille have agreed to extend {}'s loan with Fulham."),
        ("it", "Il Lille ha prolungato il prestito di {} al Fulham fino a giugno."),
        ("de", "Lille verlängert die Leihe von {} an Fulham bis zum Sommer."),
        ("fr", "Lille prolonge le prêt de {} à Fulham jusqu'en juin."),
        ("pt", "O Lille renovou o empréstimo de {} ao Fulham até dezembro."),
    ],
)
def test_a_longer_loan_renews_no_contract(language: str, text: str) -> None:
    assert told(language, text, "deal") == {"move Lille>Fulham loan"}


def test_the_purchase_of_another_player_ends_no_loan() -> None:
    text = "Lille have extended {}'s loan at Fulham. They have signed Joe Marsh."
    assert "move Lille>Fulham loan" in told("en", text, "deal")


@pytest.mark.parametrize(
    ("language", "text", "seller"),
    [
        ("en", "Lille have signed {} from Fulham and loaned him back for the rest of the season.", "Fulham"),
        ("en", "Lille have signed Fulham midfielder {} and loaned him back to Fulham.", "Fulham"),
        ("en", "Lille have signed {} and loaned him back to Fulham.", "Fulham"),
        ("it", "Il Lille ha acquistato {} dal Fulham, dove resterà in prestito fino a giugno.", "Fulham"),
        ("pt", "Lille contrata {} e empresta-o ao Fulham", "?"),
    ],
)
def test_bought_and_lent_are_two_moves(language: str, text: str, seller: str) -> None:
    assert told(language, text, "deal") == {f"move {seller}>Lille None", "move Lille>Fulham loan"}


@pytest.mark.parametrize(
    ("language", "text", "contract", "loan"),
    [
        ("it", "{} rinnova con il Lille fino al 2030 e va in prestito al Fulham.", "2030", None),
        ("pt", "Após renovar com o Lille, {} é emprestado ao Fulham até junho de 2026", None, "2026-06"),
    ],
)
def test_one_date_ends_the_contract_or_the_loan(
    language: str, text: str, contract: str | None, loan: str | None
) -> None:
    assert told(language, text, "until") == {f"stay Lille>? {contract}", f"move Lille>Fulham {loan}"}


def test_an_option_to_recall_is_no_recall() -> None:
    assert told("en", "Lille have the option to recall {} from Fulham.", "stage") <= {"move Fulham>Lille interest"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille send {} to Belgium on loan"),
        ("en", "Lille sell {} to Turkey for £3m"),
        ("it", "Il Lille manda {} in prestito in Belgio"),
        ("it", "Il Lille cede {} in Belgio"),
        ("es", "El Lille vende a {} a Turquía"),
        ("fr", "Lille prête {} en Belgique"),
        ("pt", "Lille vende {} para a Turquia"),
    ],
)
def test_who_is_sold_to_a_country_has_left(language: str, text: str) -> None:
    assert told(language, text, "stage") == {"exit Lille>? done"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille send {} to Belgium for surgery"),
        ("en", "In 2019 Lille sold {} to Turkey."),
        ("it", "Il Lille cede {} in Belgio?"),
        ("es", "El Lille vende a {} a Turquía si llega una oferta"),
    ],
)
def test_not_so_on_a_journey_in_the_past_or_in_doubt(language: str, text: str) -> None:
    assert "exit Lille>? done" not in told(language, text, "stage")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("fr", "Lens : Nice et Lille sur Hollbeck"),
        ("fr", "Mercato - Lens : Nice et Lille sur Hollbeck"),
        ("it", "Lens: Nizza e Lille su Hollbeck"),
        ("de", "Lens: Nizza und Lille jagen Hollbeck"),
    ],
)
def test_the_club_that_heads_a_headline_on_suitors_is_his_own(language: str, text: str) -> None:
    assert told(language, text, "stage") == {"move Lens>Nice interest", "move Lens>Lille interest"}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lens: Battle with Nice for Hollbeck"),
        ("es", "Lens: pugna con el Niza por Hollbeck"),
        ("fr", "Lens : la concurrence de Nice pour Hollbeck"),
        ("it", "Lens: idea Hollbeck, c'è anche il Nizza"),
    ],
)
def test_unless_they_are_its_rivals(language: str, text: str) -> None:
    assert "move ?>Lens interest" in told(language, text, "stage")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("it", "Everton, sfida al Fulham per Tom Harkin"),
        ("es", "Duelo entre Everton y Fulham por Tom Harkin"),
        ("pt", "Everton e Fulham em duelo por Tom Harkin"),
        ("de", "Everton im Duell mit Fulham um Tom Harkin"),
        ("fr", "Sochaux : duel entre Everton et Fulham pour Tom Harkin"),
    ],
)
def test_clubs_that_vie_for_a_player_are_his_suitors(language: str, text: str) -> None:
    assert {claim.to.name for claim in steps(text, language=language) if claim.to} == {"Everton", "Fulham"}


@pytest.mark.parametrize(
    "text", ["Primo derby Roma-Lazio per Luca Ferri", "Torino, sfida al Lecce per Luca Ferri: sarà titolare"]
)
def test_a_match_is_no_race(text: str) -> None:
    assert not steps(text, language="it")


@pytest.mark.parametrize(
    ("text", "suitors"),
    [
        ("Torino, il Napoli su Luca Ferri", {"Napoli"}),
        ("Torino, il Napoli e il Lecce vogliono Luca Ferri", {"Torino", "Napoli", "Lecce"}),
        ("Torino, il Napoli ti soffia Luca Ferri", {"Torino", "Napoli"}),
        ("Torino, Napoli e Lecce su Luca Ferri", {"Torino", "Napoli", "Lecce"}),
    ],
)
def test_a_comma_and_an_article_set_off_his_own_club(text: str, suitors: set[str]) -> None:
    assert {claim.to.name for claim in steps(text, language="it") if claim.to} == suitors
