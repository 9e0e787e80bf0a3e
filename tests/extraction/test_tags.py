"""Hashtags and handles: which stand for a name of the sentence, and which are only there to be found by."""

import pytest

from tests.extraction.reading import steps


def moves(text: str, language: str = "en") -> set[tuple[str, str | None, str]]:
    claims = steps(text, language=language)
    return {(one.person.name, one.from_ and one.from_.name, one.to.name) for one in claims if one.to}


@pytest.mark.parametrize("post", ["{} #MUFC #CFC #LFC", "@ManUtd @ChelseaFC {}"])
def test_clubs_that_are_only_tagged_take_no_part(post: str) -> None:
    assert moves(post.format("Arsenal have made a £30m bid for Tom Harkin.")) == {("Tom Harkin", None, "Arsenal")}


def test_a_tag_may_be_the_only_suitor_or_a_word_of_the_sentence() -> None:
    assert {to for *_, to in moves("A £30m bid has been made for Tom Harkin. #LFC")} == {"Liverpool"}
    assert {to for *_, to in moves("Tom Harkin is wanted by Arsenal and #LFC")} == {"Arsenal", "Liverpool"}


def test_a_lone_tag_is_the_club_that_the_post_is_about() -> None:
    assert {to for *_, to in moves("Bid submitted for Tom Harkin. Arsenal also interested. #NUFC")} > {"Arsenal"}


def test_a_tag_behind_a_preposition_is_a_surname_unless_it_is_a_word() -> None:
    assert moves("#Inter, offerta per #Bellandri", "it") == {("Bellandri", None, "Inter Milan")}
    assert not moves("#Inter, offerta per #Gennaio", "it")
    assert not moves("Arsenal want to sign a striker on #Deadlineday")
