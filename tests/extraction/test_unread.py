"""Words that mislead where they stand, and the club that somebody talks to about leaving."""

import pytest

from mercato.errors import DataFileError
from mercato.extraction.grammar.items import KEYS, Item, ItemKind
from mercato.extraction.grammar.unread import Unread
from tests.extraction.reading import steps


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Everton want Lille striker {} for a fee approaching £12m.", "move interest"),
        ("en", "Everton are close to £12m signing of {}.", "move advanced"),
        ("it", "Il Torino ci prova per {} per una cifra vicina ai 12 milioni.", "move interest"),
        ("es", "El Betis va a por {} por cerca de 12 millones.", "move interest"),
        ("es", "El Betis está cerca de {} por 12 millones.", "move advanced"),
        ("fr", "Rennes vise {} (Lille) pour 12 M€, selon une source proche du dossier.", "move interest"),
        ("pt", "O Benfica tenta {}, do Lille, por perto de 12 milhões de euros.", "move interest"),
        ("pt", "O Benfica negocia a saída de {} para o Lille.", "move talks"),
        ("en", "Everton want to sign {} in the new year.", "move interest"),
        ("en", "{} is in talks with Fulham about leaving.", "exit talks"),
        ("en", "Fulham want {}, who is in talks about leaving.", "move interest"),
        ("it", "{} tratta con il Bologna per andare via.", "exit talks"),
        ("es", "El Barça hace oficial la marcha de {} por motivos deportivos.", "exit done"),
        ("fr", "{} a trouvé un accord avec Monaco pour partir.", "exit agreed"),
    ],
)
def test_kind_and_stage(language: str, text: str, told: str) -> None:
    claims = steps(text.format("Tobias Hollbeck"), "2025-11-12", language)
    assert [f"{claim.kind} {claim.stage}" for claim in claims] == [told]


@pytest.mark.parametrize(
    ("language", "text", "told"),
    [
        ("en", "Fulham sack Hollbeck: full details", "exit done"),
        ("en", "Could Hollbeck join Fulham? The details", "move interest"),
        ("en", "Soccer-Hollbeck joins Fulham", "move done"),
        ("it", "Hollbeck lascia il Parma: i dettagli", "exit done"),
        ("it", "Hollbeck-Parma, mancano solo i dettagli", "move advanced"),
        ("it", "Hollbeck-Parma, ai dettagli", "move advanced"),
        ("it", "Hollbeck al Parma: la situazione", "move interest"),
        ("es", "El Getafe quiere a Hollbeck: todos los detalles", "move interest"),
        ("de", "Hollbeck wird Bochum den Rücken kehren (Video)", "exit advanced"),
        ("fr", "Hollbeck quitte Lille, les supporters en colère", "exit done"),
        ("pt", "Braga faz proposta por Hollbeck; veja detalhes", "move bid"),
    ],
)
def test_what_a_headline_is_dressed_in_tells_no_step(language: str, text: str, told: str) -> None:
    claims = steps(text, "2025-11-12", language)
    assert [f"{claim.person.name} {claim.kind} {claim.stage}" for claim in claims] == [f"Hollbeck {told}"]


@pytest.mark.parametrize(
    ("text", "is_asked"), [("Will Hollbeck join Fulham and why?", True), ("Hollbeck joins Fulham: why?", False)]
)
def test_a_question_mark_is_the_tails_own_only_where_that_is_set_off(text: str, is_asked: bool) -> None:
    (claim,) = steps(text)
    assert (claim.certainty == "asked") is is_asked


def test_a_name_is_no_tail_though_it_is_a_word_of_one() -> None:
    claims = steps("Gladbach verlängert mit Scally und Netz", language="de")
    assert [claim.person.name for claim in claims] == ["Scally", "Netz"]


NEWS = {
    "en": "Everton are interested in Fulham winger Tobias Hollbeck.",
    "it": "Il Torino segue Tobias Hollbeck, attaccante del Milan.",
    "es": "El Betis sigue a Tobias Hollbeck.",
    "de": "Mainz 05 ist an Tobias Hollbeck interessiert.",
    "fr": "Le LOSC suit Tobias Hollbeck.",
    "pt": "O Santos tem interesse em Tobias Hollbeck.",
}


