"""Names of people, conflicts, fees and rates, each by itself."""

import io
import zipfile
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from mercato.errors import DataFileError
from mercato.ledger import Ledger
from mercato.model import ClaimKind, Money, MoneyKind
from mercato.model.rumours import SaidFee
from mercato.register import Register
from mercato.rumours.filters import RumourFilter
from mercato.rumours.names import block_of, name_words
from mercato.rumours.people import Mention, settle, within_edits
from mercato.rumours.rates import fuse, load_rates, parse_daily
from mercato.rumours.verdicts import VerdictKind, record
from tests.rumours.made import book, move, say

DAILY = (
    b"Date,USD,JPY,GBP,\n2025-06-10,1.1429,165.5,0.8461,\n2025-06-06,1.1411,164.6,0.84288,\n2025-06-05,1.1423,N/A,,\n"
)


def test_name_words_and_blocks() -> None:
    assert name_words("Donny van de Beek") == ("donny", "beek")
    assert name_words("Neymar Jr.") == ("neymar",)
    assert block_of("Henrikh Mkhitaryan") == block_of("Genrikh Mkhitarian")
    assert block_of("Duje Ćaleta-Car") == block_of("Duje Caleta Car")


@pytest.mark.parametrize(
    ("a", "b", "same"),
    [("edinson", "edison", True), ("cavani", "cavnai", True), ("silva", "silvo", True), ("jon", "jan", False)],
)
def test_within_edits(a: str, b: str, same: bool) -> None:
    assert within_edits(a, b) is same is within_edits(b, a)


def mention(name: str, *clubs: str, node: str | None = None) -> Mention:
    return Mention(node or f"n:{name}", {name}, set(clubs), "2024")


def test_spellings_with_a_club_in_common_are_one_person() -> None:
    people = settle([mention("edinson cavani", "united"), mention("edison cavani", "united")])
    assert len(set(people.values())) == 1


def test_brothers_at_one_club_are_two() -> None:
    people = settle([mention("jacob murphy", "newcastle"), mention("josh murphy", "newcastle")])
    assert len(set(people.values())) == 2


def test_a_surname_goes_to_the_one_it_can_mean() -> None:
    names = [mention("tammy abraham", "chelsea"), mention("abraham", "chelsea", node="n:abraham@chelsea")]
    assert len(set(settle(names).values())) == 1
    other = [*names, mention("otto abraham", "chelsea")]
    assert settle(other)["n:abraham@chelsea"] == "n:abraham@chelsea", "two can be meant, so neither is"


def test_of_two_who_can_be_meant_a_surname_goes_to_the_one_with_more_clubs_in_common() -> None:
    both = [mention("rui silva", "porto", "leeds"), mention("tiago silva", "porto", "lyon")]
    people = settle([*both, mention("silva", "porto", "lyon", node="n:silva@porto")])
    assert people["n:silva@porto"] == "n:tiago silva"


def test_a_name_goes_to_the_register_once_it_is_known() -> None:
    people = settle([mention("ada novello", "roma"), mention("ada novello", "lyon", node="Q1")])
    assert set(people.values()) == {"Q1"}


def test_two_of_the_register_never_become_one() -> None:
    people = settle([mention("danilo silva", "roma", node="Q1"), mention("danilo silva", "roma", node="Q2")])
    assert people == {"Q1": "Q1", "Q2": "Q2"}


@given(
    st.permutations(
        [("tammy abraham", "a"), ("abraham", "a"), ("tamy abraham", "a"), ("abraham", "b"), ("t abraham", "a")]
    )
)
def test_the_order_of_mentions_does_not_matter(mentions: list[tuple[str, str]]) -> None:
    def made(pairs: list[tuple[str, str]]) -> dict[str, str]:
        return settle([mention(name, club, node=f"n:{name}@{club}") for name, club in pairs])

    assert made(mentions) == made(sorted(mentions))


