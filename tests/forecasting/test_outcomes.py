"""What came of a person: matched by name with age or club, known when it could be, unknown beyond the lists."""

from dataclasses import replace
from datetime import date

import pytest

from mercato.forecasting.cases import ELSEWHERE, STAY, CaseMaker
from mercato.forecasting.moves import MoveKind
from mercato.forecasting.outcomes import Fate, OutcomeBook
from mercato.forecasting.persons import someone_is_close
from mercato.forecasting.reports import KnownBy
from mercato.model import Attribution, ClaimKind, ClubRef, Deal, Link, LinkKind, PersonFacts, PersonRef, Stage
from mercato.register.register import load_shipped
from mercato.register.seasons import Calendar
from mercato.rumours.names import is_own_site
from mercato.rumours.outcomes import Seeker
from tests.forecasting.made import WINDOWS, club, moved, said, textless_world, world

DAY = date(2021, 7, 1)


def book(*moves):
    found = OutcomeBook(Calendar(WINDOWS))
    found.add(moves)
    return found


def seeker(name="Ann Other", clubs=("Fleet",), born="", current="Fleet"):
    return Seeker(PersonRef(name), born=born, clubs=frozenset(f"c:{c.lower()}" for c in clubs), current=club(current))


def test_same_name_and_a_club_in_common_is_a_match_and_says_so():
    found = book(moved("Ánn Öther", "Bexley")).outcome(seeker(), "2021-summer", club("Bexley"))
    assert found.fate is Fate.MOVED
    assert found.joined(club("Bexley"))
    assert found.reasons == ("same name, and Fleet in both",)


def test_a_namesake_of_another_age_is_somebody_else():
    found = book(moved("Ann Other", "Bexley", age=19)).outcome(seeker(born="1985-01-01"), "2021-summer", club("Bexley"))
    assert found.fate is Fate.STAYED


def test_a_name_alone_is_not_enough():
    stranger = moved("Ann Other", "Corby", from_="Dover")
    assert book(stranger).outcome(seeker(clubs=("Fleet",)), "2021-summer", club("Bexley")).fate is Fate.UNKNOWN


def test_full_name_and_age_are_enough():
    found = book(moved("Ann Other", "Corby", from_="Dover", age=25))
    assert found.outcome(seeker(born="1996-05-05"), "2021-summer", None).fate is Fate.MOVED


def test_staying_is_known_only_where_a_list_covers_one_of_the_clubs():
    covered = book(moved("Somebody Else", "Bexley", from_="Dover", seller_covered=False))
    assert covered.outcome(seeker(), "2021-summer", club("Bexley")).fate is Fate.STAYED
    assert covered.outcome(seeker(), "2021-summer", club("Corby")).fate is Fate.UNKNOWN
    assert covered.outcome(seeker(), "2022-winter", club("Bexley")).fate is Fate.UNKNOWN


def test_nothing_is_known_before_its_time():
    moves = book(moved("Ann Other", "Bexley"))
    assert moves.outcome(seeker(), "2021-summer", club("Bexley"), date(2021, 8, 31)).fate is Fate.UNKNOWN
    assert moves.outcome(seeker(), "2021-summer", club("Bexley"), date(2021, 9, 1)).fate is Fate.MOVED
    dated = book(moved("Ann Other", "Bexley", day=date(2021, 7, 5)))
    assert dated.outcome(seeker(), "2021-summer", club("Bexley"), date(2021, 7, 5)).fate is Fate.MOVED


def test_loans_and_free_moves_count_and_renewals_are_told_apart():
    for kind in (MoveKind.LOAN, MoveKind.FREE):
        assert book(moved("Ann Other", "Bexley", kind=kind)).outcome(seeker(), "2021-summer", None).fate is Fate.MOVED
    renewed = book(moved("Ann Other", "Fleet", kind=MoveKind.RENEWAL)).outcome(seeker(), "2021-summer", None)
    assert renewed.fate is Fate.RENEWED


def label(claims, moves):
    maker = CaseMaker(world(claims, moves))
    case = maker.case("p:Ann Other", "2021-summer", DAY)
    assert case is not None
    return maker.label(case)


def test_a_case_is_labelled_by_destination_elsewhere_or_staying():
    claims = [said("Ann Other", "Bexley", DAY)]
    covered = moved("Somebody Else", "Bexley")
    assert label(claims, [moved("Ann Other", "Bexley")]) == "c:bexley"
    assert label(claims, [moved("Ann Other", "Corby")]) == ELSEWHERE
    assert label(claims, [covered]) == STAY
    assert label(claims, []) is None


