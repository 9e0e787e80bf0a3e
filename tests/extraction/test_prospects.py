"""Words of a deed for what is still to come, only spoken of, or no transfer at all."""

import pytest

from tests.extraction.reading import steps


def told(language: str, text: str) -> list[str]:
    return [f"{claim.kind} {claim.stage}" for claim in steps(text, "2025-07-10", language)]


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("en", "Arsenal to announce signing of Tom Varley on Monday", "move"),
        ("en", "Leeds to sack Tom Varley", "exit"),
        ("it", "Milan, domani l'annuncio ufficiale di Marco Belloni", "move"),
        ("es", "Pablo Cerdán firma mañana con el Betis", "move"),
        ("de", "Schalke-Trainer Jonas Weidner vor Entlassung", "exit"),
        ("fr", "Lucas Perrault signe demain à Rennes", "move"),
        ("pt", "Tiago Valadão assina amanhã pelo Benfica", "move"),
    ],
)
def test_what_is_to_come_is_close_and_not_done(language: str, text: str, kind: str) -> None:
    assert told(language, text) in ([f"{kind} advanced"], [f"{kind} agreed"])


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("it", "Marco Belloni indicato come nuovo allenatore del Genoa", "move"),
        ("es", "La afición del Getafe pide la destitución de Pablo Cerdán", "exit"),
        ("de", "Schalke berät über Entlassung von Trainer Jonas Weidner", "exit"),
        ("fr", "Lucas Perrault pressenti comme nouvel entraîneur de Nantes", "move"),
        ("pt", "Torcida do Santos pede demissão de Tiago Valadão", "exit"),
    ],
)
def test_what_is_tipped_or_demanded_is_talk(language: str, text: str, kind: str) -> None:
    assert told(language, text) == [f"{kind} interest"]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds boss Tom Varley survives the sack"),
        ("it", "Marco Belloni lascia il ritiro del Genoa"),
        ("es", "Pablo Cerdán evita la destitución en el Getafe"),
        ("de", "Jonas Weidner verlässt Trainingslager von Schalke 04"),
        ("fr", "Lucas Perrault a quitté l'entraînement de Metz"),
        ("pt", "Tiago Valadão abandona estágio do Braga"),
    ],
)
def test_who_leaves_the_camp_or_is_spared_has_not_left(language: str, text: str) -> None:
    assert told(language, text) == []


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("en", "Leeds sack Tom Varley with Leeds to announce successor soon", "exit"),
        ("it", "Il Genoa ha esonerato Marco Belloni: domani l'annuncio del successore", "exit"),
        ("en", "Decision by Leeds to sack Tom Varley slammed by fans", "exit"),
        ("en", "Leeds to announce successor to sacked Tom Varley", "exit"),
        ("en", "Tom Varley to be announced on Friday after signing for Leeds", "move"),
        ("en", "Tom Varley leaves Chelsea camp for Everton", "move"),
        ("it", "Marco Belloni verso il Genoa: è ufficiale", "move"),
        ("it", "La cessione di Marco Belloni porta il difensore al Genoa", "move"),
        ("de", "Was Jonas Weidner vor der Entlassung bei Schalke sagte", "exit"),
        ("pt", "Reforço do Benfica Tiago Valadão está a horas de ser apresentado", "move"),
        ("pt", "Torcida do Santos pede saída do presidente após venda de Tiago Valadão ao Benfica", "move"),
        ("es", "Pablo Cerdán se incorpora cedido al Betis tras las vacaciones", "move"),
        ("es", "El Betis ficha a Pablo Cerdán y lo presenta mañana", "move"),
        ("pt", "Torcida protesta e Tiago Valadão pede demissão do Santos", "exit"),
    ],
)
def test_a_deed_beside_such_words_stays_done(language: str, text: str, kind: str) -> None:
    assert told(language, text) == [f"{kind} done"]


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("en", "Tom Varley signs for Leeds until 2027 with the option of a further year.", "move"),
        ("it", "Marco Belloni firma con il Torino fino al 2027 con opzione per un altro anno.", "move"),
        ("es", "Pablo Cerdán firma con el Getafe hasta 2027 con opción de ampliar un año más.", "move"),
        ("de", "Jonas Weidner unterschreibt bei Mainz bis 2027 mit Option auf Verlängerung.", "move"),
        ("fr", "Lucas Perrault rejoint Nantes jusqu'en 2027, avec une année supplémentaire en option.", "move"),
        ("pt", "Tiago Valadão assina pelo Braga até 2027 com mais um ano de opção.", "move"),
        ("pt", "Capitão Tiago Valadão assina com o Braga até 2027, com mais um ano de opção.", "stay"),
        ("en", "Tom Varley signs on at Leeds for another year with option to extend", "stay"),
        ("fr", "Lucas Perrault prolonge à Nantes jusqu'en 2027, avec une année en option.", "stay"),
        ("it", "Belloni allunga con il Torino fino al 2027, con opzione per un altro anno. Ieri la firma.", "stay"),
    ],
)
def test_the_option_of_a_further_year_makes_no_renewal(language: str, text: str, kind: str) -> None:
    assert told(language, text) == [f"{kind} done"]


def test_the_end_of_a_loan_is_no_exit_where_more_follows() -> None:
    assert "exit done" not in told("es", "Pablo Cerdán termina su cesión en el Getafe y se queda en propiedad")


def test_who_needs_an_alternative_was_wanted() -> None:
    assert told("en", "Leeds turn to Tom Varley alternative") == ["move interest"]


@pytest.mark.parametrize(
    ("language", "text", "step"),
    [
        ("en", "Tom Varley leaves Chelsea training camp for medical", "exit agreed"),
        ("en", "Tom Varley leaves Chelsea pre-season tour amid transfer speculation", "exit interest"),
        ("en", "Tom Varley leaves Leeds training role", "exit done"),
        ("de", "Jonas Weidner verlässt Trainingslager: Wechsel steht bevor", "exit advanced"),
        ("en", "Tom Varley commits to Leeds until 2027 with option of a further year", "stay done"),
        ("de", "Jonas Weidner unterschreibt Profivertrag in Mainz mit Option auf Verlängerung", "stay done"),
        ("pt", "Neymar assina com o Santos até dezembro com opção de renovação", "stay done"),
        ("fr", "Nantes active l'option de prolongation de Lucas Perrault", "stay done"),
        ("es", "Piden la dimisión del presidente del Getafe por la venta de Pablo Cerdán al Betis", "move done"),
        ("de", "Schalke-Fans fordern Rücktritt des Vorstands wegen Verkauf von Jonas Weidner an Mainz", "move done"),
        ("fr", "Rennes procède à une signature de prestige avec Lucas Perrault", "move done"),
        ("es", "Pablo Cerdán finaliza su cesión en el Getafe. Se queda en propiedad hasta 2028.", "stay done"),
    ],
)
def test_such_words_leave_what_the_rest_of_a_text_tells(language: str, text: str, step: str) -> None:
    assert told(language, text) == [step]
