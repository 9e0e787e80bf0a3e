"""The learned step: what words mean, what the network sees, what it scores, and the claims that follow."""

import shutil
from dataclasses import replace
from itertools import islice
from pathlib import Path

import numpy as np
import pytest

from mercato.errors import DataFileError
from mercato.evaluation.network.examples import NOT_ASKED, example
from mercato.evaluation.runner import sample_set
from mercato.extraction import RuleReader
from mercato.extraction.grammar.idioms import Idioms
from mercato.extraction.grammar.language import languages
from mercato.extraction.grammar.thesaurus import Thesaurus, load_thesaurus
from mercato.extraction.learned import LONGEST, network
from mercato.extraction.learned.decisions import Record
from mercato.extraction.learned.inputs.features import named
from mercato.extraction.learned.inputs.layout import SLOTS, SOURCE
from mercato.extraction.learned.judge import SHIPPED, load_judge
from mercato.model import ClaimKind, Money
from tests.extraction.reading import candidates, document, reader

TEXT = "Leeds want Perin.\n\nHe is at Juventus until 2027, who ask for £5m, the Mail reports."


def cued(text: str) -> set[tuple[str, str]]:
    """Each person with the words of the clubs, sums and dates that the network may tie to him."""
    found = candidates(text)
    given = found.inputs()
    cues = zip(given["cue.party"].tolist(), given["cue.token"].tolist(), strict=True)
    return {(found.people[who - 1].name, text[m.start : m.end]) for who, token in cues if (m := found.at.get(token))}


def test_a_report_goes_on_about_its_main_person_without_naming_him() -> None:
    pause = "The weather was bad. The pitch was heavy. Few came. " * 3
    text = f"Leeds want Tom Harkin.\n\nJan Keller scored. {pause} Everton also asked. Rui Valente left for £9m."
    ties = cued(text)
    assert {("Tom Harkin", "Everton"), ("Tom Harkin", "£9m")} <= ties
    assert {("Jan Keller", "Everton"), ("Jan Keller", "£9m")}.isdisjoint(ties)


def test_a_word_has_the_classes_of_its_spelling_or_its_longest_stem() -> None:
    words = Thesaurus(["want: eye, admir*", "talk: eye", "rate: admirab*"], "test")
    assert words.classes("eye") == {"want", "talk"}
    assert words.classes("admirer") == {"want"}
    assert words.classes("admirably") == {"rate"}
    assert words.classes("table") == frozenset()


@pytest.mark.parametrize("line", ["want eye", "want: eye,, ear", "want: ab*", "Want: eye"])
def test_a_thesaurus_that_is_off_names_the_line(line: str) -> None:
    with pytest.raises(DataFileError, match=r"^mine:2: "):
        Thesaurus(["want: eye", line], "mine")


def test_the_thesauri_that_are_shipped_can_be_read() -> None:
    known = {
        code
        for code in languages()
        if (words := load_thesaurus(code)) is not None and words.classes("loan") is not None
    }
    assert {"en", "it", "es", "de", "fr", "pt"} <= known


@pytest.mark.parametrize(
    ("text", "places"),
    [
        ("they threw in the towel", {1, 4}),
        ("the towel was thrown", {1, 3}),
        ("throw a b c d e f towel", set()),
        ("towel towel", set()),
    ],
)
def test_an_idiom_is_two_words_near_each_other_in_any_order(text: str, places: set[int]) -> None:
    idioms = Idioms(["# a note", "withdrawn: back out, throw*|threw towel"], "test")
    assert set(idioms.among(enumerate(text.split()))) == {(place, "withdrawn") for place in places}


@pytest.mark.parametrize("line", ["bid: one", "bid: one two three", "bid: on* two", "one two"])
def test_an_idiom_that_is_off_names_the_line(line: str) -> None:
    with pytest.raises(DataFileError, match=r"^mine:2: "):
        Idioms(["bid: make offer", line], "mine")


def test_the_network_is_told_of_idioms() -> None:
    tokens = candidates("Leeds have pulled the plug on Perin.").trace.tokens
    assert sum(named("idiom withdrawn")[0] in features for features in tokens) == 2


def test_each_item_of_a_long_round_up_may_be_covered_by_its_own_source() -> None:
    given = candidates("\n\n".join(["Leeds want Perin, the Mail reports."] * (2 * SLOTS + 1))).inputs()
    cited = given["cue.sort"][given["tie.cue"]] == SOURCE
    sources = given["cue.token"][given["tie.cue"]][cited]
    covers = given["cover.token"].reshape(-1, SLOTS)
    assert len(set(sources)) == 2 * SLOTS + 1
    assert (covers[given["token.sentence"][sources], given["tie.slot"][cited]] == sources).all()


