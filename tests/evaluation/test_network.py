"""Training of the reader's network."""

from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
import pytest

pytest.importorskip("torch", reason="only training needs PyTorch")

import torch

from mercato.errors import Misused
from mercato.evaluation.network.descent import batches, by_text, first_model, train
from mercato.evaluation.network.examples import example
from mercato.evaluation.network.fitting import Recipe, blended, compacted, how_often, train_network, visits_by_set
from mercato.evaluation.network.loss import discord, read
from mercato.evaluation.network.model import Model, Settings, batch_of
from mercato.evaluation.network.muon import Muon
from mercato.evaluation.network.word_vectors import load_encoder, word_vectors
from mercato.evaluation.runner import gold_folder_sets, sample_set
from mercato.evaluation.training import is_kept_aside
from mercato.extraction import RuleReader
from mercato.extraction.learned import network
from mercato.extraction.learned.inputs.features import named
from mercato.extraction.learned.inputs.layout import Inputs
from mercato.extraction.learned.judge import SHIPPED, load_judge
from mercato.extraction.learned.layers import scores
from tests.extraction.reading import candidates, document, reader

pytestmark = pytest.mark.long

TEXT = "Leeds want Perin.\n\nHe is at Juventus until 2027, who ask for £5m, the Mail reports."


def trained(examples: list[Inputs], settings: Settings, *start: Any, **pretrained: Any) -> Model:
    return train(first_model(examples, settings, *start, **pretrained), examples)


def applied(model: Model) -> network.Ensemble:
    return network.Ensemble([model.weights()])


def test_training_learns_repeats_itself_and_is_applied_by_numpy_as_by_pytorch() -> None:
    examples = [
        example(candidates(text), [{"kind": "move", "person": "Perin", "to": to, "stage": "talks"}])
        for text, to in ((TEXT, "Leeds"), ("Perin and Vlahovic beat Roma. Lazio have called.", "Lazio"))
    ]
    model, again = (trained(examples, Settings(epochs=30, fewest=1)) for _ in range(2))
    assert all(np.array_equal(weight, again.weights()[name]) for name, weight in model.weights().items())
    batch = batch_of(examples)
    together, _ = scores(model, batch)
    assert (together.claimed > 0).tolist() == (batch["candidate.claimed"] == 1).tolist()
    alone = [applied(model).scores(given) for given in examples]
    for ours, *theirs in zip(together, *alone, strict=True):
        assert np.allclose(ours.detach().numpy(), np.concatenate(theirs), atol=0.03)


def test_fine_tuning_learns_the_new_and_keeps_the_old() -> None:
    new = example(candidates("Perin zorbles Lazio."), [{"kind": "stay", "person": "Perin", "stage": "talks"}])
    shipped = network.load_weights(network.network_files(SHIPPED)[0])
    before, after = (
        network.Ensemble([shipped]),
        applied(trained([new], Settings(epochs=30, rate=1e-3, fewest=1), shipped)),
    )
    stay, old = new["candidate.claimed"].argmax(), candidates(TEXT).inputs()
    assert before.scores(new).claimed[stay] < 0 < after.scores(new).claimed[stay]
    assert np.corrcoef(before.scores(old).claimed, after.scores(old).claimed)[0, 1] > 0.7


def test_two_readings_cost_more_only_where_they_differ() -> None:
    given = [example(candidates(TEXT), [{"kind": "move", "person": "Perin", "to": "Leeds", "stage": "talks"}])]
    model, batch = trained(given, Settings(epochs=1, fewest=1)), batch_of(given)
    assert discord(read(model, batch)[0], read(model, batch)[0], batch).item() == 0
    learner = model.learner(np.arange(len(model.vocabulary)), seed=1)
    assert discord(read(learner, batch)[0], read(learner, batch)[0], batch).item() > 0


