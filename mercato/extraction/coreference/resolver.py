"""Who is meant: mentions of one document become people and clubs, settled with the register's facts and the date."""

from datetime import date
from itertools import chain, islice

from mercato.extraction.coreference.fitting import Fitting
from mercato.extraction.coreference.roll import Roll
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName, PersonName
from mercato.extraction.phrases.nodes import CLAUSE_MARKS, CLAUSE_WORDS, ClubMention, Node, NodeKind, PersonMention, Row
from mercato.register import Journalist, Person, Register
from mercato.register.index import fold_name

# Roles of the prepositions before somebody whom the sentence is not about.
_ASIDE_ROLES = frozenset(
    {"goal", "of", "partner", "against", "without", "agent", "former", "between", "place", "aside"}
)
_OFFICIALS = frozenset({"agent", "official", "owner"})
SHORT_FORM = 3  # letters that a given name shares with its short form: Dani and Daniel, Toni and Antonio
REACH = 200  # the people last spoken of, among whom a description is looked for: more than an article has


def _is_another(being: Being, mention: PersonMention, name: PersonName) -> bool:
    """ "Pedro Rocha, do Cruzeiro" and "Pedro, da Fiorentina": a first name at another club is another man."""
    short, long = sorted((fold_name(being.name).split(), fold_name(name.name).split()), key=len)
    clubs = {club.key for club, relation in mention.clubs if relation == "current"}
    return len(long) > 1 and short == long[:1] and bool(clubs and being.current) and clubs.isdisjoint(being.current)


def _is_named(being: Being, words: list[bytes], only: str | None) -> bool:
    """Whether one name is a part of the other, or both are of the `only` person of the register."""
    theirs = fold_name(being.name).split()
    short, long = (words, theirs) if len(words) < len(theirs) else (theirs, words)
    if short and set(short) <= set(long) and (len(short) > 1 or short[0] in (long[0], *long[-2:])):
        return True
    return not len(words) == 1 == len(theirs) and {person.id for person in being.people} == {only}


def _called(people: tuple[Person, ...], name: str) -> tuple[Person, ...]:
    """Those who may have this fuller name: Dujon Sterling is not Raheem, David Silva is not Jonathan David."""
    words = fold_name(name).split()
    if not words:
        return ()
    given, last = words[0][:SHORT_FORM], words[-1]

    def is_called(person: Person) -> bool:
        known = fold_name(" ".join((person.name, person.full_name, *(n.text for n in person.names))))
        return given in known and last in known.split()

    return tuple(filter(is_called, people))


