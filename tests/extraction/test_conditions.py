"""What a move hangs on, also where no "if" tells it; and the "ifs" on which nothing hangs."""

import pytest

from mercato.model import Claim, ClaimKind, EvidenceRole, Stage
from tests.extraction.reading import document, read, reader, steps

STILL_MISLED = pytest.mark.xfail(reason="in a text this short nearly any 'if' is taken for a condition", strict=True)


def only_claim(text: str, language: str = "en") -> Claim:
    (claim,) = read(text, "2025-07-15", language)
    assert claim.kind is ClaimKind.MOVE
    return claim


@pytest.mark.parametrize(
    ("language", "text", "leaver"),
    [
        ("en", "Arsenal want Alex Scott, but they must first sell Christian Norgaard.", "Norgaard"),
        ("en", "Arsenal want Alex Scott. A deal will only happen if Christian Norgaard leaves.", "Norgaard"),
        ("it", "L'Inter vuole Frattesi del Sassuolo, ma prima deve cedere Brozovic.", "Brozovic"),
        ("it", "Il Napoli vuole Sportiello, che potrà arrivare solo dopo la cessione di Sepe.", "Sepe"),
        ("es", "El Athletic quiere a Aitor Fernández, pero antes tiene que vender a Iago Herrerín.", "Herrerín"),
        ("de", "Bayern will Said El Mala verpflichten. Voraussetzung ist ein Verkauf von Serge Gnabry.", "Gnabry"),
        ("fr", "L'OM veut recruter Amine Gouiri, mais doit d'abord vendre Elye Wahi.", "Wahi"),
        ("pt", "O Wolverhampton quer Palhinha, mas precisa primeiro de vender Rúben Neves.", "Neves"),
    ],
)
def test_a_sale_that_must_come_first_is_a_condition_and_no_claim(language: str, text: str, leaver: str) -> None:
    condition = only_claim(text, language).condition
    assert condition is not None
    assert condition.kind is ClaimKind.EXIT
    assert condition.person is not None
    assert condition.person.name.endswith(leaver)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Blackburn would like Liverpool's Ben Davies, once of Preston North End."),
        ("en", "West Ham have had a bid for Celtic's Moussa Dembele rejected, if reports are right."),
        ("pt", "O PSG queria Hojlund, mas já se pôs de fora."),
    ],
)
def test_a_word_that_only_looks_like_an_if(language: str, text: str) -> None:
    assert only_claim(text, language).condition is None


def test_a_move_that_is_only_a_condition_is_no_claim() -> None:
    (claim,) = read("Were Chelsea to sign Declan Rice, West Ham would move for Leeds midfielder Kalvin Phillips.")
    assert claim.condition is not None
    assert (claim.person.name, claim.condition.text) == ("Kalvin Phillips", "Were Chelsea to sign Declan Rice")


@pytest.mark.parametrize("cited", ["according to Corriere dello Sport", "reports Sky Sports"])
def test_the_source_behind_a_condition_is_no_part_of_it(cited: str) -> None:
    (claim,) = steps(f"Milan will move for Mattia Perin if Mike Maignan leaves, {cited}.")
    assert claim.condition is not None
    assert claim.condition.text == "if Mike Maignan leaves"


def hanging(text: str, language: str = "en") -> dict[str, str | None]:
    """For the surname of each person who may move, that of the one on whom this hangs."""
    claims = (claim for claim in steps(text, "2025-07-15", language) if claim.stage)
    return {
        claim.person.name.split()[-1]: c.person.name.split()[-1] if (c := claim.condition) and c.person else None
        for claim in claims
    }


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds must sell Tom Harkin if they are to sign Porto defender Rui Valente."),
        ("en", "If they are to sign Porto defender Rui Valente, Leeds must first sell Tom Harkin."),
        ("en", "Tom Harkin's exit could open the door for Chelsea to move for Porto defender Rui Valente."),
        ("it", "Il Torino deve cedere Tom Harkin se vuole prendere Rui Valente dal Porto."),
        ("it", "La cessione di Tom Harkin aprirebbe le porte all'arrivo di Rui Valente al Torino."),
        ("es", "El Betis tendrá que vender a Tom Harkin si quiere fichar a Rui Valente."),
        ("de", "Der VfB Stuttgart muss Tom Harkin verkaufen, wenn er Rui Valente vom FC Porto verpflichten will."),
        ("fr", "Lille devra vendre Tom Harkin s'il veut recruter le défenseur de Porto Rui Valente."),
        ("pt", "O Braga terá de vender Tom Harkin se quiser contratar Rui Valente, do Lille."),
    ],
)
def test_an_aim_hangs_on_its_means_and_not_the_other_way_round(language: str, text: str) -> None:
    found = hanging(text, language)
    assert found["Valente"] == "Harkin"
    assert found.get("Harkin") is None