def test_words_are_pushed_the_way_that_misleads_and_names_are_never_hidden() -> None:
    given = [example(candidates(TEXT), [{"kind": "move", "person": "Perin", "to": "Leeds", "stage": "talks"}])]
    model, batch = trained(given, Settings(epochs=3, fewest=1, words_lost=1.0)), batch_of(given)
    _, lost = read(model, batch)
    model.pushes = 0.05 * by_text(torch.autograd.grad(lost, model.words)[0], batch["token.text"])
    assert read(model, batch)[1] > lost
    named = (batch["party.number"][batch["token.party"]] > 0)[batch["feature.token"]]
    assert named.any()
    assert (model.blurred(batch)["feature.id"] >= 0).tolist() == named.tolist()


def test_a_blend_lies_between_and_new_features_come_from_zero() -> None:
    before = {"vocabulary": np.array([-1, 7]), "vectors": np.array([[0.0], [4.0]]), "a.bias": np.array([8.0])}
    after = {"vocabulary": np.array([-1, 3, 7]), "vectors": np.array([[0.0], [4.0], [8.0]]), "a.bias": np.array([0.0])}
    mean = blended(before, after, keep=0.25)
    assert (mean["vectors"].ravel().tolist(), mean["a.bias"].tolist()) == ([0, 3, 7], [2])


def test_what_is_learned_of_a_word_holds_for_one_that_the_encoder_puts_beside_it() -> None:
    meanings = {"zorble": [1, 0, 0], "quaff": [1, 0, 0.1], "blick": [0, 1, 0], "snerd": [0, 1, 0.1]}
    texts = [f"Leeds {word} Perin." for word in meanings]
    move = [{"kind": "move", "person": "Perin", "to": "Leeds"}]
    given = [example(candidates(text), gold) for text, gold in zip(texts, (move, move, [], []), strict=True)]
    vectors = word_vectors(
        zip(map(document, texts), given, strict=True), lambda words: np.array([meanings[word] for word in words])
    )
    assert set(vectors.vocabulary[1:]) == set(named(*(f"en {word}" for word in meanings)))  # and no name
    model = trained(given[::2], Settings(epochs=60, fewest=2, words_lost=0), pretrained=vectors)
    like_the_first, like_the_third = (applied(model).scores(one).claimed[0] for one in given[1::2])
    assert like_the_first > 0 > like_the_third


def test_an_encoder_gives_each_word_its_own_vector_whatever_it_is_read_with(tmp_path: Path) -> None:
    transformers = pytest.importorskip("transformers", reason="only training with --encoder needs it")
    with pytest.raises(Misused, match=r"(?s)--encoder .* leave it out"):
        load_encoder(str(tmp_path))
    pieces = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "bid", "loan", "##s"]
    (tmp_path / "vocab.txt").write_text("\n".join(pieces), encoding="utf-8")
    sizes = {"vocab_size": len(pieces), "hidden_size": 12, "num_hidden_layers": 1, "intermediate_size": 8}
    transformers.BertModel(transformers.BertConfig(**sizes)).save_pretrained(tmp_path)
    encode, words = load_encoder(str(tmp_path)), ["loans", "bid", "bids", "loan"]
    assert np.allclose(encode(words), [encode([word])[0] for word in words], atol=1e-5)
    assert len(np.unique(encode(words), axis=0)) == len(words)


def test_each_text_is_read_once_at_first_and_later_as_often_as_it_is_due() -> None:
    epochs = batches(np.array([10, 10, 10]), np.array([0.25, 1, 3]), Settings(epochs=8), np.random.default_rng(1))
    times = [np.bincount(np.concatenate(epoch), minlength=3) for epoch in epochs]
    assert (times[0].tolist(), sum(times[4:]).tolist()) == ([1, 1, 1], [1, 4, 12])


def test_a_set_four_times_as_large_counts_twice_as_much() -> None:
    assert how_often(400_000, stressed=False) == pytest.approx(2 * how_often(1_600_000, stressed=False))
    assert how_often(10, stressed=False) == how_often(1_000, stressed=False) < how_often(10, stressed=True)


def test_beside_a_new_set_the_others_are_only_rehearsed() -> None:
    tokens = {"old": 400_000, "mine": 400_000}
    usual, later = visits_by_set(tokens, Recipe()), visits_by_set(tokens, Recipe(new=("mine",)))
    assert 0 < later["old"] < usual["old"] == usual["mine"] < later["mine"]
    with pytest.raises(Misused, match=r"--new mine: no such set"):
        train_network([sample_set()], reader(), Recipe(new=("mine",)), print)