def test_a_move_teaches_and_counts_only_once_it_is_known_who_has_stayed():
    maker = CaseMaker(world([said("Ann Other", "Bexley", DAY)], [moved("Ann Other", "Bexley", day=date(2021, 7, 5))]))
    case, last, after = maker.case("p:Ann Other", "2021-summer", DAY), date(2021, 8, 31), date(2021, 9, 1)
    assert (maker.label(case, last), maker.joined(case, club("Bexley"), last)) == (None, None)
    assert (maker.label(case, after), maker.joined(case, club("Bexley"), after)) == ("c:bexley", True)


def test_the_wording_of_a_rumour_is_no_outcome_but_a_clubs_own_announcement_is():
    rumour = said("Ann Other", "Ashford", DAY, Stage.DONE, outlet="good.example")
    official = said("Ann Other", "Ashford", DAY, Stage.DONE, outlet="ashford.example")
    foreign = said("Ann Other", "Bexley", DAY, Stage.DONE, outlet="ashford.example")
    assert label([rumour], []) is None
    assert label([official], []) == "c:ashford"
    assert label([foreign], []) is None


@pytest.mark.parametrize(
    ("renewed_in", "day", "stage", "is_ended"),
    [
        ("ashford.example", 5, Stage.AGREED, True),
        ("ashford.example", 8, Stage.AGREED, False),
        ("ashford.example", 5, Stage.DONE, False),
        ("good.example", 5, Stage.AGREED, False),
    ],
    ids=["a day late", "days later", "a further step", "a paper's word"],
)
def test_a_late_paper_does_not_undo_a_new_contract_that_the_club_has_announced(renewed_in, day, stage, is_ended):
    claims = [
        said("Ann Other", "Bexley", DAY, Stage.AGREED, from_="Ashford"),
        said("Ann Other", "Ashford", date(2021, 7, 4), Stage.DONE, outlet=renewed_in, kind=ClaimKind.STAY),
        said("Ann Other", "Bexley", date(2021, 7, day), stage, outlet="late.example", from_="Ashford"),
    ]
    (destination,) = CaseMaker(world(claims, [])).case("p:Ann Other", "2021-summer", date(2021, 7, 9)).destinations
    assert (destination.overtaken_by is not None) is is_ended


def test_a_new_contract_announced_by_the_club_is_a_stay():
    link = said("Ann Other", "Bexley", DAY)
    signed = said("Ann Other", "Ashford", DAY, Stage.DONE, outlet="ashford.example", kind=ClaimKind.STAY)
    assert label([link, signed], []) == STAY


def test_a_clubs_word_under_its_plain_name_is_an_outcome_as_it_is_an_announcement_in_the_rumours():
    register = load_shipped()
    leeds = next(ClubRef(one.name, one.id) for one in register.clubs.values() if one.name == "Leeds United")

    def announced_in(outlet):
        stored = said("Ann Other", "Ashford", DAY, Stage.DONE, outlet=outlet)
        here = textless_world([replace(stored, claim=replace(stored.claim, to=leeds))], [], register, KnownBy.PUBLISHED)
        return CaseMaker(here).case("p:Ann Other", "2021-summer", DAY).settled

    assert announced_in("Leeds United").to == leeds
    assert announced_in("Hull City") is None


def test_what_a_club_passes_on_from_a_paper_is_no_outcome():
    stored = said("Ann Other", "Ashford", DAY, Stage.DONE, outlet="ashford.example")
    cited = Attribution((Link(LinkKind.OUTLET, "The Bugle"),))
    assert label([replace(stored, claim=replace(stored.claim, attribution=cited))], []) is None


def test_the_register_tells_which_site_is_whose():
    """Inter Miami's site is not Inter's, though the name is in it; Arsenal's is the women's too."""
    register = load_shipped()
    clubs = {name: next(ClubRef(c.name, c.id) for c in register.clubs.values() if c.name == name)
             for name in ("Inter Milan", "Inter Miami", "Arsenal", "Arsenal Women")}  # fmt: skip
    owners = {
        site: {name for name, club in clubs.items() if is_own_site(club, site, register)}
        for site in ("inter.it", "intermiamicf.com", "arsenal.com", "skysports.com")
    }
    assert owners == {
        "inter.it": {"Inter Milan"},
        "intermiamicf.com": {"Inter Miami"},
        "arsenal.com": {"Arsenal", "Arsenal Women"},
        "skysports.com": set(),
    }


def test_the_persons_id_in_a_list_is_enough():
    move = replace(moved("A. Other", "Corby", from_="Dover"), person=PersonRef("A. Other", "p:Ann Other"))
    assert label([said("Ann Other", "Bexley", DAY)], [move]) == ELSEWHERE


def test_an_age_told_long_after_a_move_is_that_of_its_own_year():
    claim = said("Ann Other", "Bexley", date(2023, 7, 1))
    claim = replace(claim, claim=replace(claim.claim, person_facts=PersonFacts(age=27)))
    maker = CaseMaker(world([said("Ann Other", "Bexley", DAY), claim], [moved("Ann Other", "Bexley", age=25)]))
    assert maker.label(maker.case("p:Ann Other", "2021-summer", DAY)) == "c:bexley"