class Resolver(Fitting):
    """Settles the mentions of one document in the order of the text."""

    def __init__(
        self,
        register: Register,
        day: date | None,
        elliptic: bool = False,
        prepositions: frozenset[str] = frozenset(),
    ) -> None:
        super().__init__(register, day)
        # Whether the language leaves out who acts.
        self.elliptic = elliptic
        self.prepositions = prepositions
        self._roll = Roll()
        self.beings = self._roll.beings  # in the order of the text
        self.recent: dict[Being, None] = {}  # in the order in which they were last spoken of
        self.recent_clubs: dict[str, ClubName] = {}  # likewise, by their keys
        self.last_plural_from: ClubName | None = None
        self.here: list[Being] = []
        # The players whom the headline names, and whom the paragraph has spoken of so far.
        self.headlined: list[Being] = []
        self.of_block: set[Being] = set()
        self.of_body: set[int] = set()
        # Where the sentence first speaks of each of those.
        self.starts: dict[int, int] = {}
        self.subjects: list[Being] = []
        self.in_clause: Being | None = None
        self.club_here: ClubName | None = None
        self.club_first: ClubName | None = None
        self.club_subject: ClubName | None = None
        # The number of the paragraph that is read, and the club that its sentences so far were about.
        self.block = 0
        self.opened = False
        self.club_of_block: ClubName | None = None
        # The first club that the paragraph names.
        self.first_of_block: ClubName | None = None
        # The club that earlier sentences were about: their first subject.
        self.club_spoken_of: ClubName | None = None
        self.spoken_of: Being | None = None
        # The club that the whole text is about, and the one that publishes it, by the register.
        self.main: ClubName | None = None
        self.publisher: ClubName | None = None
        # Pronouns that are objects only, in the language of the text.
        self.objects: frozenset[str] = frozenset()
        # The club that a heading stands for, in the paragraphs below it.
        self.section: ClubName | None = None

    # People

    def see(self, nodes: Row, block: int = 0, opens: bool = False) -> None:
        """Settles the mentions of a sentence of a block, from left to right; `opens`: it is a heading or a question."""
        self._open_sentence(block)
        aside = False
        teller = opening = False
        actor: Being | None = None
        alone: Being | None = None  # who alone can be the subject of all that stands before
        acted = False
        if nodes.people and nodes.has("officials"):
            self._relatives(nodes)
        before: Node | None = None
        for node in nodes:
            if node.kind is NodeKind.WORD and not node.categories:
                before = node
                continue
            governed = before is not None and before.kind is NodeKind.EVENT and self._ends_in_preposition(before)
            before = node
            acted = acted or node.kind is NodeKind.EVENT
            if node.key in CLAUSE_MARKS or not node.categories.isdisjoint(CLAUSE_WORDS):
                self.in_clause = None
                actor = None
                fragment = node is nodes[0] and not any(n.key == "," for n in nodes)
                aside = (aside or not (fragment or node.key in CLAUSE_MARKS)) and node.key not in (";", ":")
                if node is nodes[0]:
                    opening = True  # "If X leaves, Y is the plan": what is behind the comma is the sentence
                elif opening and node.key == ",":
                    aside = opening = False
            if node.kind is NodeKind.OUTLET and isinstance(node.value, Journalist):
                teller = True
            for mention in node.people:
                if teller and mention.pronoun and not self.here:
                    continue  # "Romano has used his line": the journalist's own
                if opens and mention.bare and mention.name is None and not (mention.pronoun or self.elliptic):
                    continue  # a headline's "South Korean striker" is whoever the text will name
                being = self._being(mention)
                if (
                    mention.pronoun
                    and node.key in self.objects
                    and being is not None
                    and (being is actor or (being is alone and not self.is_player(being)))
                ):
                    being = self._other_than(being) or being  # "Gasperini, who had him in Bergamo, wants him"
                if being is not None:
                    if node.role is None and not node.owner and actor is None:
                        actor = being
                    if not mention.pronoun:
                        alone = being if not (self.here or node.role or node.owner) else None
                    self._take_up(being, mention, node, opens, aside)
                for club, start, end in mention.club_spans:
                    self.first_spans.setdefault(club.key, (start, end))
                    self._recall_club(club)
            if node.clubs:
                alone = alone if node.role else None
                self._see_clubs(node, governed, acted)

    def _take_up(self, being: Being, mention: PersonMention, node: Node, opens: bool, aside: bool) -> None:
        """Notes that the sentence speaks of somebody."""
        about = node.role != "aside" and node.kind is not NodeKind.CLUB  # not "el Betis de Pellegrini"
        if not mention.pronoun and about:
            self.in_clause = being
        if being not in self.here and about:
            self.here.append(being)
            self.starts[id(being)] = mention.start
        if opens or (about and not aside and node.role not in _ASIDE_ROLES and being.role != "official"):
            self.subjects.append(being)
        mention.being = being
        self._recall(being)

    def _open_sentence(self, block: int) -> None:
        """Who and what the sentence before was about is spoken of; nobody is named yet."""
        if self.subjects:
            player = next((b for b in self.subjects if self.is_player(b)), None)
            known = self.spoken_of is not None and self.is_player(self.spoken_of)
            if player is not None or not known:
                self.spoken_of = player or self.subjects[0]
        elif self.here and (self.spoken_of is None or self.elliptic or self.opened):
            self.spoken_of = next((b for b in self.here if b.role == "player"), self.here[0])
        self.here = []
        self.starts = {}
        self.subjects = []
        if self.club_first is not None:
            self.club_spoken_of = self.club_first
        if self.club_subject is not None:
            self.club_of_block = self.club_subject
        self.opened = block != self.block  # what a paragraph begins with is what it is about
        if self.opened:
            self.of_block = set()
            self.block, self.club_of_block, self.first_of_block = block, None, None
        self.club_here = self.club_first = self.club_subject = None
        self.in_clause = None

    def _see_clubs(self, node: Node, governed: bool, acted: bool) -> None:
        """Settles the clubs of a node; `governed` by a preposition inside a step's words, `acted`: behind a step."""
        for club_mention in node.clubs:
            name = self._club(club_mention)
            if name is not None:
                club_mention.settled = name
                self.first_of_block = self.first_of_block or name
                if club_mention.name is not None:
                    self.first_spans.setdefault(name.key, (club_mention.start, club_mention.end))
                if node.role is None and not (node.owner or governed or club_mention.pronoun):
                    self.club_here = name
                    self.club_first = self.club_first or name
                    if not acted:
                        self.club_subject = self.club_subject or name
                if node.kind is NodeKind.CLUB and not club_mention.pronoun:
                    self._recall_club(name)

    def _relatives(self, nodes: list[Node]) -> None:
        """ "Badri Kvaratskhelia, the father,": what an apposition says somebody is."""
        for at, node in enumerate(nodes[:-2]):
            if node.kind is not NodeKind.PERSON or nodes[at + 1].key != "," or len(node.people) != 1:
                continue
            inside = nodes[at + 2 : at + 5]
            words = [n for n in inside if not (n.has("articles") or n.has("adjectives") or n.owner)]
            name = node.people[0].name
            if words and words[0].has("officials") and name is not None and not words[0].has("players"):
                node.people[0].role = "official"
        for before, comma, node in zip(nodes, nodes[1:], nodes[2:], strict=False):
            named = node.kind is NodeKind.PERSON and len(node.people) == 1 and node.people[0].name is not None
            if named and comma.key == "," and before.has("officials") and not before.has("players"):
                node.people[0].role = "official"  # "il suo agente, Beppe Riso,"

    def _ends_in_preposition(self, node: Node) -> bool:
        """ "rescindió con" + "la Juventus": the club is governed by a preposition inside the words for the step."""
        return " " in node.key and node.key.rsplit(" ", 1)[-1] in self.prepositions

    def headline_player(self) -> Being | None:
        """The player whom the headline names, if it is one alone."""
        return self.headlined[0] if len({id(b) for b in self.headlined}) == 1 else None

    def _other_than(self, actor: Being) -> Being | None:
        """Whom a pronoun means that cannot mean the one who acts: a player spoken of before."""
        before = chain([self.spoken_of], reversed(self.here), reversed(self.recent))
        return next((b for b in before if b is not None and b is not actor and self.is_player(b)), None)

    def _recall(self, being: Being) -> None:
        self.of_block.add(being)
        if being not in self.headlined or self.block:
            self.of_body.add(id(being))
        self.recent.pop(being, None)
        self.recent[being] = None

    def _being(self, mention: PersonMention) -> Being | None:
        if mention.name is not None:
            return self._named(mention, mention.name)
        if mention.indefinite or mention.plural:
            return None
        if mention.pronoun:
            if self.in_clause is not None or self.here:
                return self.in_clause or self.here[0]
            return self.spoken_of or next(reversed(self.recent), None)
        fitting = [being for being in self._within_reach() if self._fits(mention, being)]
        if not fitting:
            return None
        if mention.countries and mention.role == "player" and mention.age is None:
            fitting = self._countrymen(mention, fitting)
        clubs = {club.key for club, relation in mention.clubs if relation in ("current", "employer")}
        only = self.headline_player()
        if fitting[0] not in self.of_block and id(only) in self.of_body and only in fitting:
            fitting.insert(0, only)  # "the player", in a paragraph that has named nobody yet
        same = [b for b in fitting if b in self.here]  # "Perin became the latest Juventus player"
        elsewhere = clubs and all((known := self.known_club(b)) and known.key not in clubs for b in same)
        among = fitting if elsewhere else same
        being = next((b for b in among if clubs and self._is_at(b, clubs)), (same or fitting)[0])
        self._learn(being, mention)
        return being

    def _within_reach(self) -> list[Being]:
        """Whom a description may mean, the latest first; the headline's player however long ago he was named."""
        near = list(islice(reversed(self.recent), REACH))
        only = self.headline_player()
        return near if only is None or only in near else [*near, only]

    def _named(self, mention: PersonMention, name: PersonName) -> Being:
        being = self.known(name)
        if being is None or _is_another(being, mention, name):
            being = Being(name.name, name.people, first=(mention.start, mention.end))
        elif len(name.name) > len(being.name):
            being.name, being.people = name.name, name.people or _called(being.people, name.name)
        people = name.people if len(name.name) >= len(being.name) else _called(name.people, being.name)
        if people and len(being.people) != 1:
            being.people = people
        self._roll.note(being)
        self._learn(being, mention)
        being.people = self._narrow(being)
        if not being.people and (there := self.namesake_at_club(being)):
            being.people = there
            self._roll.note_by_each_word(being)  # any other form of that person's name may follow
        roles = {person.role for person in being.people}
        if being.role == "player" and not being.positions and roles and roles <= _OFFICIALS:
            being.role = "official"
        return being

    def known(self, name: PersonName) -> Being | None:
        """The last being of whom the name may speak; for a lone surname a player before a relative of his."""
        words = fold_name(name.name).split()
        if not words:
            return None  # signs only: nobody can be told by them
        only = name.people[0].id if len(name.people) == 1 else None
        official = None
        for being in self._roll.candidates(words, only):
            if _is_named(being, words, only):
                if len(words) > 1 or being.role != "official":
                    return being
                official = official or being
        return official

    def _learn(self, being: Being, mention: PersonMention) -> None:
        if mention.age is not None:
            being.age = mention.age
        being.positions.update(mention.positions)
        being.countries.update(mention.countries)
        if mention.role != "player":
            being.role = mention.role
        for club, relation in mention.clubs:
            span = mention.words_of(club)
            if relation == "current":
                being.at(club, span, 2)
            elif relation == "former":
                being.former.add(club.key)
            elif relation == "employer":
                being.employer = club
                being.at(club, span, 2)

    # Clubs

    def _recall_club(self, club: ClubName) -> None:
        self.recent_clubs.pop(club.key, None)
        self.recent_clubs[club.key] = club

    def _club(self, mention: ClubMention) -> ClubName | None:
        if mention.name is not None:
            return mention.name
        if mention.plural or mention.relation is not None:
            return None
        if mention.pronoun:
            known = self.club_here or self.club_spoken_of
            return known or next(reversed(self.recent_clubs.values()), None)
        if not (mention.competition or mention.country or mention.city) and (self.club_here or self.club_spoken_of):
            return self.club_here or self.club_spoken_of
        fitting = [club for club in reversed(self.recent_clubs.values()) if self._club_fits(mention, club)]
        owned = (club for club in fitting if any(being.current.get(club.key) for being in self.here))
        return next(owned, fitting[0] if fitting else None)