def test_a_set_to_be_stressed_must_be_there() -> None:
    with pytest.raises(Misused, match=r"--stress mine: no such set. Name one of samples"):
        train_network([sample_set()], reader(), Recipe(stressed=("mine",)), print)


def test_rare_features_are_rounded_coarsely_and_those_of_one_text_forgotten() -> None:
    vectors = np.random.default_rng(1).normal(size=(4, 64))
    small = compacted({"vocabulary": np.array([-1, 3, 5, 7]), "vectors": vectors}, Counter({3: 1, 5: 2, 7: 9000}))
    assert small["vocabulary"].tolist() == [-1, 5, 7]
    rare, common = abs(small["vectors"][1:] - vectors[2:]).max(1)
    assert common < 0.05 < rare


def test_fine_tuning_leaves_the_vectors_of_rare_features_alone() -> None:
    given = [example(candidates(text), []) for text in ("Leeds have Perin.", "Leeds have sold Perin.")]
    start = trained(given, Settings(epochs=1, fewest=1)).weights()
    tuned = trained(given, Settings(epochs=5, fewest=2, decay=0), start).weights()
    moved = start["vocabulary"][(start["vectors"] != tuned["vectors"]).any(1)]
    assert [id_ in moved for id_ in named("en have", "en sold")] == [True, False]


def test_several_networks_are_trained_and_take_the_place_of_a_folders_own(tmp_path: Path) -> None:
    (tmp_path / "weights.npz").write_bytes(b"of an earlier run")
    (tmp_path / "briefs.npz").write_bytes(b"fitted to those")
    (parts,) = gold_folder_sets(Path(__file__).parents[2] / "corpus" / "parts", None)
    # The case tables are learned from anyway; chances need texts that are kept aside.
    sets = [replace(parts, gold={id_: claims for id_, claims in parts.gold.items() if is_kept_aside(id_)})]
    rules = RuleReader(reader().register, judge=False)
    result = train_network(sets, rules, Recipe(epochs=1, networks=2, compact=True), print)
    result.write(tmp_path)
    assert load_judge(tmp_path).record == result.record
    members = (network.Ensemble([network.load_weights(path)]) for path in network.network_files(tmp_path))
    one, other = (member.scores(candidates(TEXT).inputs()) for member in members)
    assert not np.allclose(one.claimed, other.claimed, atol=0.01)
    assert result.texts["variants/round_ups"] > 0


@pytest.mark.parametrize("quoted", ["zorble", "quaff"])
def test_the_words_that_are_quoted_for_a_stage_are_marked_and_their_sentence_heeded(quoted: str) -> None:
    text = "Leeds zorble Perin. Leeds quaff Perin."
    found = candidates(text)
    given = example(found, [{"kind": "move", "person": "Perin", "to": "Leeds", "stage": "bid", "rationales": [quoted]}])
    told = applied(trained([given], Settings(epochs=40, fewest=1))).scores(given)
    word, tie = told.wording.max(1).argmax(), told.heeded[given["tie.candidate"] == 0].argmax()
    assert text[slice(*found.trace.spans[word])] == quoted
    assert given["token.sentence"][given["cue.token"][given["tie.cue"][tie]]] == given["token.sentence"][word]


def test_muon_steps_as_that_of_pytorch_does() -> None:
    torch.manual_seed(1)
    ours = [torch.randn(shape) for shape in ((48, 32), (32, 48), (48, 32))]
    before, theirs = [matrix.clone() for matrix in ours], [matrix.clone() for matrix in ours]
    optimizers = Muon(ours, 0.1, 0.1), torch.optim.Muon(theirs, 0.1, 0.1, adjust_lr_fn="match_rms_adamw")
    for _ in range(3):
        for one, other in zip(ours, theirs, strict=True):
            one.grad = other.grad = torch.randn(one.shape)
        for optimizer in optimizers:
            optimizer.step()
    for one, other, start in zip(ours, theirs, before, strict=True):
        assert (one - other).norm() < 0.03 * (other - start).norm()
