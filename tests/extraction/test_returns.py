"""A move is a return from loan where its text says so, and nowhere else."""

import msgspec
import pytest

from mercato.errors import DataFileError
from mercato.extraction import returns
from mercato.interfaces.wording.claims import Field, fields, headline
from mercato.model import Claim, claim_to_schema
from tests.extraction.reading import steps

DAY = "2025-01-15"
RECALL = "Chelsea have recalled Tom Ashby from his loan at Hull."
UNSURE = pytest.mark.xfail(strict=True, reason="over two short sentences the model is not sure enough")
RETURNS = [
    ("en", RECALL),
    ("en", "Tom Ashby has returned to Chelsea after his loan at Hull was cut short."),
    ("en", "Chelsea have recalled Tom Ashby from Hull and loaned him to Stoke."),
    ("en", "Chelsea have recalled Tom Ashby from Hull and signed Ben Orton from Hull."),
    ("en", "Tom Ashby has returned to parent club Chelsea."),
    ("en", "Hull have cut short the loan of Chelsea striker Tom Ashby."),
    ("de", "Tom Ashby kehrt nach seiner Leihe beim FC Augsburg zum FC Chelsea zurück."),
    ("es", "Tom Ashby regresa al Chelsea tras su cesión en el Getafe."),
    ("fr", "Chelsea a rappelé Tom Ashby de son prêt à Lorient."),
    ("it", "Il Chelsea ha richiamato Tom Ashby dal prestito al Lecce."),
    ("nl", "Chelsea haalt Tom Ashby vervroegd terug van Vitesse."),
    ("pt", "Tom Ashby regressa ao Chelsea após empréstimo ao Braga."),
    ("en", "Tom Ashby is back at Chelsea. His loan with Hull ended on Monday."),
    pytest.param(
        "de", "Tom Ashby kehrt vom FC Augsburg zum FC Chelsea zurück. Die Leihe wurde vorzeitig beendet.", marks=UNSURE
    ),
    pytest.param("es", "El Chelsea repesca a Tom Ashby. El central estaba cedido en el Getafe.", marks=UNSURE),
    pytest.param("fr", "Chelsea rapatrie Tom Ashby. Le défenseur était prêté à Lorient.", marks=UNSURE),
    ("it", "Il Chelsea ha richiamato Tom Ashby dal Lecce. Il prestito è stato interrotto lunedì."),
    ("it", "Il Lecce annuncia la risoluzione del prestito di Tom Ashby. Il difensore torna al Chelsea."),
    pytest.param("pt", "Tom Ashby regressa ao Chelsea. O defesa estava emprestado ao Braga.", marks=UNSURE),
]
OTHER_MOVES = [
    ("en", "Hull have agreed a loan with Chelsea for Tom Ashby. His parent club can recall him in March."),
    ("en", "Tom Ashby is back at Hull from Chelsea until May. The loan has a recall clause."),
    ("en", "Stoke have signed Tom Ashby from Hull. He was recalled from his loan at Hull on Monday."),
    ("en", "Tom Ashby has returned to Stoke from Hull. His loan at Hull was cut short by Chelsea."),
    ("en", "Tom Ashby goes back to Hull after a deal with Chelsea on loan until June."),
    ("en", "Tom Ashby has returned to Chelsea from Hull."),
    ("en", "Tom Ashby returns to Hull on loan from Chelsea."),
    ("en", "Back from a loan at Hull, Tom Ashby has joined Stoke."),
    ("en", "Back from his loan at Hull, Tom Ashby is set to return to Stoke."),
    ("en", "Chelsea striker Tom Ashby is for sale. He could return to Stoke after his loan at Hull."),
    ("en", "Tom Ashby is open to a return to Stoke following his loan spell at Hull."),
    ("it", "Il Como richiama il Lecce per Marco Rossini: si riparte dal prestito."),
    ("en", "Tom Ashby has returned to Hull from Chelsea after his successful loan spell."),
    ("en", "Chelsea striker Tom Ashby could return to Hull after his loan spell."),
    ("en", "Tom Ashby wants to return to Hull after his loan ended in May."),
    ("en", "Tom Ashby has returned to Hull on a permanent deal after his loan ended."),
    ("en", "Tom Ashby has returned to Hull on a three-year contract after his loan ended."),
    ("en", "Tom Ashby has returned to former club Stoke after his loan at Hull ended."),
    ("en", "Chelsea striker Tom Ashby has returned to Stoke after his loan at Hull ended."),
    ("en", "Tom Ashby has returned to Stoke after Ben Orton's loan ended."),
    ("en", "Chelsea have recalled Tom Ashby from Hull by triggering a buy-back clause."),
    ("en", "Chelsea have loaned Tom Ashby to Hull and can recall him from his loan in March."),
    ("de", "Tom Ashby kehrt nach seiner Leihe fest zum FC Augsburg zurück."),
    ("es", "Tom Ashby vuelve al Getafe cedido por el Chelsea tras su cesión en el Elche."),
    ("es", "Tom Ashby, del Chelsea, vuelve al Getafe tras su cesión de la temporada pasada."),
    ("fr", "Après son prêt à Lorient, Tom Ashby retourne à Brest en prêt."),
    ("it", "Dopo il prestito al Lecce, Tom Ashby torna al Pisa in prestito."),
    ("it", "Dopo il prestito della scorsa stagione, Tom Ashby torna al Lecce dal Chelsea."),
    ("nl", "Tom Ashby keert na zijn huurperiode definitief terug naar Vitesse."),
    ("pt", "Após empréstimo ao Braga, Tom Ashby regressa ao Boavista por empréstimo."),
]


