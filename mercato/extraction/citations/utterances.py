"""Who says what in a text: each quotation and each piece of reported speech, with its speaker."""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, takewhile
from typing import NamedTuple

from mercato.extraction.citations.quotations import Quotation, quotations
from mercato.extraction.grammar.language import Language
from mercato.extraction.grammar.speech import Act, Cue, Speech, speech_of
from mercato.extraction.grammar.word_lists import any_of
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import club_ref
from mercato.extraction.mentions.sentences import Sentence
from mercato.extraction.phrases.nodes import Node, NodeKind, Row
from mercato.model import Document, Link, LinkKind

_VERBS = (Act.SAYS, Act.TELLS, Act.ANNOUNCES, Act.ACCORDING)
_POSTS = ("officials", "coaches")
PARTING = frozenset(",;:–—-")
"""The marks between clauses."""
_BEHIND = 3  # words between a verb and the speaker behind it: ", sagte am Abend Sportchef X"
_NOUN_BEHIND = 16  # characters: ", writes the local paper"
_TAG = re.compile(r",.|.. ?[,–—-]")  # at the end of a quotation: a comma inside or outside its mark, or a dash
_APPOSED = 4  # nodes between a post and the name of who has it: "the agent of Declan Rice, Tom Smith"


class Speaker(NamedTuple):
    """Somebody who speaks. An outlet or a journalist has no `voice`: the chain of sources tells of those."""

    voice: Link | None
    being: Being | None = None
    is_club: bool = False


class Utterance(NamedTuple):
    """Characters that a speaker answers for: his own words, or reported speech."""

    start: int
    end: int
    speaker: Speaker
    is_direct: bool = False


class OwnWords(NamedTuple):
    """A sentence with the writer's own nodes and cues, and the quotations that reach into it."""

    row: Sentence
    nodes: list[Node]
    cues: list[Cue]
    quotations: list[Quotation]


