"""Who rests on whom, who was first, and what is new."""

from mercato.interfaces.wording.rumours import path_tree
from mercato.ledger import Ledger
from mercato.model import Certainty, ClaimKind, Money, Stage, Timing
from mercato.model.reports import Newness, ReportRole
from mercato.model.rumours import Momentum, Rumour, RumourStatus
from mercato.register import Register
from mercato.rumours.filters import RumourFilter
from mercato.rumours.names import Names
from mercato.rumours.status import standing
from tests.rumours.made import at, book, move, say

ADA = "Ada Novello"


def only(ledger: Ledger, register: Register, moment: str | None = None) -> Rumour:
    (found,) = book(ledger, register, moment).rumours(RumourFilter(kinds=(ClaimKind.MOVE,)))
    return found


def test_five_that_cite_one_paper_are_one_origin(ledger: Ledger, register: Register) -> None:
    for number, outlet in enumerate(("Bild", "AS", "Sport", "Kicker", "The Sun")):
        say(ledger, f"2024-07-0{number + 1}", outlet, move(ADA, "Arsenal", cites=("Marca",)))
    rumour = only(ledger, register)
    assert [node.name for node in rumour.independent_origins] == ["Marca"]
    assert {report.role for report in rumour.reports} == {ReportRole.RELAY}