def test_an_announcement_is_for_the_window_it_names():
    day = date(2021, 1, 15)
    signed = said("Ann Other", "Ashford", day, Stage.DONE, outlet="ashford.example", window="2021-summer")
    maker = CaseMaker(world([said("Ann Other", "Bexley", day), signed], []))
    winter, summer = (maker.case("p:Ann Other", window, day) for window in ("2021-winter", "2021-summer"))
    assert (winter.settled, winter.moves) == (None, ())
    assert (summer.settled.to.name, summer.settled.said_by) == ("Ashford", "Ashford FC")


def test_an_announcement_on_the_morning_after_the_deadline_is_of_the_window_that_has_closed():
    signed = said("Ann Other", "Ashford", date(2021, 9, 1), Stage.DONE, outlet="ashford.example")
    assert label([said("Ann Other", "Ashford", DAY), signed], [moved("Somebody Else", "Ashford")]) == "c:ashford"


def test_a_list_by_seasons_does_not_make_the_summers_movers_stayers_until_the_winter():
    moves = book(replace(moved("Ann Other", "Bexley"), window=None))
    fates = [moves.outcome(seeker(), "2021-summer", None, day).fate for day in (date(2021, 10, 1), date(2022, 2, 1))]
    assert fates == [Fate.UNKNOWN, Fate.MOVED]


def test_a_winters_traffic_is_that_of_clubs_covered_in_both_windows_each_move_once():
    day, summer = date(2022, 1, 5), [moved(f"S{n}", "Corby") for n in range(40)]
    announced = moved("W", "Corby", "2021-winter", buyer_covered=False, seller_covered=False)
    assert book(*summer, announced).traffic(day) is None
    winter = [moved(f"W{n}", "Corby", "2021-winter") for n in range(10)]
    again = [replace(move, said_by="copy.csv") for move in summer]
    others = [moved(f"O{n}", "Dover", from_="Epsom") for n in range(30)]
    assert book(*summer, *winter, *again, *others).traffic(day) == 0.25


def test_an_arrival_does_not_tell_whether_somebody_was_lent_on():
    arrived = book(moved("Ann Other", "Bexley", buyer_covered=False, seller_covered=False))
    fates = [arrived.outcome(seeker(current=at), "2021-summer", club("Corby")).fate for at in ("Bexley", "Fleet")]
    assert fates == [Fate.UNKNOWN, Fate.MOVED]


def test_a_free_agent_can_be_signed_between_the_windows():
    day = date(2021, 10, 12)
    sold = said("Ann Other", "Bexley", day, Stage.DONE)
    free = replace(sold, claim=replace(sold.claim, deal=Deal.FREE))
    cases = [CaseMaker(world([told], [])).case("p:Ann Other", "2022-winter", day) for told in (sold, free)]
    assert [case.destinations[0].is_settled for case in cases] == [False, True]


def test_nobody_is_close_to_a_club_that_has_pulled_out():
    days = DAY, date(2021, 7, 5)
    told = [said("Ann Other", "Bexley", *step) for step in zip(days, (Stage.AGREED, Stage.WITHDRAWN), strict=True)]
    cases = [CaseMaker(world(told, [])).case("p:Ann Other", "2021-summer", day) for day in days]
    assert [someone_is_close(case, None).value for case in cases] == [1, 0]


@pytest.mark.parametrize(("stage", "clubs"), [(Stage.TALKS, [club("Fleet")]), (Stage.AGREED, [])])
def test_a_renewal_that_names_no_club_is_with_his_own_unless_he_is_about_to_move(stage, clubs):
    renews = said("Ann Other", None, date(2021, 7, 4), Stage.DONE, kind=ClaimKind.STAY)
    known = world([said("Ann Other", "Bexley", DAY, stage), renews], [])
    case = CaseMaker(known).case("p:Ann Other", "2021-summer", date(2021, 7, 9))
    assert [report.club for report in case.reports if report.kind is ClaimKind.STAY] == clubs
    assert (case.destinations[0].overtaken_by is not None) is bool(clubs)


@pytest.mark.parametrize(("day", "left"), [(date(2021, 11, 4), club("Bexley")), (date(2021, 9, 20), None)])
def test_an_exit_that_names_no_club_is_from_his_own_unless_he_has_just_come(day, left):
    came = said("Ann Other", "Bexley", date(2021, 8, 30), Stage.DONE)
    wanted = said("Ann Other", "Fleet", day, from_="Bexley")
    leaves = said("Ann Other", None, day, from_=None, kind=ClaimKind.EXIT)
    case = CaseMaker(world([came, wanted, leaves], [])).case("p:Ann Other", "2022-winter", day)
    assert [report.from_ for report in case.reports if report.kind is ClaimKind.EXIT] == [left]