class Utterances:
    """Reads a document sentence by sentence. Who has spoken last goes on speaking until another is named."""

    def __init__(self, document: Document, language: Language, read: Sequence[tuple[Sentence, Row]]) -> None:
        self._document, self._text = document, document.text
        self._media = any_of(language.words["outlet_nouns"] | language.words["reporter_nouns"])
        self._last: Speaker | None = None
        self._subject_met: Node | None = None  # whom the writer has named last as a subject
        self._staff_met: Node | None = None  # and the last of those who is no player
        self.sentences = list(_own_words(document.text, speech_of(language.code), read))
        self.said: list[list[Utterance]] = []
        """For each sentence the quotations that reach into it, then its reported speech, the innermost first."""
        spoken = [self._hear(sentence) for sentence in self.sentences]
        self._deal_out_quotations(spoken)

    def _hear(self, sentence: OwnWords) -> Speaker | None:
        """Notes a sentence's reported speech; who speaks in it."""
        said = [one for cue in sentence.cues if cue.act in _VERBS and (one := self._reported(sentence, cue))]
        self.said.append(said[::-1])
        speaker = said[0].speaker if said else self._beside_quotation(sentence)
        self._last = speaker or self._last
        named = [node for node in sentence.nodes if _is_named_subject(node)]
        staff = (node for node in named if (being := node.people[0].being) and being.role != "player")
        self._subject_met, self._staff_met = next(iter(named), self._subject_met), next(staff, self._staff_met)
        return speaker

    def _deal_out_quotations(self, spoken: list[Speaker | None]) -> None:
        """Each to who speaks in one of its sentences, else to who has spoken in the sentence before."""
        heard: dict[Quotation, Speaker] = {}
        carried: dict[Quotation, Speaker] = {}
        last = None
        for sentence, speaker in zip(self.sentences, spoken, strict=True):
            last = speaker or (last if sentence.quotations else None)
            if last is not None:
                for quotation in sentence.quotations:
                    (heard if speaker else carried).setdefault(quotation, last)
        speakers = carried | heard
        for sentence, said in zip(self.sentences, self.said, strict=True):
            said[:0] = [
                Utterance(*one, speakers[one], is_direct=True) for one in sentence.quotations if one in speakers
            ]

    def _beside_quotation(self, sentence: OwnWords) -> Speaker | None:
        """Who is named behind a quotation, or before its colon, though the table lacks the word for his speaking."""
        row, nodes = sentence.row, sentence.nodes
        if not sentence.quotations or self._media.search(" ".join(self._text[n.start : n.end] for n in nodes)):
            return None
        first = sentence.quotations[0]
        named = [at for at, node in enumerate(nodes) if _is_named_subject(node)]
        if len(named) != 1:
            return None
        if first.start <= row.start:
            return self._speaker(sentence, named[0]) if _TAG.match(self._text, first.end - 2) else None
        if not self._text[row.start : first.start].rstrip().endswith(":"):
            return None
        speaker = self._speaker(sentence, named[0])
        is_topic = self._last and speaker and speaker.being and speaker.being.role == "player"
        return None if is_topic else speaker  # in an interview a player's name may head the next answer

    def _reported(self, sentence: OwnWords, cue: Cue) -> Utterance | None:
        """What a verb of speech reports: the rest of its sentence, or all of it where the verb is a tag at the end."""
        row, nodes = sentence.row, sentence.nodes
        behind = [node for node in nodes if node.start >= cue.end]
        if cue.act is Act.TELLS and not sentence.quotations and all(n.kind is not NodeKind.OUTLET for n in behind[:2]):
            return None
        clause = _clause_start(sentence, cue)
        at = self._subject(sentence, cue, clause)
        subject = nodes[at] if at is not None else None
        if self._is_of_media(cue, clause, subject):
            speaker: Speaker | None = Speaker(None)
        elif at is None:
            speaker = self._last if sentence.quotations and cue.act is not Act.ACCORDING else None
        elif not sentence.quotations and not _is_plain(nodes[at], cue):
            return None
        else:
            speaker = self._speaker(sentence, at)
        if speaker is None:
            return None
        opening = [node for node in nodes if clause <= node.start < cue.start]
        is_tag = clause > row.start and (subject is None or subject.start >= clause) and not any(map(joins, opening))
        if is_tag and all(node.kind is not NodeKind.EVENT for node in behind):
            return Utterance(row.start, row.end, speaker)
        told = takewhile(lambda node: not _ends_report(node), behind)
        return Utterance(cue.start, max((node.end for node in told), default=cue.end), speaker)

    def _is_of_media(self, cue: Cue, clause: int, subject: Node | None) -> bool:
        """Whether "the paper" or "the reporter" speaks, whoever else stands near."""
        if subject is not None and clause <= subject.start < cue.start:
            return bool(self._media.search(self._text, clause, subject.end))
        return bool(self._media.search(self._text, clause, cue.end + _NOUN_BEHIND))

    def _subject(self, sentence: OwnWords, cue: Cue, clause: int) -> int | None:
        """Where the one stands who speaks: before the verb in its clause, right behind it, or at the beginning."""
        nodes = sentence.nodes
        behind = next((at for at, n in enumerate(nodes) if n.end > cue.end and _may_speak(n, any_role=True)), None)
        if behind is not None and len(self._text[cue.end : nodes[behind].start].split()) > _BEHIND:
            behind = None
        if cue.act is Act.ACCORDING:
            return behind if behind is not None and "," not in self._text[cue.end : nodes[behind].start] else None
        before = [at for at, node in enumerate(nodes) if node.end <= cue.start]
        subjects = [at for at in before if _may_speak(nodes[at])]
        is_inverted = behind is not None and _may_speak(nodes[behind])
        if own := [at for at in subjects if nodes[at].start >= clause]:
            return own[-1]
        if behind is not None and is_inverted and nodes[behind].kind is NodeKind.OUTLET and cue.act is not Act.TELLS:
            return behind
        if len(before) > 2 and nodes[before[-1]].key == nodes[before[-3]].key == "," and _is_named(nodes[before[-2]]):
            return before[-2]  # "the president, Herbert Hainer, says"
        if any(nodes[at].has("relatives") for at in before if nodes[at].start >= clause):
            return next((at for at in reversed(before) if _may_speak(nodes[at], any_role=True)), None)
        follows_quote = any(one.end <= cue.start for one in sentence.quotations)
        closes = all(node.kind is not NodeKind.EVENT for node in nodes[len(before) + 1 :])
        if is_inverted and (follows_quote or (closes and clause > sentence.row.start)):
            return behind
        return subjects[0] if subjects and not follows_quote else None

    def _speaker(self, sentence: OwnWords, at: int) -> Speaker | None:
        """Whom a node stands for."""
        nodes = sentence.nodes
        if nodes[at].kind is NodeKind.CLUB and at + 1 < len(nodes) and _is_named(nodes[at + 1]):
            at += 1  # "der Mainzer Trainer Bo Svensson"
        node = nodes[at]
        if node.kind is NodeKind.OUTLET:
            return Speaker(None)
        if node.kind is NodeKind.CLUB:
            club = club_ref(node.clubs[0].settled)
            return Speaker(self._voice(club.name, club.id, node, node), is_club=True) if club else None
        if _has_post(node):
            return Speaker(self._voice(self._text[node.start : node.end], None, node, node))
        if _is_named(node):
            return self._person(node, node)
        if node.people and node.people[0].role == "player":
            return self._person(self._meant(sentence, node), node)
        apposed = (n for n in nodes[at + 1 : at + 1 + _APPOSED] if _is_named_subject(n))
        if named := next(apposed, None):
            return self._person(named, named)
        return self._by_post(nodes, at)

    def _meant(self, sentence: OwnWords, node: Node) -> Node:
        """Who "he" is that speaks: whom the writer has named last as a subject, not whom the news is about."""
        if not node.people[0].pronoun:
            return node
        here = (n for n in sentence.nodes if n.end <= node.start and _is_named_subject(n))
        return next(here, self._subject_met or node)

    def _person(self, meant: Node, words: Node) -> Speaker | None:
        being = meant.people[0].being
        return Speaker(self._voice(being.name, being.ref.id, words, words), being) if being else None

    def _by_post(self, nodes: list[Node], at: int) -> Speaker | None:
        """ "the director" is who has spoken last; "his agent" and "l'agente di Perin" are called by these words."""
        first = last = at
        while first and (nodes[first - 1].owner or nodes[first - 1].key == "'s" or nodes[first - 1].has("former")):
            first -= 1
        if at + 2 < len(nodes) and nodes[at + 2].role == "of":
            last = at + 2
        if first < last:
            words = self._text[nodes[first].start : nodes[last].end]
            return Speaker(self._voice(words, None, nodes[first], nodes[last]))
        if self._last is not None and self._last.being is not None:
            return self._last
        return self._person(self._staff_met, nodes[at]) if self._staff_met else None

    def _voice(self, name: str, id_: str | None, first: Node, last: Node) -> Link:
        return Link(LinkKind.VOICE, name, id_, self._document.span(first.start, last.end))


