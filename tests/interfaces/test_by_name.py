"""What is told to somebody who has only a person's name."""

import re
import shlex
from datetime import UTC, datetime, timedelta

from mercato.model import ClubRef, Timing
from tests.rumours.made import move

ADA = "Ada Novello"
FOR_SUMMER = move(ADA, "Arsenal", when=Timing("", "2025-summer"))


def test_forecasts_are_for_the_windows_of_his_rumours(at_home):
    def windows(day):
        return {said["window"] for said in at_home.rows("forecast", "Novello", "--as-of", day)}

    at_home.say("2025-01-02", "Marca", FOR_SUMMER)
    at_home.say("2025-01-10", "Bild", move(ADA, "Chelsea"))
    assert windows("2025-01-05") == windows("2025-02-20") == {"2025-summer"}
    assert windows("2025-01-15") == {"2025-winter", "2025-summer"}


def test_the_advice_of_a_page_names_its_window(at_home):
    at_home.say("2025-01-02", "Marca", FOR_SUMMER)
    address = f"/rumour/{at_home.rows('rumours')[0]['id']}"
    (advice,) = re.findall("<code>mercato (forecast.*?)</code>", at_home.page(f"{address}?as_of=2025-01-05"))
    assert advice.endswith("--window 2025-summer")
    at_home.run(*shlex.split(advice), "--as-of", "2025-01-05")
    assert "Why, against the usual" in at_home.page(address)


def test_his_only_rumour_is_told_and_several_are_listed(at_home):
    at_home.say("2025-01-02", "Marca", FOR_SUMMER)
    assert at_home.rows("rumour", "novello") == at_home.rows("rumours")
    at_home.say("2025-01-10", "Bild", move(ADA, "Chelsea"))
    listed = at_home.run("rumour", ADA, code=2).err
    assert [rumour["id"][:8] in listed for rumour in at_home.rows("rumours")] == [True, True]
    assert "person of that name" in at_home.run("rumour", "Nobody", code=1).err


def test_his_page_shows_the_nearest_window_that_is_not_over(at_home):
    day = datetime.now(UTC).date() - timedelta(days=2)
    for club, season in (("Chelsea", "winter"), ("Arsenal", "summer")):
        at_home.say(str(day), "Marca", move(ADA, club, when=Timing("", f"{day.year + 1}-{season}")))
    assert len(at_home.rows("forecast", "Novello")) == 2
    (heading,) = re.findall("<h2>How likely, (.*?)</h2>", at_home.page(f"/person/{ADA}"))
    assert "winter" in heading.lower()


def test_a_source_that_was_read_and_has_no_record_is_not_called_unknown(at_home):
    signed = move(ADA, None, "Roma", "done") | {"to": ClubRef("Arsenal", "Q9617")}
    at_home.say("2025-07-01T10:00:00Z", "arsenal.com", signed)
    assert "`mercato claims --outlet arsenal.com`" in at_home.run("source", "arsenal.com", code=1).err
    assert at_home.rows("claims", "--outlet", "arsenal.com")
    assert "`mercato records`" in at_home.run("source", "Bild", code=1).err


def test_a_part_of_a_name_and_a_club_may_be_typed_in_plain_letters(at_home):
    at_home.say("2025-07-01", "Bild", move("Samuel Brückhöfer", "Bayern München"), move("Udo Bruckhofer", "Everton"))
    for asked in (("--person", "Brueckhoefer"), ("--person", "Samuel Brueckhoefer"), ("--club", "Bayern Muenchen")):
        assert [row["person"] for row in at_home.rows("claims", *asked)] == ["Samuel Brückhöfer"], asked
        assert [row["person_name"] for row in at_home.rows("rumours", *asked)] == ["Samuel Brückhöfer"], asked
