"""What words mean before any training: the vectors that a pretrained multilingual encoder gives them.

Most words of the annotated texts are seen too seldom to be learned. In the encoder's space they lie beside their
synonyms and translations (Reimers and Gurevych, 2020), so what is learned of one holds for the others. Training
learns a linear map from that space and stores the result with each word: reading needs no encoder.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

import numpy as np

from mercato.errors import Misused, needing
from mercato.extraction.learned.inputs.features import of_words
from mercato.extraction.learned.inputs.layout import Inputs, Ints
from mercato.extraction.learned.layers import Array
from mercato.extraction.learned.network import UNKNOWN
from mercato.model import Document

Encoder = Callable[[Sequence[str]], Array]
"""Gives each word a row of numbers."""

_WORD = re.compile(r"[^\W\d_]+")
_WIDTH = 192  # principal components that are kept
_WHITENING = 0.35  # 0.5 would make them all equally loud
_TOGETHER = 200  # words


class WordVectors(NamedTuple):
    """A vector of length one for each feature of a sorted vocabulary; zeros for the first, which is all others."""

    vocabulary: Ints
    vectors: Array


NO_VECTORS = WordVectors(np.array([UNKNOWN]), np.zeros((1, 1), np.float32))


def word_vectors(texts: Iterable[tuple[Document, Inputs]], encode: Encoder) -> WordVectors:
    """The vectors of all words that the network sees of some documents; names are hidden from it, and get none."""
    words: dict[int, str] = {}
    counts: Counter[int] = Counter()
    for document, given in texts:
        features, seen = of_words(document.language or "en"), set(given["feature.id"].tolist())
        for word in set(_WORD.findall(document.text)):
            if (spelling := features(word)[0]) in seen:
                words[spelling] = max(word, words.get(spelling, ""))  # in small letters, if ever written so
                counts[spelling] += 1
    vocabulary = sorted(words)
    vectors = _whitened(encode([words[id_] for id_ in vocabulary]), np.sqrt([counts[id_] for id_ in vocabulary]))
    return WordVectors(np.array([UNKNOWN, *vocabulary]), np.pad(vectors, ((1, 0), (0, 0))).astype(np.float32))


def _whitened(vectors: Array, weights: Array) -> Array:
    """Centred, and with the loudest directions damped: those tell frequency, not meaning (Mu and Viswanath, 2018)."""
    vectors = _unit(vectors)
    vectors -= vectors.mean(0)
    variances, axes = np.linalg.eigh(np.cov(vectors.T, aweights=weights))
    return _unit(vectors @ axes[:, -_WIDTH:] / variances[-_WIDTH:].clip(1e-9) ** _WHITENING)


def _unit(vectors: Array) -> Array:
    return vectors / np.linalg.norm(vectors, axis=1, keepdims=True)


def load_encoder(name: str) -> Encoder:
    """A sentence encoder by its folder, or by its name on the Hugging Face Hub, from where it is then downloaded.

    Raises NotInstalled without the package `transformers`, Misused where no such encoder can be had.
    """
    with needing("--encoder", "torch transformers"):
        import torch
        from transformers import AutoModel, AutoTokenizer
    try:
        model, tokenizer = AutoModel.from_pretrained(name), AutoTokenizer.from_pretrained(name)
    except (OSError, ValueError) as fault:
        raise Misused(f"--encoder {name}: {fault} Give a model's folder or its name, or leave it out.") from fault

    def encode(words: Sequence[str]) -> Array:
        pieces = tokenizer(list(words), truncation=True)["input_ids"]
        lengths = np.array([len(some) for some in pieces])
        vectors = np.empty((len(words), model.config.hidden_size), np.float32)
        with torch.no_grad():
            for length in np.unique(lengths):  # words of as many pieces need no padding
                alike = np.flatnonzero(lengths == length)
                for some in np.array_split(alike, 1 + len(alike) // _TOGETHER):
                    vectors[some] = model(torch.tensor([pieces[at] for at in some])).last_hidden_state.mean(1).numpy()
        return vectors

    return encode