def test_a_move_does_not_rest_on_the_words_for_anothers_sale() -> None:
    claim = only_claim("If they are to sign Porto defender Rui Valente, Leeds must first sell Tom Harkin.")
    assert [e.span.text for e in claim.evidence if e.role is EvidenceRole.TRIGGER] == ["are to sign"]


def test_who_wants_to_go_himself_is_a_true_condition() -> None:
    assert hanging("Leeds will move for Rui Valente if Tom Harkin wants to leave.") == {"Valente": "Harkin"}


def test_another_suitor_does_not_wait_for_the_means() -> None:
    text = "Leeds must sell Tom Harkin if they are to sign Porto's Rui Valente, who is also wanted by Fulham."
    waits = {claim.to.name: bool(claim.condition) for claim in steps(text) if claim.to}
    assert waits == {"Leeds United": True, "Fulham": False}


@pytest.mark.parametrize("aside", [", 24 - a target for Fulham -", ", a target for Fulham,"])
def test_what_a_condition_tells_in_passing_is_a_claim(aside: str) -> None:
    text = f"Leeds will turn to Joe Marsh if Tom Harkin{aside} decides to leave Elland Road."
    assert hanging(text) == {"Marsh": "Harkin", "Harkin": None}


def test_a_condition_behind_a_conjunction_ends_where_its_consequence_begins() -> None:
    text = "Leeds have made contact and if Harkin does sign it could end their pursuit of Porto defender Rui Valente."
    (claim,) = (claim for claim in steps(text) if claim.person.name == "Rui Valente")
    assert claim.condition is not None
    assert claim.condition.text == "if Harkin does sign"


def test_what_is_added_behind_a_condition_is_a_claim() -> None:
    text = "Aston Villa will turn to Joao Felix if they miss out on Raphinha, who remains their first choice."
    assert hanging(text) == {"Felix": "Raphinha", "Raphinha": None}


@pytest.mark.parametrize(
    "text",
    [
        "Newcastle may turn to Chelsea's Tom Harkin if they fail to sign his compatriot Joe Marsh from Arsenal.",
        "Newcastle want Tom Harkin when he leaves Chelsea if they cannot win the race to sign Arsenal's Joe Marsh.",
        "If talks to sign Arsenal's Joe Marsh break down, Newcastle could turn to Chelsea's Tom Harkin.",
    ],
)
def test_a_plan_b_hangs_on_the_same_club_missing_its_first_choice(text: str) -> None:
    said = only_claim(text).condition
    assert said is not None
    assert (said.kind, said.negated) == (ClaimKind.MOVE, True)
    assert (said.person and said.person.name, said.to and said.to.name) == ("Joe Marsh", "Newcastle United")


def test_who_is_to_be_replaced_leaves() -> None:
    said = only_claim("Tottenham want Julian Nagelsmann should they decide to replace Thomas Frank.").condition
    assert said is not None
    assert (said.kind, said.person and said.person.name) == (ClaimKind.EXIT, "Thomas Frank")


@pytest.mark.parametrize(
    "words",
    [
        "if he wants to join them",
        "if the left-back lowers his demands",
        "if they secure Champions League qualification",
    ],
)
def test_a_condition_that_is_nobodys_move_keeps_all_its_words_and_has_no_event(words: str) -> None:
    said = only_claim(f"Burnley will bid for Lyon defender Tom Harkin {words}.").condition
    assert said is not None
    assert (said.text, said.kind) == (words, None)