@pytest.mark.parametrize(
    ("language", "behind", "stage"),
    [
        ("en", "The Independent has approached Everton for comment.", "interest"),
        ("en", "Fulham refused to comment when approached by the BBC.", "interest"),
        ("en", "The source spoke on condition of anonymity because he was not authorised to discuss it.", "interest"),
        ("en", "He will undergo further tests on his knee on Monday.", "interest"),
        ("en", "They have approached Fulham for a price.", "talks"),
        ("it", "Contattato dalla nostra redazione, l'agente non ha voluto commentare.", "interest"),
        ("it", "Il Lecce si è rifiutato di commentare.", "interest"),
        ("it", "Sabato ha firmato una doppietta.", "interest"),
        ("it", "Il giocatore è già stato contattato dal club.", "talks"),
        ("es", "Este periódico se puso en contacto con el club, que no quiso hacer declaraciones.", "interest"),
        ("es", "Está descartado para el partido del sábado.", "interest"),
        ("es", "El club ya se puso en contacto con su agente.", "talks"),
        ("de", "Eine Anfrage unserer Redaktion ließen beide Vereine unbeantwortet.", "interest"),
        ("de", "Der Test am Samstag wurde abgesagt.", "interest"),
        ("de", "Eine Anfrage des Klubs liegt bereits vor.", "talks"),
        ("fr", "Contacté par nos soins, son agent n'a pas répondu.", "interest"),
        ("fr", "Il a signé un doublé samedi.", "interest"),
        ("fr", "Il a été contacté par les dirigeants lillois.", "talks"),
        ("pt", "Procurado pela reportagem, o clube não quis comentar.", "interest"),
        ("pt", "O ge entrou em contato com o empresário, que não respondeu.", "interest"),
        ("pt", "O clube entrou em contato com o empresário.", "talks"),
    ],
)
def test_what_the_press_asks_and_what_happens_in_a_match_is_no_step(language: str, behind: str, stage: str) -> None:
    claims = steps(f"{NEWS[language]} {behind}", "2025-11-12", language)
    assert [f"{claim.kind} {claim.stage}" for claim in claims] == [f"move {stage}"]


@pytest.mark.parametrize(
    ("between", "kind", "is_unread"),
    [
        ("Hull", ItemKind.CLUB, True),
        ("Hull", ItemKind.PERSON, False),
        ("a b c d e", None, False),
        ("a, b", None, False),
    ],
)
def test_a_gap_passes_a_few_words_or_a_club(between: str, kind: ItemKind | None, is_unread: bool) -> None:
    text = f"asked {between} for comment"
    items = [Item(kind, 6, 10, KEYS[kind], value=between)] if kind else []
    spans = Unread(["(asked .. for a? comment)"], "table").spans(text, 0, len(text), items)
    assert list(spans) == [(0, len(text))] * is_unread


@pytest.mark.parametrize(
    ("text", "unread"),
    [("A Very close eye", ["Very close "]), ("a close eyelid", []), ("Villa close eye", []), ("a close", [])],
)
def test_only_whole_words_in_their_phrase_are_unread(text: str, unread: list[str]) -> None:
    spans = Unread(["a (close|very_close) eye"], "table").spans(text, 0, len(text), [])
    assert [text[start:end] for start, end in spans] == unread


@pytest.mark.parametrize("line", ["close to <money>", "(close to) <person>", "(<club> has?)", "<money> (short)"])
def test_a_wrong_line_is_named(line: str) -> None:
    with pytest.raises(DataFileError, match=r"table:2: "):
        Unread(["# a comment", line], "table")


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Everton have signed Tom Harkin. Get Harkin 17 printed on your shirt for free."),
        ("en", "Tom Harkin joins Everton\n\nFor details, contact our commercial team."),
        ("de", "Werder hat Jonas Hollbeck verpflichtet. Das Trikot mit Hollbeck-Flock gibt es kostenlos im Fanshop."),
    ],
)
def test_what_a_club_sells_under_its_news_changes_no_deal(language: str, text: str) -> None:
    assert [(claim.stage, claim.deal) for claim in steps(text, "2025-07-10", language)] == [("done", None)]