def _own_words(text: str, speech: Speech, read: Sequence[tuple[Sentence, Row]]) -> Iterator[OwnWords]:
    for _, block in groupby(read, key=lambda pair: pair[0].block):
        sentences = list(block)
        quoted = list(quotations(text, sentences[0][0].start, sentences[-1][0].end))
        for row, nodes in sentences:
            first = bisect_right(quoted, row.start, key=lambda one: one.end)
            some = quoted[first : bisect_left(quoted, row.end, key=lambda one: one.start)]
            cues = speech.cues(text, row.start, row.end)
            yield OwnWords(row, _outside(nodes, some), _outside(cues, some), some)


def _outside[Part: (Node, Cue)](parts: Iterable[Part], quoted: list[Quotation]) -> list[Part]:
    return [part for part in parts if not any(one.start <= part.start < one.end for one in quoted)]


def _clause_start(sentence: OwnWords, cue: Cue) -> int:
    """Behind the last comma or quotation before a verb."""
    marks = (node.end for node in sentence.nodes if node.key in PARTING)
    return max(end for end in (sentence.row.start, *marks, *(q.end for q in sentence.quotations)) if end <= cue.start)


def _ends_report(node: Node) -> bool:
    """Whether the writer speaks again behind a word: "but", "despite", "amid"."""
    is_amid = node.has("amid") and not node.has("prep")
    return is_amid or node.key == ";" or node.has("contrasts") or node.has("background")


def joins(node: Node) -> bool:
    """Whether a word may join two clauses."""
    return node.has("conjunctions") or node.has("contrasts")


def _is_plain(subject: Node, cue: Cue) -> bool:
    """Whether reported speech may be put in somebody's mouth: too often "he" and "the winger" are another."""
    if subject.kind is NodeKind.CLUB:
        return cue.act is Act.ANNOUNCES
    if subject.kind is NodeKind.PERSON:  # behind "announce" stands who is announced
        return _is_named(subject) and not (cue.act is Act.ANNOUNCES and subject.start > cue.start)
    return True


def _is_named(node: Node) -> bool:
    return bool(node.people) and node.people[0].name is not None


def _is_named_subject(node: Node) -> bool:
    return _is_named(node) and _may_speak(node)


def _may_speak(node: Node, *, any_role: bool = False) -> bool:
    """Whether a node is somebody, and not governed by a preposition."""
    if (node.owner and not _has_post(node)) or (node.role is not None and not any_role):
        return False
    return node.kind in (NodeKind.PERSON, NodeKind.CLUB, NodeKind.OUTLET) or any(map(node.has, _POSTS))


def _has_post(node: Node) -> bool:
    """Whether a possessor has been joined with who works for him: "Vidal's agent"."""
    return node.owner and bool(node.people) and node.end - node.people[-1].end > len("'s")