def test_fees_that_no_rounding_joins_are_a_conflict(ledger: Ledger, register: Register) -> None:
    for day, outlet, millions in ((1, "Marca", 30), (2, "Bild", 31), (3, "Kicker", 60)):
        fee = Money(millions * 1e6, millions * 1e6, "EUR")
        say(ledger, f"2024-07-0{day}", outlet, move("Ada Novello", "Arsenal", fee=fee))
    held = book(ledger, register, "2024-07-10")
    (rumour,) = held.rumours()
    (clash,) = rumour.conflicts
    assert (clash.what, len(clash.values)) == ("fee", 3)
    fee = held.standing(rumour).fee
    assert fee is not None
    assert (fee.low, fee.middle, fee.high, fee.origins, fee.about) == (30e6, 31e6, 60e6, 3, False)


@pytest.mark.parametrize(("euros", "clashes"), [(59e6, []), (90e6, ["fee"])])
def test_fees_in_two_currencies_clash_by_their_worth(
    ledger: Ledger, register: Register, euros: float, clashes: list[str]
) -> None:
    say(ledger, "2024-07-01", "The Sun", move("Ada Novello", "Arsenal", fee=Money(50e6, 50e6, "GBP")))
    say(ledger, "2024-07-02", "Marca", move("Ada Novello", "Arsenal", fee=Money(euros, euros, "EUR")))
    (rumour,) = book(ledger, register).rumours()
    assert [clash.what for clash in rumour.conflicts] == clashes


def test_a_relays_own_figure_is_not_put_in_the_mouth_of_its_source(ledger: Ledger, register: Register) -> None:
    contract = {"kind": ClaimKind.CONTRACT, "to": None, "stage": None, "club": "Roma"}
    for day, outlet, until, cites in ((1, "Marca", "2027", ()), (2, "Bild", "2026", ("Marca",))):
        told = move("Ada Novello", "Arsenal", "Roma", cites=cites)
        say(ledger, f"2024-07-0{day}", outlet, told, move("Ada Novello", **contract, until=until))
    (rumour,) = book(ledger, register).rumours()
    (clash,) = rumour.conflicts
    assert [(value.value, value.origins) for value in clash.values] == [("2026", ("Bild",)), ("2027", ("Marca",))]