@pytest.mark.parametrize(
    ("language", "text", "kind"),
    [
        ("de", "Der VfB Stuttgart will Rui Valente holen, wenn Jan Keller geht.", ClaimKind.EXIT),
        ("de", "Der VfB Stuttgart will Rui Valente holen, wenn Jan Keller zum FC Porto geht.", ClaimKind.MOVE),
        ("fr", "Lille veut recruter Rui Valente si Jan Keller s'en allait.", ClaimKind.EXIT),
        ("pt", "O Braga quer contratar Rui Valente se Jan Keller for embora.", ClaimKind.EXIT),
    ],
)
def test_who_goes_and_is_given_no_destination_leaves(language: str, text: str, kind: ClaimKind) -> None:
    said = only_claim(text, language).condition
    assert said is not None
    assert (said.kind, said.person and said.person.name) == (kind, "Jan Keller")


def test_a_guess_at_who_sells_gives_way_to_the_register() -> None:
    text = "Arsenal want Inter striker Ugo Ferri, with Tottenham also in the running should they sell Harry Kane."
    (said,) = {claim.condition for claim in steps(text, "2021-07-31") if claim.condition}
    assert said.kind is ClaimKind.EXIT
    assert said.from_ is None or said.from_.name == "Tottenham Hotspur"


def test_the_club_that_a_condition_names_holds_against_the_register() -> None:
    said = only_claim("Everton will move for Ugo Ferri if Leeds striker Harry Kane leaves.").condition
    assert said is not None
    assert (said.from_ and said.from_.name) == "Leeds United"


@pytest.mark.parametrize(
    ("language", "words", "rest"),
    [
        ("it", "Se parte Jan Keller", " il Torino punterà su Rui Valente del Porto."),
        ("it", "Se parte Jan Keller", " arriva Rui Valente al Torino."),
        ("es", "Si se marcha Jan Keller", " el Betis irá a por Rui Valente."),
        ("fr", "Si Jan Keller part", " le PSG foncera sur Rui Valente."),
        ("pt", "Se Jan Keller sair", " o Braga avança para Rui Valente, do Lille."),
        ("de", "Geht Jan Keller", ", kommt Rui Valente zum VfB Stuttgart."),
        ("de", "Verlässt Jan Keller den Klub", ", dann will der VfB Stuttgart Rui Valente holen."),
        ("de", "Sollte Jan Keller gehen", ", will der VfB Stuttgart Rui Valente holen."),
        ("nl", "Vertrekt Jan Keller", ", dan wil Feyenoord de Portugees Rui Valente halen."),
        ("it", "Partendo Jan Keller", ", il Torino prenderebbe Rui Valente dal Porto."),
        ("pt", "Saindo Jan Keller", ", o Braga tenta a contratação de Rui Valente."),
    ],
)
def test_a_condition_needs_neither_a_comma_nor_an_if(language: str, words: str, rest: str) -> None:
    claim = only_claim(words + rest, language)
    assert (claim.person.name, claim.stage) == ("Rui Valente", Stage.INTEREST)
    assert claim.condition is not None
    assert (claim.condition.text, claim.condition.kind) == (words, ClaimKind.EXIT)


def test_a_club_inside_a_condition_does_not_end_it() -> None:
    said = only_claim("If Burnley let Leeds sign Tom Harkin, Burnley will move for Stoke's Joe Marsh.").condition
    assert (said and said.text) == "If Burnley let Leeds sign Tom Harkin"


@pytest.mark.parametrize(
    "text",
    [
        "Sein Berater verhandelt über einen Wechsel von Rui Valente zum VfB Stuttgart, sagt aber nichts dazu.",
        "Verhandelt wird über einen Wechsel von Rui Valente zum VfB Stuttgart, sagte der Sportchef.",
        "Wechselt Rui Valente zum VfB Stuttgart, fragen sich die Fans?",
    ],
)
def test_not_every_verb_at_the_head_of_a_sentence_opens_a_condition(text: str) -> None:
    _, trace = reader().proposed(document(text, language="de"))
    assert trace is not None
    assert not trace.conditions.clauses


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds could sell Tom Harkin this month. In that case they would move for Porto defender Rui Valente."),
        ("it", "Il Torino potrebbe cedere Tom Harkin. In quel caso i granata punterebbero su Rui Valente del Porto."),
        ("es", "Tom Harkin podría dejar el Betis. En ese caso, el club iría a por Rui Valente, del Oporto."),
        ("de", "Tom Harkin könnte den VfB Stuttgart verlassen. In diesem Fall will der VfB Rui Valente verpflichten."),
        ("fr", "Tom Harkin pourrait quitter Lille. Dans ce cas, le LOSC se tournerait vers Rui Valente."),
        ("pt", "Tom Harkin pode deixar o Braga. Nesse caso, o Braga avança para Rui Valente, do Lille."),
    ],
)
def test_in_that_case_hangs_on_the_step_before_which_is_news_of_its_own(language: str, text: str) -> None:
    assert hanging(text, language) == {"Harkin": None, "Valente": "Harkin"}


