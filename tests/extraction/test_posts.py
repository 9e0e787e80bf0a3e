"""A step of somebody who is no player has the post that its text tells, and no other."""

import pytest

from mercato.errors import DataFileError
from mercato.extraction import posts
from mercato.interfaces.wording.claims import Field, fields, headline
from mercato.model import Claim, Role, claim_to_schema
from tests.extraction.reading import steps

CARETAKER = "Leeds have appointed Tom Ashby as caretaker manager."
TOLD = [
    ("en", CARETAKER, "caretaker"),
    ("pt", "O Santos demitiu Tom Ashby, que trabalhava como diretor de futebol.", "director"),
    ("de", "Tom Ashby verlässt Mainz. Er war seit 2022 als Co-Trainer tätig.", "assistant"),
    ("nl", "Tom Ashby vertrekt bij Ajax. Hij werkte sinds 2021 als assistent-trainer.", "assistant"),
    ("fr", "Tom Ashby quitte Nantes. Il officiait depuis 2021 comme entraîneur adjoint.", "assistant"),
    ("fr", "Tom Ashby a signé à Nantes, où il a commencé lundi comme entraîneur adjoint.", "assistant"),
    ("es", "Tom Ashby firma por el Betis y ya empezó a trabajar como segundo entrenador.", "assistant"),
    ("en", "Leeds have appointed Tom Ashby as head coach on an interim basis.", "caretaker"),
    ("en", "Leeds have appointed Tom Ashby as interim boss until a permanent manager is found.", "caretaker"),
    ("en", "Leeds have sacked manager Ben Orton and appointed Tom Ashby as caretaker.", "caretaker"),
    ("en", "Leeds have appointed caretaker Tom Ashby as their permanent manager.", "coach"),
    ("en", "Leeds have appointed Ben Orton as manager, with Tom Ashby joining Leeds as his assistant.", "assistant"),
    ("en", "Leeds have hired goalkeeping coach Tom Ashby from Hull.", "assistant"),
    ("en", "Leeds have sacked assistant manager Tom Ashby.", "assistant"),
    ("en", "Leeds have appointed Tom Ashby as under-21 head coach.", "youth coach"),
    ("en", "Leeds have appointed Tom Ashby as head coach of their women's team.", "women's coach"),
    ("en", "Leeds want Hull sporting director Tom Ashby.", "director"),
    ("en", "Leeds sack Tom Ashby\n\nThe sporting director had been in the job for a year.", "director"),
    ("en", "Sporting director Tom Ashby has signed a new contract to stay at Leeds permanently.", "director"),
    ("it", "Ufficiale: Tom Ashby è il nuovo direttore sportivo del Torino.", "director"),
    ("it", "Il Torino ha affidato la panchina ad interim a Tom Ashby, che è il nuovo allenatore.", "caretaker"),
    ("es", "El Getafe ficha a Tom Ashby como segundo entrenador.", "assistant"),
    ("es", "El Getafe nombra a Tom Ashby entrenador de forma interina.", "caretaker"),
    ("de", "Werder Bremen hat Tom Ashby als Co-Trainer verpflichtet.", "assistant"),
    ("de", "Werder Bremen hat Tom Ashby als U23-Trainer verpflichtet.", "youth coach"),
    ("de", "Mainz holt Trainer Tom Ashby als rechte Hand von Bo Henriksen.", "assistant"),
    ("de", "Interimstrainer Tom Ashby bleibt dauerhaft bei Werder Bremen und verlängert bis 2028.", "coach"),
    ("fr", "Le FC Nantes a nommé Tom Ashby entraîneur par intérim.", "caretaker"),
    ("pt", "O Braga contratou Tom Ashby como treinador adjunto.", "assistant"),
    ("nl", "Ajax heeft Tom Ashby aangesteld als technisch directeur.", "director"),
    ("nl", "PSV stelt Tom Ashby aan als trainer van de Onder 19.", "youth coach"),
    ("nl", "Genk benoemt Tom Ashby tot vrouwentrainer.", "women's coach"),
]
UNTOLD = [
    ("en", "Leeds have appointed Tom Ashby as their new manager."),
    ("en", "Leeds want Hull assistant Tom Ashby as their next manager."),
    ("en", "Leeds have appointed Tom Ashby, who worked as assistant at Hull, as head coach."),
    ("en", "Leeds have sacked former caretaker Tom Ashby as manager."),
    ("en", "Leeds have sacked manager Tom Ashby and appointed Ben Orton as caretaker."),
    ("en", "Leeds have appointed Tom Ashby as manager, sporting director Ben Orton has confirmed."),
    ("en", "The Leeds sporting director has held talks with coach Tom Ashby."),
    ("en", "The new sporting director of Leeds wants coach Tom Ashby."),
    ("es", "El Getafe ficha a Tom Ashby como director técnico."),
    ("en", "Leeds step in and appoint Tom Ashby as manager"),
    ("de", "Werder Bremen hat Trainer Tom Ashby vorübergehend freigestellt."),
    ("pt", "O treinador Tom Ashby é, por enquanto, o favorito para treinar o Braga."),
    ("en", "Leeds have appointed coach Tom Ashby. Ashby began his career as an assistant."),
    ("it", "Il Torino ha affidato la guida della squadra a Tom Ashby. Ashby ha fatto da vice a Pirlo."),
    ("es", "El Betis ha contratado al técnico Tom Ashby. Ashby empezó como ayudante de Emery."),
    ("de", "Mainz hat Trainer Tom Ashby verpflichtet. Ashby arbeitete als Co-Trainer in Bochum."),
    ("fr", "Nantes a engagé le technicien Tom Ashby. Ashby a débuté comme entraîneur adjoint."),
    ("pt", "O Braga contratou o técnico Tom Ashby. Ashby trabalhou como adjunto no Porto."),
    ("nl", "Ajax heeft trainer Tom Ashby aangesteld. Ashby begon als jeugdtrainer."),
]