def test_a_name_is_found_as_it_is_typed_without_umlauts(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Bild", move("Ada Köhlmann", "Inter Milan"))
    assert book(ledger, register).rumours(RumourFilter(person="Koehlmann"))


def test_a_name_of_several_clubs_asks_for_the_one_that_is_usually_meant(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Bild", move("Ada Novello", "Inter Milan"))
    assert book(ledger, register).rumours(RumourFilter(club="Inter"))


def test_a_renewal_decides_between_equals(ledger: Ledger, register: Register) -> None:
    contract = {"kind": ClaimKind.CONTRACT, "to": None, "stage": None, "club": "Roma"}
    renewed = {"kind": ClaimKind.STAY, "to": None, "stage": "done", "club": "Roma"}
    person = "Ada Novello"
    say(ledger, "2024-07-01", "Marca", move(person, **contract, until="2027"), move(person, **renewed))
    say(ledger, "2024-07-02", "Bild", move(person, **contract, until="2025"), move(person, "Arsenal"))
    rumour = book(ledger, register).rumours(RumourFilter(kinds=(ClaimKind.MOVE,)))[0]
    (clash,) = rumour.conflicts
    assert (clash.chosen, rumour.contract) == ("2027", "2027")
    assert "renewal" in clash.rule


def test_a_year_and_its_month_do_not_clash(ledger: Ledger, register: Register) -> None:
    contract = {"kind": ClaimKind.CONTRACT, "to": None, "stage": None, "club": "Roma"}
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", "Arsenal"), move("Ada Novello", **contract, until="2027"))
    say(ledger, "2024-07-02", "Bild", move("Ada Novello", **contract, until="2027-06"))
    (rumour,) = book(ledger, register).rumours()
    assert (rumour.contract, rumour.conflicts) == ("2027-06", ())


def said(amount: float, currency: str, origin: str, day: date) -> SaidFee:
    return SaidFee(amount, amount, currency, MoneyKind.FEE, origin, "c", day)


def test_a_yearly_average_says_about_and_a_daily_rate_does_not() -> None:
    day = date(2025, 6, 6)
    rough = fuse([said(84_288_000, "GBP", "Marca", day)], load_rates())
    exact = fuse([said(84_288_000, "GBP", "Marca", day)], parse_daily(DAILY, "test"))
    assert rough is not None
    assert exact is not None
    assert rough.about
    assert not exact.about
    assert exact.middle == pytest.approx(100e6)
    assert rough.middle == pytest.approx(100e6, rel=0.05)


def test_a_weekend_takes_the_rate_before_it_and_no_rate_stays_no_rate() -> None:
    rates = parse_daily(DAILY, "test")
    sunday = rates.to_euros(1.1411, "USD", date(2025, 6, 8))
    assert sunday is not None
    assert sunday.amount == pytest.approx(1.0)
    assert rates.to_euros(1, "GBP", date(2025, 6, 5)) is None
    assert rates.to_euros(1, "USD", date(2025, 7, 30)) is None
    assert rates.to_euros(1, "XXX", date(2025, 6, 6)) is None


def test_a_day_with_other_currencies_alone_hides_no_rate() -> None:
    rates = parse_daily(b"Date,GBP,SAR\n2025-06-06,0.5,\n2025-06-07,,4\n", "test")
    assert rates.to_euros(1, "GBP", date(2025, 6, 8)) == (2, False, None)
    assert rates.to_euros(1, "GBP", date(2025, 6, 14)) is None


def test_a_year_beyond_the_table_takes_the_nearest() -> None:
    found = load_rates().to_euros(1, "GBP", date(2031, 1, 1))
    assert found is not None
    assert found.about
    assert found.year == max(load_rates().yearly)


@pytest.mark.parametrize("currency", ["TRY", "MXN", "CZK", "HUF", "AUD", "CAD", "INR"])
def test_money_that_is_read_and_that_the_bank_quotes_has_a_rate_of_its_year(currency: str) -> None:
    found = [load_rates().to_euros(1, currency, date(year, 7, 1)) for year in (2015, 2025, 2026)]
    assert [one and one.year for one in found] == [2015, 2025, 2026]


def test_the_banks_archive_is_read_too() -> None:
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        archive.writestr("eurofxref-hist.csv", DAILY)
    assert parse_daily(data.getvalue(), "z").days == parse_daily(DAILY, "c").days


@pytest.mark.parametrize(
    ("data", "says"),
    [
        (b"<html>no</html>", "first column"),
        (b"Date,USD\n2025-13-01,1\n", "is no date"),
        (b"Date,USD\n2025-06-06,x\n", "is no rate for USD"),
        (b"Date,USD\n2025-06-06,0\n", "above zero"),
        (b"Date,USD\n2025-06-06,1e-305\n", "what one euro buys"),
        (b"Date,USD\n2025-06-06,1,14\n", "line 2: more cells than columns"),
        (b"Date,USD\n", "no rates in it"),
        (b"PK\x03\x04 broken", "archive is broken"),
        (b"\xff\xfe\x00", "is not text"),
        (b"\x1f\x8b\x08\x00\xa7,\x03", "is not text"),
        (b'Date,USD\n2025-06-06,"1.1\n', "line 2: no CSV"),
    ],
)
def test_a_wrong_file_of_rates_is_told_as_such(data: bytes, says: str) -> None:
    with pytest.raises(DataFileError, match=says) as caught:
        parse_daily(data, "rates.csv")
    assert "rates.csv" in str(caught.value)


def test_every_shipped_rate_is_near_that_of_the_year_before() -> None:
    yearly = load_rates().yearly
    for year, rates in yearly.items():
        for currency, rate in rates.items():
            before = yearly.get(year - 1, {}).get(currency)
            assert before is None or 0.5 < rate / before < 2.0, (year, currency)


def test_a_bid_of_long_ago_does_not_clash_with_todays(ledger: Ledger, register: Register) -> None:
    for day, outlet, millions in (("05-01", "Marca", 20), ("07-01", "Bild", 30), ("07-09", "Bild", 50)):
        fee = Money(millions * 1e6, millions * 1e6, "EUR")
        say(ledger, f"2024-{day}", outlet, move("Ada Novello", "Arsenal", fee=fee))
    held = book(ledger, register, "2024-07-10")
    (rumour,) = held.rumours()
    fee = held.standing(rumour).fee
    assert (rumour.conflicts, len(rumour.fees), fee and (fee.low, fee.high)) == ((), 3, (50e6, 50e6))


@pytest.mark.parametrize(
    ("others", "clash"),
    [
        ([("Arsenal", "Lazio")], True),
        ([("Arsenal", "Italy")], False),
        ([("Lazio", "Roma"), ("Arsenal", "Lazio")], False),
        ([*[("Arsenal", "Roma")] * 3, ("Arsenal", "Lazio")], False),
    ],
    ids=["another club", "her country", "on loan there", "one against four"],
)
def test_which_clubs_left_clash(ledger: Ledger, register: Register, others: list[tuple[str, str]], clash: bool) -> None:
    for outlet, (to, from_) in zip(("Marca", "Bild", "Kicker", "AS", "Record"), [("Arsenal", "Roma"), *others]):  # noqa: B905
        say(ledger, "2024-07-01", outlet, move("Ada Novello", to, from_))
    assert bool(book(ledger, register).rumours()[0].conflicts) is clash


def test_the_club_left_is_the_one_said_most(ledger: Ledger, register: Register) -> None:
    for day, from_ in enumerate(("Lazio", "Roma", "Roma"), 1):
        say(ledger, f"2024-07-0{day}", "Marca", move("Ada Novello", "Arsenal", from_))
    assert book(ledger, register).rumours()[0].from_names == ("Roma", "Lazio")


def test_who_has_joined_a_club_has_left_his_own_and_may_stay_at_the_new(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move("Ada Novello", None, "Roma", kind=ClaimKind.EXIT))
    say(ledger, "2024-07-02", "Marca", move("Ada Novello", None, club="Roma", kind=ClaimKind.STAY))
    say(ledger, "2024-07-03", "Marca", move("Ada Novello", "Arsenal", "Roma", "done"))
    say(ledger, "2024-07-04", "Marca", move("Ada Novello", None, club="Arsenal", kind=ClaimKind.STAY))
    held = book(ledger, register, "2024-07-10")
    assert [held.standing(r).status for r in held.rumours()] == ["open", "done", "elsewhere", "done"]


def test_one_unsure_reading_completes_nothing(ledger: Ledger, register: Register) -> None:
    for outlet, status in (("Marca", "open"), ("Bild", "done")):
        say(ledger, "2024-07-01", outlet, move("Ada Novello", "Arsenal", stage="done", confidence=0.5))
        held = book(ledger, register, "2024-07-10")
        assert [held.standing(r).status for r in held.rumours()] == [status]


def test_what_fell_through_is_of_the_window_just_closed(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-09-04", "Marca", move("Ada Novello", "Arsenal", stage="withdrawn"), move("Ada Novello", "Fulham"))
    found = {r.club_name: r.window for r in book(ledger, register).rumours()}
    assert found == {"Arsenal": "2024-summer", "Fulham": "2025-winter"}


def test_a_split_overrules_the_id_that_the_reader_gave(ledger: Ledger, register: Register) -> None:
    (raheem,) = (person.id for person in register.people_called("Raheem Sterling"))
    say(ledger, "2024-07-01", "Marca", move("Raheem Sterling", "Arsenal", id=raheem))
    say(ledger, "2024-07-02", "Bild", move("Dujon Sterling", "Arsenal", id=raheem))
    held = book(ledger, register)
    assert len(held.rumours()) == 1
    record(ledger, VerdictKind.APART, held.person_key("Dujon Sterling"), raheem, "editor")
    assert [r.person_name for r in held.rumours()] == ["Dujon Sterling", "Raheem Sterling"]