def test_a_network_of_an_earlier_form_is_refused(tmp_path: Path) -> None:
    with np.load(network.network_files(SHIPPED)[0]) as stored:
        np.savez(tmp_path / "old.npz", **{name: stored[name] for name in stored if not name.startswith("wording")})
    with pytest.raises(DataFileError, match=r"earlier mercato.*train-network"):
        network.load_weights(tmp_path / "old.npz")


def test_networks_of_two_forms_are_refused(tmp_path: Path) -> None:
    weights = network.load_weights(network.network_files(SHIPPED)[0])
    np.savez(tmp_path / "weights-1.npz", **weights)
    np.savez(tmp_path / "weights-2.npz", **{**weights, "gist.bias": np.zeros(1)})
    with pytest.raises(DataFileError, match=r"not of one form.*train-network"):
        network.load_ensemble(tmp_path)


def test_people_clubs_and_figures_are_mentions_with_what_they_stand_for() -> None:
    values = {TEXT[m.start : m.end]: m.value for m in candidates(TEXT).trace.mentions}
    assert values["He"] is values["Perin"]
    assert values["Leeds"].name == "Leeds United"
    assert values["2027"] == "2027"
    assert values["£5m"] == Money(5e6, 5e6, "GBP")
    assert values["Mail"].name == "Daily Mail"


def test_a_bare_number_may_be_a_sum_and_a_conversion_is_none() -> None:
    found = candidates("Leeds offer €20m (£17m) for Perin, but Juventus want 25.")
    sums = [m.value for m in found.trace.mentions if isinstance(m.value, Money)]
    assert sums == [Money(20e6, 20e6, "EUR"), Money(25e6, 25e6, "EUR")]


def test_each_person_is_a_candidate_for_the_clubs_near_him() -> None:
    moves = {c.club.name: c.proposed is not None for c in candidates(TEXT).all if c.club}
    assert moves == {"Leeds United": True, "Juventus": False}


def test_an_unknown_name_may_be_a_club_but_not_its_own() -> None:
    moves = {(c.being.name, c.club.name) for c in candidates("Harry Winter is off to Quorley.").all if c.club}
    assert moves == {("Harry Winter", "Quorley")}


def test_annotations_become_answers() -> None:
    found = candidates(TEXT)
    gold = [{"kind": "contract", "person": "Perin", "club": "Juventus", "until": "2027-06"}]
    answers = example(found, gold)
    assert [found.all[at].kind for at in np.flatnonzero(answers["candidate.claimed"])] == [ClaimKind.CONTRACT]
    assert [found.all[at].club.name for at in np.flatnonzero(answers["candidate.home"] == 1)] == ["Juventus"]
    asked = answers["cue.token"][answers["tie.cue"][answers["tie.belongs"] != NOT_ASKED]]
    assert [found.at[token].value for token in asked] == ["2027"]  # the sources were left free