def test_a_cited_paper_that_is_read_later_becomes_its_own_report(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal", cites=("Marca",)))
    document = say(ledger, "2024-07-01T08:00", "Marca", move(ADA, "Arsenal"))
    rumour = only(ledger, register)
    (node,) = rumour.independent_origins
    assert (node.name, node.report) == ("Marca", document.id)
    assert [report.role for report in rumour.reports] == [ReportRole.ORIGIN, ReportRole.RELAY]


def test_own_words_after_another_are_a_confirmation_then_updates_and_repetitions(
    ledger: Ledger, register: Register
) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal"))
    say(ledger, "2024-07-03", "Marca", move(ADA, "Arsenal", stage="bid"))
    say(ledger, "2024-07-04", "Bild", move(ADA, "Arsenal"))
    rumour = only(ledger, register)
    expected = [ReportRole.ORIGIN, ReportRole.CONFIRMATION, ReportRole.UPDATE, ReportRole.REPETITION]
    assert [report.role for report in rumour.reports] == expected
    assert [point.stage for point in rumour.timeline] == [Stage.INTEREST, Stage.BID]
    assert rumour.stage is Stage.BID


def test_an_aggregator_without_a_credit_stands_for_the_origin_until_one_is_known(
    ledger: Ledger, register: Register
) -> None:
    say(ledger, "2024-07-01", "Zazoom", move(ADA, "Arsenal"))
    say(ledger, "2024-07-02", "NewsNow", move(ADA, "Arsenal"))
    assert [node.name for node in only(ledger, register).independent_origins] == ["Zazoom"]
    say(ledger, "2024-07-03", "Marca", move(ADA, "Arsenal"))
    rumour = only(ledger, register)
    assert [node.name for node in rumour.independent_origins] == ["Marca"]
    assert [report.role.value for report in rumour.reports] == ["relay", "relay", "origin"]
    assert ["new origin" in report.new for report in rumour.reports] == [False, False, True]


def test_a_post_is_its_writers_and_not_the_platforms(ledger: Ledger, register: Register) -> None:
    for day, account in (("2024-07-01", "FabrizioRomano"), ("2024-07-02", "ada_watch"), ("2024-07-03", "Ada_Watch")):
        say(ledger, day, "twitter.com", move(ADA, "Arsenal"), address=f"https://twitter.com/{account}/status/1")
    assert [node.name for node in only(ledger, register).independent_origins] == ["Fabrizio Romano", "@ada_watch"]


def test_every_outlet_is_known_by_its_id(register: Register) -> None:
    key = Names(register).outlet_key
    assert [id_ for id_ in register.outlets if key(id_, None) != id_] == []


def test_an_outlet_is_known_without_its_article_unless_one_word_is_left(register: Register) -> None:
    key = Names(register).outlet_key
    assert key("Laatste Nieuws", None) == key("Het Laatste Nieuws", None)
    assert key("Roma", None) != key("Il Roma", None)


def test_the_tree_has_every_report_and_begins_with_the_first(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal", cites=("Marca",)))
    say(ledger, "2024-07-03", "Marca", move(ADA, "Arsenal", stage="bid"))
    assert [line.split(" · ")[:2] for line in path_tree(only(ledger, register))] == [
        ["└─ 2024-07-01", "Marca (origin)"], ["   2024-07-03", "Marca (update)"], ["   └─ 2024-07-02", "Bild (relay)"],
    ]  # fmt: skip


def test_the_timeline_has_each_turn_and_ends_at_the_stage(ledger: Ledger, register: Register) -> None:
    told = ("bid", "interest", "rejected", "bid", "rejected", "rejected", "interest")
    for day, stage in enumerate(told, 1):
        say(ledger, f"2024-07-0{day}", "Marca", move(ADA, "Arsenal", stage=stage))
    rumour = only(ledger, register)
    assert [point.stage for point in rumour.timeline] == ["bid", "rejected", "bid", "rejected", "interest"]
    assert rumour.stage == "interest"
    assert ["new stage" in report.new for report in rumour.reports] == [True, False, True, True, True, False, True]


def test_interest_that_is_recalled_after_the_deadline_takes_no_refusal_back(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-08-20", "Marca", move(ADA, "Arsenal", stage="rejected"))
    say(ledger, "2024-09-15", "Bild", move(ADA, "Arsenal", stage="interest", when=Timing("was", "2024-summer")))
    assert only(ledger, register).stage == "rejected"


def test_a_journalist_with_his_paper_is_one_source(ledger: Ledger, register: Register) -> None:
    journalist = next(j for j in register.journalists.values() if len(j.outlets) == 1)
    paper = register.outlets[journalist.outlets[0]].name
    say(ledger, "2024-07-01", "Kicker", move(ADA, "Arsenal", journalists=(journalist.name,), cites=(paper,)))
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal", cites=(paper,)))
    assert [node.key for node in only(ledger, register).independent_origins] == [journalist.outlets[0]]


def test_lead_time_goes_no_finer_than_the_dates(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01T10:00", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-01T12:30", "Bild", move(ADA, "Arsenal"))
    lead = only(ledger, register).lead
    assert (lead.first, lead.next) == (("Marca",), "Bild")
    assert 2 * 3600 < lead.at_least <= 9000
    assert lead.at_most is not None
    assert lead.at_most >= 9000


def test_the_same_day_is_a_tie(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-01T12:30", "Bild", move(ADA, "Arsenal"))
    lead = only(ledger, register).lead
    assert lead.is_tie
    assert set(lead.first) == {"Marca", "Bild"}


def test_a_denial_supports_nothing(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal", stage="denied", certainty=Certainty.DENIED))
    rumour = only(ledger, register)
    assert [report.outlet for report in rumour.denials] == ["Bild"]
    assert [node.name for node in rumour.independent_origins] == ["Marca"]
    assert book(ledger, register, "2024-07-10").standing(rumour).status is RumourStatus.OFF


def test_wording_that_grows_along_the_chain_is_drift_not_news(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal", stage="interest"))
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal", stage="advanced", cites=("Marca",)))
    news = only(ledger, register).reports[1].new
    assert news == (Newness.DRIFT,)
    assert not any(item.is_news for item in news)


def test_a_repetition_goes_stale_after_two_weeks(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-05", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-20", "Marca", move(ADA, "Arsenal"))
    rumour = only(ledger, register)
    assert [r.new for r in rumour.reports[1:]] == [(Newness.REPETITION,), (Newness.STALE,)]
    held = book(ledger, register, "2024-07-25")
    assert held.standing(only(ledger, register, "2024-07-25")).momentum is Momentum.QUIET


def test_last_windows_story_warmed_up_is_recycled(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal", "Roma"))
    say(ledger, "2025-01-05", "Marca", move(ADA, "Arsenal", "Roma"))
    held = {r.window: r for r in book(ledger, register).rumours()}
    assert held["2025-winter"].continues == held["2024-summer"].id == held["2025-winter"].saga
    assert Newness.RECYCLED in held["2025-winter"].reports[0].new


def test_a_new_fact_in_the_next_window_is_not_recycled(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal", "Roma"))
    say(ledger, "2025-01-05", "Marca", move(ADA, "Arsenal", "Roma", fee=Money(3e7, 3e7, "EUR")))
    held = {r.window: r for r in book(ledger, register).rumours()}
    assert Newness.RECYCLED not in held["2025-winter"].reports[0].new


def test_for_january_means_januarys_window(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-20", "Marca", move(ADA, "Arsenal", when=Timing("in January", window="2025-winter")))
    assert only(ledger, register).window == "2025-winter"


def test_done_elsewhere_closes_the_others(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-09", "Bild", move(ADA, "Chelsea", stage="done"))
    held = book(ledger, register, "2024-07-15")
    status = {r.club_name: held.standing(r).status for r in held.rumours()}
    assert status == {"Arsenal": RumourStatus.ELSEWHERE, "Chelsea": RumourStatus.DONE}


def test_a_doubtful_reading_closes_the_others_only_with_a_second_origin(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    say(ledger, "2024-07-09", "Bild", move(ADA, "Chelsea", stage="done", confidence=0.5))
    say(ledger, "2024-07-10", "Tuttosport", move(ADA, "Chelsea", stage="done", confidence=0.5, cites=["Bild"]))
    say(ledger, "2024-07-20", "The Sun", move(ADA, "Chelsea", stage="done", confidence=0.5))
    for day, status in (("2024-07-15", RumourStatus.OPEN), ("2024-07-25", RumourStatus.ELSEWHERE)):
        held = book(ledger, register, day)
        assert [held.standing(r).status for r in held.rumours() if r.club_name == "Arsenal"] == [status]


def test_a_copy_adds_no_support(ledger: Ledger, register: Register) -> None:
    text = " ".join(f"word{n} stands in its own place here and nowhere else, says number {n}." for n in range(12))
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"), text=text)
    say(ledger, "2024-07-02", "Bild", move(ADA, "Arsenal"), text=f"A new opening. {text}")
    rumour = only(ledger, register)
    assert [report.role for report in rumour.reports] == [ReportRole.ORIGIN, ReportRole.ECHO]
    assert [node.name for node in rumour.independent_origins] == ["Marca"]
    assert rumour.reports[1].order_certain


def test_momentum_holds_a_week_against_the_one_before(ledger: Ledger, register: Register) -> None:
    for day, outlet in (("01", "Marca"), ("08", "Bild")):
        say(ledger, f"2024-07-{day}", outlet, move(ADA, "Arsenal"))
    for day, momentum in (("03", Momentum.RISING), ("10", Momentum.STEADY), ("17", Momentum.FALLING)):
        held = book(ledger, register, f"2024-07-{day}")
        assert held.standing(held.rumours()[0]).momentum is momentum


def test_a_report_of_today_has_momentum_before_the_day_is_over(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    rumour = only(ledger, register)
    assert standing(rumour, at("2024-07-01T09:00")).momentum is Momentum.RISING
    assert standing(rumour, at("2024-06-30T09:00")).momentum is Momentum.QUIET


def test_relays_that_each_cite_the_one_before_are_one_origin(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal"))
    for day, (outlet, cited) in enumerate((("The Sun", "Marca"), ("Kicker", "The Sun"), ("Bild", "Kicker")), 2):
        say(ledger, f"2024-07-0{day}", outlet, move(ADA, "Arsenal", cites=(cited,)))
    rumour = only(ledger, register)
    assert [node.name for node in rumour.independent_origins] == ["Marca"]
    assert rumour.reports[-1].path == ("Marca", "The Sun", "Kicker", "Bild")


def test_a_relay_that_is_cited_for_a_new_step_days_later_is_its_origin(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "The Sun", move(ADA, "Arsenal", cites=("Marca",)))
    say(ledger, "2024-07-09", "Bild", move(ADA, "Arsenal", stage="bid", cites=("The Sun",)))
    assert [node.name for node in only(ledger, register).independent_origins] == ["Marca", "The Sun"]


def test_two_that_cite_each_other_go_round_only_once(ledger: Ledger, register: Register) -> None:
    say(ledger, "2024-07-01", "The Sun", move(ADA, "Arsenal", cites=("Marca",)))
    say(ledger, "2024-07-01", "Marca", move(ADA, "Arsenal", cites=("The Sun",)))
    assert all(len(report.path) <= 3 for report in only(ledger, register).reports)


def test_a_section_of_a_site_may_be_another_outlet(ledger: Ledger, register: Register) -> None:
    for day, part in ((1, "athletic"), (2, "sports")):
        say(ledger, f"2024-07-0{day}", "nytimes.com", move(ADA, "Arsenal"), address=f"https://nytimes.com/{part}/1")
    origins = only(ledger, register).independent_origins
    assert [node.name for node in origins] == ["The Athletic", "The New York Times"]