def test_otherwise_hangs_on_the_step_before_failing() -> None:
    first, second = steps("Leeds have bid for Burnley's Tom Harkin. Failing that, they will turn to Stoke's Joe Marsh.")
    assert first.condition is None
    said = second.condition
    assert said is not None
    assert (said.kind, said.person and said.person.name, said.negated) == (ClaimKind.MOVE, "Tom Harkin", True)


def test_a_condition_ends_at_the_dash_before_other_news() -> None:
    text = "Leeds will move for Celtic's Tom Harkin if Jan Keller leaves - with Chelsea having shown interest."
    (condition,) = (claim.condition for claim in steps(text) if claim.condition)
    assert condition.text == "if Jan Keller leaves"


def hangs_on(text: str, language: str, surname: str) -> tuple[str, str, str, bool] | None:
    """The event in the condition of somebody's move: kind, surname, destination, and whether it must fail."""
    moves = (c for c in steps(text, "2025-07-15", language) if c.person.name.endswith(surname) and c.condition)
    condition = next(moves).condition
    assert condition is not None
    if condition.kind is None or condition.person is None:
        return None
    to = condition.to.name if condition.to else ""
    return condition.kind.value, condition.person.name.split()[-1], to, condition.negated


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Napoli are in talks for Tom Harkin. If the deal collapses, they will turn to Rui Valente."),
        ("it", "Il Napoli tratta Tom Harkin. Qualora il negoziato fallisse, gli azzurri virerebbero su Rui Valente."),
        ("es", "El Nápoles negocia por Tom Harkin. Si la operación fracasa, irá a por Rui Valente."),
        ("de", "Neapel verhandelt mit Tom Harkin. Platzt der Deal, will Neapel Rui Valente holen."),
        ("fr", "Naples négocie pour Tom Harkin. En cas d'échec, le club visera Rui Valente."),
        ("fr", "Naples visera Rui Valente s'il rate Tom Harkin."),
        ("pt", "O Nápoles negocia Tom Harkin. Se o negócio abortar, o clube avança para Rui Valente."),
    ],
)
def test_a_plan_b_hangs_on_the_deal_that_was_told_before(language: str, text: str) -> None:
    assert hangs_on(text, language, "Valente") == ("move", "Harkin", "Napoli", True)


def test_a_deal_that_falls_through_is_none_of_another_club() -> None:
    text = "Celtic are in talks for Tom Harkin. Napoli will move for Rui Valente if their other deals fall through."
    assert hangs_on(text, "en", "Valente") is None


def test_a_condition_is_held_against_the_claims_near_it_only(monkeypatch: pytest.MonkeyPatch) -> None:
    """Else a long text would cost its square."""
    monkeypatch.setattr("mercato.extraction.conditions.binding._NEAR", 1)
    deal, plan_b = "Napoli are in talks for Tom Harkin.", "If that falls through, Napoli will move for Rui Valente."
    assert hangs_on(f"{deal} {plan_b}", "en", "Valente") is not None
    assert hangs_on(f"{deal} Celtic want Jan Keller. {plan_b}", "en", "Valente") != hangs_on(
        f"{deal} {plan_b}", "en", "Valente"
    )