@pytest.mark.parametrize("piece", [1, 7, 2048])
def test_uneven_groups_are_reduced_alike_in_pieces_of_any_size(piece: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(network, "_PIECE", piece)
    dice = np.random.default_rng(1)
    x, groups = dice.normal(size=(30, 4)).astype(np.float32), dice.permutation(np.repeat([0, 2, 3, 5], [2, 24, 1, 3]))
    x[0] = 0  # the vector of features without weights
    steps = network.Ensemble([{"vocabulary": np.arange(30), "vectors": x}])
    (greatest,) = steps.pool(x[None], groups, 7)
    assert np.array_equal(greatest, [x[groups == group].max(0, initial=0) for group in range(7)])
    features, owners = dice.permutation(30), np.repeat(range(4), [2, 24, 1, 3])
    (sums,) = steps.bags(features, owners)
    assert np.allclose(sums, [x[features[owners == at]].sum(0) for at in range(4)], atol=1e-5)


def test_the_rules_decide_alone_about_a_table_of_names() -> None:
    register = reader().register
    pairs = islice(zip(register.people.values(), register.clubs.values(), strict=False), 150)
    text = "Leeds want Perin.\n\nThey met " + ", ".join(f"{p.name} ({c.name})" for p, c in pairs) + "."
    assert not candidates(text).all
    assert "Leeds United" in {claim.to.name for claim in reader().read(document(text)) if claim.to}


def test_the_rules_decide_alone_where_that_is_set(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_NETWORK", "none")
    alone = RuleReader(reader().register)
    assert alone.judge is None
    assert alone.read(document(TEXT))


def test_a_folder_without_a_network_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MERCATO_NETWORK", str(tmp_path))
    with pytest.raises(DataFileError, match=r"no network in it.*train-network"):
        RuleReader(reader().register)
    shutil.copy(network.network_files(SHIPPED)[0], tmp_path)
    (tmp_path / "record.json").write_text("{}", encoding="utf-8")
    with pytest.raises(DataFileError, match=r"record\.json"):
        load_judge(tmp_path)


def test_every_network_of_a_folder_has_an_equal_voice() -> None:
    given, ensemble = candidates(TEXT).inputs(), load_judge(SHIPPED).ensemble
    alone = (network.Ensemble([network.load_weights(path)]).scores(given) for path in network.network_files(SHIPPED))
    for together, one, other in zip(ensemble.scores(given), *alone, strict=True):
        assert not np.allclose(one, other, atol=0.01)
        assert np.allclose(together, (one + other) / 2, atol=1e-3)


def test_chances_follow_the_record() -> None:
    assert Record().chance(0.0) == 0.5
    assert Record(slope=2.0, offset=-1.0).chance(0.5) == 0.5
    assert Record().chance(9e9) <= 1.0


def test_what_is_unlikely_is_told_only_to_those_who_ask() -> None:
    made = document("Milan want Perin, Vlahovic and Chiesa, and Leeds and Everton have asked about all of them.")
    everything = RuleReader(reader().register, threshold=0.0).read(made)
    sure = RuleReader(reader().register, threshold=0.5).read(made)
    assert {claim.id for claim in sure} <= {claim.id for claim in everything}
    assert all(claim.confidence is None or claim.confidence >= 0.5 for claim in sure)


def test_every_field_that_the_network_sets_rests_on_words_of_the_text() -> None:
    samples, new = sample_set(), 0
    roles = {
        "person": "person",
        "to": "to",
        "from_": "from",
        "club": "club",
        "fee": "fee",
        "until": "until",
        "deal": "deal",
    }
    for made in map(samples.document, list(samples.gold)[::3]):
        known = {(c.kind, c.person, c.to): c for c in reader().proposed(made)[0]}
        for claim in reader().read(made):
            proposed = known.get((claim.kind, claim.person, claim.to))
            if claim.kind is ClaimKind.SPELL:
                continue
            new += proposed is None
            changed = {
                role
                for name, role in roles.items()
                if getattr(claim, name) not in (None, getattr(proposed, name, None))
            }
            changed |= {name for name in ("fee", "deal") if getattr(claim, name)}
            assert changed <= {e.role for e in claim.evidence}, claim
            assert all(made.text[e.span.start : e.span.end] == e.span.text for e in claim.evidence)
    assert new > 10


def test_a_goal_is_no_move_but_a_scorer_may_be_wanted() -> None:
    assert not reader().read(document("Cole Palmer was on target for Chelsea at Villa."))
    wanted = reader().read(document("Leeds want Chris Wood, who was on target for Burnley on Saturday."))
    assert [claim.to.name for claim in wanted if claim.to] == ["Leeds United"]


def test_a_match_report_full_of_old_moves_tells_none() -> None:
    text = """Brentford 2 Everton 1: Wissa wins it late

Yoane Wissa, who came from Lorient four years ago, scored in stoppage time as Brentford beat Everton on Saturday.

Former Burnley winger Dwight McNeil had put the visitors ahead, and Jordan Pickford denied Kevin Schade twice before
half-time. Mikkel Damsgaard headed the equaliser from a corner, and the hosts move up to ninth."""
    assert not [claim for claim in reader().read(document(text, "2025-03-02")) if claim.stage]


def test_documents_read_together_get_the_claims_that_they_get_alone() -> None:
    samples = sample_set()
    some = [found for text_id in islice(samples.gold, 0, None, 12) if (found := samples.document(text_id))]
    unweighed = (
        document("The weather was bad."),  # no candidate
        replace(document(TEXT), language="tr"),
        document(TEXT + " The pitch was heavy and few came to see the game." * (LONGEST // 50)),
    )
    documents = [*some[:3], *unweighed, *some[3:], document(TEXT)]
    together, alone = reader().read_batch(documents), [reader().read(one) for one in documents]
    assert [bool(claims) for claims in together[2:7]] == [True, False, False, True, True]
    for ours, theirs in zip(together, alone, strict=True):
        assert [replace(c, confidence=None) for c in ours] == [replace(c, confidence=None) for c in theirs]
        assert [c.confidence for c in ours] == pytest.approx([c.confidence for c in theirs], abs=2e-4)


@pytest.mark.parametrize(
    ("language", "news", "filler", "counts"),
    [
        ("en", "Leeds may want Tom Harkin.", "", True),
        ("en", "Leeds may want Tom Harkin.", " The weather was bad.", False),
        ("nl", "Ajax wil Tom Harkin.", " Het weer was erg slecht.", True),
    ],
)
def test_the_rules_vote_again_but_for_articles_like_those_learned_from(
    language: str, news: str, filler: str, counts: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = document(news + filler * 40, language=language)
    before = [claim.confidence for claim in reader().read(text)]
    monkeypatch.setattr("mercato.extraction.learned.votes.VOICE", 3.0)
    assert before
    assert ([claim.confidence for claim in reader().read(text)] != before) is counts