def his(text: str, language: str = "en") -> Claim:
    (claim,) = (claim for claim in steps(text, language=language) if claim.person.name == "Tom Ashby")
    return claim


@pytest.mark.parametrize(("language", "text", "post"), TOLD)
def test_a_post_is_read(language: str, text: str, post: str) -> None:
    assert his(text, language).post == post


@pytest.mark.parametrize(("language", "text"), UNTOLD)
def test_a_head_coach_gets_no_post_from_his_past_or_from_others(language: str, text: str) -> None:
    claim = his(text, language)
    assert (claim.role, claim.post) == (Role.COACH, None)


def test_who_has_a_title_is_no_player() -> None:
    assert his("Il preparatore dei portieri Tom Ashby lascia il Napoli.", "it").role is Role.COACH


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("en", "Leeds have signed Tom Ashby from Hull as their number two."),
        ("en", "Leeds intend to sign top scorer Tom Ashby from Hull, director of football Ben Orton insists."),
        ("en", "Hull striker Tom Ashby, who hopes to become a youth coach one day, has joined Leeds for £2m."),
        ("en", "Leeds have signed set-piece specialist Tom Ashby from Hull for £2m."),
        ("en", "Leeds have bid £2m for Tom Ashby, as the Leeds manager looks for goals."),
        ("it", "Il Torino ha preso Tom Ashby come vice di Zapata."),
        ("it", "Torino, il nuovo allenatore vuole Tom Ashby del Genoa."),
        ("es", "El Getafe ficha al máximo asistente Tom Ashby por dos millones."),
        ("fr", "Le FC Nantes recrute Tom Ashby comme numéro un."),
    ],
)
def test_a_player_stays_one(language: str, text: str) -> None:
    claim = his(text, language)
    assert (claim.role, claim.post) == (Role.PLAYER, None)


def test_a_post_is_shown_with_its_words_and_stands_beside_the_schema() -> None:
    claim = his(CARETAKER)
    assert "Leeds United · caretaker · done" in headline(claim)
    assert Field("post", "caretaker", ("caretaker manager",)) in fields(claim)
    row = claim_to_schema(claim)
    assert (row["role"], row["more"]["post"], "post" in row) == ("coach", "caretaker", False)


def test_a_wrong_key_of_the_table_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(posts, "load_table", lambda *_, optional: {"titles": {"cook": ["cook"]}})
    with pytest.raises(DataFileError, match=r"en/posts\.yaml, entry 'cook' of 'titles'.*known keys: plain"):
        posts.load_posts.__wrapped__("en")


@pytest.mark.parametrize(
    ("language", "text", "role"),
    [
        ("en", "Tom Ashby is in talks with Leeds. The 51-year-old coach has been out of work since January.", "coach"),
        ("pt", "Tom Ashby negocia com o Vasco. O treinador de 51 anos está sem clube desde janeiro.", "coach"),
        ("es", "Tom Ashby negocia con el Granada. El técnico de 51 años está sin equipo desde enero.", "coach"),
        ("en", "Tom Ashby is in talks with Leeds. The 21-year-old's coach would be sorry to see him go.", "player"),
        ("en", "Leeds want winger Tom Ashby. The 51-year-old coach has seen him twice.", "player"),
        ("es", "Tom Ashby negocia con el Granada. El técnico del joven de 21 años lo lamenta.", "player"),
    ],
)
def test_a_title_with_an_age_is_of_whom_that_age_describes(language: str, text: str, role: str) -> None:
    assert [claim.role for claim in steps(text, "2025-07-10", language)] == [role]