def test_a_sale_may_hang_on_a_signing_that_goes_through() -> None:
    text = "Napoli are in talks for Tom Harkin. If it goes through, Napoli will sell Rui Valente."
    assert hangs_on(text, "en", "Valente") == ("move", "Harkin", "Napoli", False)


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Argentina striker Tom Harkin may leave Napoli. They will move for Rui Valente if the Argentine goes."),
        ("fr", "Naples visera Rui Valente s'il perdait Tom Harkin."),
        ("es", "El Nápoles sigue a Rui Valente por si se le va Tom Harkin."),
    ],
)
def test_plain_words_for_losing_somebody_tell_his_exit(language: str, text: str) -> None:
    assert hangs_on(text, language, "Valente") == ("exit", "Harkin", "", False)


def test_the_right_offer_is_nobodys_move() -> None:
    text = "Rennes cherche à vendre Tom Harkin. Rui Valente pourrait aussi partir si le chèque est beau."
    assert hangs_on(text, "fr", "Valente") is None


@pytest.mark.parametrize(
    ("language", "text", "words"),
    [
        ("de", "Vorausgesetzt, Tom Harkin geht, holt Dortmund Rui Valente.", "Vorausgesetzt, Tom Harkin geht"),
        ("de", "Für den Fall, dass Tom Harkin geht, will Mainz Rui Valente.", "Für den Fall, dass Tom Harkin geht"),
        ("en", "Sunderland have signed Rui Valente, subject to a work permit.", "subject to a work permit"),
        ("en", "Juventus want Rui Valente. A deal is possible only if he joins on loan.", "only if he joins on loan"),
        ("es", "Si desciende, el Getafe venderá a Rui Valente.", "Si desciende"),
        ("it", "La Roma vuole Rui Valente, ma prima deve vendere Tom Harkin, se possibile in Premier.",
         "ma prima deve vendere Tom Harkin"),
        ("en", "Leeds want Rui Valente if they sell Tom Harkin to Napoli, Joe Marsh to Bayern and Sam Ash to Hull.",
         "if they sell Tom Harkin to Napoli, Joe Marsh to Bayern and Sam Ash to Hull"),
        ("pt", "O Braga contrata Rui Valente se chegar, até agosto, uma proposta por Tom Harkin.",
         "se chegar, até agosto, uma proposta por Tom Harkin"),
    ],
)  # fmt: skip
def test_a_condition_is_quoted_whole(language: str, text: str, words: str) -> None:
    (claim,) = (claim for claim in read(text, "2025-07-15", language) if claim.person.name == "Rui Valente")
    assert claim.condition is not None
    assert claim.condition.text == words


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Arsenal are close to signing Rui Valente. If he signs, he will earn £200,000 a week."),
        ("en", "Chelsea are in talks to sign Rui Valente. The coach has already given his approval."),
        ("it", "Dopo la cessione di Tom Harkin, il Milan ha preso Rui Valente dal Torino."),
        ("es", "Tras una nueva derrota, el Sevilla quiere fichar a Rui Valente."),
        ("de", "Rui Valente wechselt zum FC Bayern. Bei einem Abschied vor 2029 wäre eine Ablöse fällig."),
        ("fr", "Liverpool prépare une grosse offre pour Rui Valente."),
        ("pt", "Com o aval do treinador, o Palmeiras negocia com Rui Valente."),
    ],
)
def test_nothing_hangs_on_its_own_step_or_on_what_has_happened(language: str, text: str) -> None:
    claims = read(text, "2025-07-15", language)
    assert [claim.condition for claim in claims if claim.person.name == "Rui Valente"] == [None]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Fulham want Celtic striker Rui Valente. They will go top if they beat Leeds on Saturday."),
        pytest.param(
            "it", "Il Torino vuole Rui Valente del Celtic. Se piove la partita sarà rinviata.", marks=STILL_MISLED
        ),
        ("es", "El Betis quiere a Rui Valente, del Celtic. Se perderá el derbi si ve otra amarilla."),
        ("de", "Mainz will Rui Valente von Celtic verpflichten. Wenn es regnet, fällt das Spiel aus."),
        ("fr", "Lille veut recruter Rui Valente, du Celtic. Il manquera le derby s'il est averti."),
        ("pt", "O Braga quer Rui Valente, do Celtic. Se chover, o jogo será adiado."),
    ],
)
def test_no_move_hangs_on_an_if_about_a_match(language: str, text: str) -> None:
    assert only_claim(text, language).condition is None