@pytest.mark.parametrize(("language", "text"), RETURNS)
def test_the_move_to_the_lender_alone_is_a_return_and_no_loan(language: str, text: str) -> None:
    marked = [claim for claim in steps(text, DAY, language) if claim.loan_return]
    assert [(one.person.name, one.to and one.to.name, one.deal) for one in marked] == [("Tom Ashby", "Chelsea", None)]


@pytest.mark.parametrize(("language", "text"), OTHER_MOVES)
def test_other_moves_are_no_returns(language: str, text: str) -> None:
    assert {claim.loan_return for claim in steps(text, DAY, language) if claim.to} == {False}


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille have ended the loan of Tom Ashby, who returns to Chelsea."),
        ("en", "Chelsea have terminated Tom Ashby's loan at Lille."),
        ("fr", "Lille a mis fin au prêt de Tom Ashby, qui retourne à Chelsea."),
        ("fr", "Lille casse le prêt de Tom Ashby, de retour à Chelsea"),
        ("fr", "Chelsea met fin au prêt de Tom Ashby à Lille."),
        ("it", "Il Lille interrompe il prestito di Tom Ashby, che torna al Chelsea."),
        ("es", "El Lille pone fin a la cesión de Tom Ashby y el jugador regresa al Chelsea."),
        ("de", "Lille löst den Leihvertrag mit Tom Ashby auf. Der Stürmer kehrt zum FC Chelsea zurück."),
        ("nl", "Lille beëindigt de huur van Tom Ashby, die terugkeert naar Chelsea."),
        ("pt", "O Lille encerra o empréstimo de Tom Ashby, que regressa ao Chelsea."),
        ("pt", "O empréstimo de Tom Ashby ao Lille foi interrompido e o médio volta ao Chelsea."),
    ],
)
def test_a_loan_that_is_ended_is_a_return_and_nothing_else(language: str, text: str) -> None:
    (claim,) = steps(text, DAY, language)
    assert "Lille → Chelsea" in headline(claim)
    assert (claim.stage, claim.loan_return) == ("done", True)
    words = {field.name: " ".join(field.words) for field in fields(claim)}
    assert ("Lille" in words["from"], "Chelsea" in words["to"]) == (True, True)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("fr", "Lille met fin au prêt de Tom Ashby."),
        ("it", "Lille, risolto il prestito di Tom Ashby"),
        ("es", "El Lille rescinde la cesión de Tom Ashby"),
    ],
)
def test_the_only_club_that_ends_a_loan_signs_nobody(language: str, text: str) -> None:
    assert not [claim for claim in steps(text, DAY, language) if claim.to]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Lille terminate Tom Ashby loan as striker leaves Chelsea"),
        ("en", "Lille have signed Tom Ashby on loan from Chelsea. Chelsea can cut short his loan at Lille in January."),
        ("en", "Lille want to sign Tom Ashby from Chelsea. The winger ends his loan at Lille next month."),
        ("en", "Tom Ashby joins Lille from Chelsea after Lille terminate loan deal"),
        ("es", "El Lille corta la cesión de Tom Ashby, que deja el Chelsea"),
        ("it", "Il Lille ha chiuso in anticipo il prestito di Tom Ashby dal Chelsea: oggi la firma."),
        ("pt", "Lille quer Tom Ashby, que termina empréstimo no fim da época"),
    ],
)
def test_words_for_ending_a_loan_leave_other_moves_alone(language: str, text: str) -> None:
    assert [claim.to.name for claim in steps(text, DAY, language) if claim.to] == ["Lille"]


@pytest.mark.parametrize("clubs", [("Chelsea", "Crystal Palace"), ("Crystal Palace", "Chelsea")])
def test_the_register_tells_which_club_had_borrowed_him(clubs: tuple[str, str]) -> None:
    (claim,) = steps("{} have cut short the loan of {} defender Trevoh Chalobah.".format(*clubs), DAY)
    assert "Crystal Palace → Chelsea" in headline(claim)
    assert {field.name: field.words for field in fields(claim)}["to"] == ("Chelsea",)


def test_it_also_turns_a_return_that_the_model_has_found(monkeypatch: pytest.MonkeyPatch) -> None:
    # The shipped model misses this one, so it is told to be sure of any cue.
    monkeypatch.setattr("mercato.extraction.circumstances._SURE", {"return": -99, "summer": 99})
    text = "Crystal Palace confirm that Trevoh Chalobah has been recalled. He had joined on loan from Chelsea."
    (claim,) = steps(text, DAY)
    assert "Crystal Palace → Chelsea" in headline(claim)


def test_a_return_is_shown_with_its_words_and_stands_beside_the_schema() -> None:
    (claim,) = steps(RECALL, DAY)
    assert "return from loan" in headline(claim)
    assert Field("deal", "return from loan", ("Chelsea have recalled Tom Ashby from his loan",)) in fields(claim)
    row = claim_to_schema(claim)
    assert (row["deal"], row["more"]["loan_return"], "loan_return" in row) == (None, True, False)


def test_a_claim_that_was_stored_without_the_field_is_no_return() -> None:
    stored = '{"id": "c", "document_id": "d", "kind": "move", "person": {"name": "Tom Ashby"}}'
    assert not msgspec.json.decode(stored, type=Claim).loan_return


def test_a_wrong_key_of_the_table_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(returns, "load_table", lambda *_, optional: {"home": ["home"]})
    with pytest.raises(DataFileError, match=r"en/returns\.yaml, entry 'home'.*known keys: return"):
        returns.load_returns.__wrapped__("en")
