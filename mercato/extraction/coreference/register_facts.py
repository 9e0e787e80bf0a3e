"""What the register says of a document's people on its day: whose player somebody is, whom a coach works for."""

from datetime import date, timedelta

from mercato.extraction.grammar.tokens import Offsets
from mercato.extraction.grammar.word_lists import namesakes
from mercato.extraction.mentions.beings import Being
from mercato.extraction.mentions.names import ClubName
from mercato.extraction.phrases.nodes import ClubMention
from mercato.register import CareerSpell, Person, Register
from mercato.register.index import fold_name

_STAFF = frozenset({"coach", "director"})
_YOUNGEST = 14  # years of age at which transfer news begins to speak of somebody
_GROWN = 19  # and at which a surname alone may do, with no club of his in the text
_STILL_PLAYING = 33  # up to which hardly a player is made a coach
_APPRENTICESHIP = timedelta(days=2 * 365)  # the register lacks most first posts, with youths or as an assistant


def _is_staff(person: Person, spell: CareerSpell) -> bool:
    return person.role in _STAFF or not spell.flags.isdisjoint(_STAFF)


class RegisterFacts:
    """Looks facts up for one document."""

    def __init__(self, register: Register, day: date | None) -> None:
        self.register = register
        self.day = day
        # Where the text first names each club.
        self.first_spans: dict[str, Offsets] = {}
        # The clubs that the text names anywhere.
        self.named: frozenset[str] = frozenset()

    def may_be_meant(self, person: Person, being: Being) -> bool:
        """Whether the register's person is no mere namesake.

        One word names him where the text has a club of his. Without one the name must be rare, he must be grown up,
        and the text must not call him another club's player.
        """
        ages = person.age_on(self.day) if self.day else None
        age = ages[1] if ages else _GROWN
        if age < _YOUNGEST:
            return False
        if " " in being.name or self.has_club_in_text(person):
            return True
        elsewhere = bool(person.spells) and any(
            weight > 1 and key in self.register.clubs and not being.clubs[key].is_national
            for key, weight in being.current.items()
        )
        return age >= _GROWN and not elsewhere and fold_name(being.name) not in namesakes()

    def has_club_in_text(self, person: Person) -> bool:
        """Whether the text names a club that he has been at, or will join within a year or so."""
        if not person.spells:
            return person.club_id in self.named
        return any(
            spell.club_id in self.named and (self.day is None or spell.start[:4] <= str(self.day.year + 1))
            for spell in person.spells
        )

    def was_at(self, being: Being, club: ClubName) -> bool:
        """Whether the register has the player at the club since before the month of publication."""
        if being.person is None or self.day is None:
            return False
        return any(
            spell.club_id == club.key and spell.began_before(self.day) and spell.may_run_on(self.day)
            for spell in being.person.spells
        )

    def is_settled_at(self, being: Being, club: ClubName) -> bool:
        """Whether the register has had the player at the club for more than half a year, and not on loan."""
        if being.person is None or self.day is None or being.former & {club.key}:
            return False
        before = self.day - timedelta(days=183)
        today = self.day.isoformat()
        return any(
            spell.club_id == club.key
            and spell.began_before(before)
            and (not spell.end or spell.end > today[: len(spell.end)])
            and not spell.flags & {"loan", "youth"}
            for spell in being.person.spells
        )

    def has_served(self, being: Being, club: ClubName) -> bool:
        """Whether the register has somebody at the club, in whatever part, as of a month ago."""
        before = self.day - timedelta(days=31) if self.day else date.max
        clubs = self.register.clubs
        known = (spell for person in being.people for spell in person.spells if spell.club_id in clubs)
        spells = (spell for spell in known if clubs[spell.club_id].name.startswith(club.name))  # "Arsenal Women"
        return any((not spell.start or spell.began_before(before)) and spell.may_run_on(before) for spell in spells)

    def plays_elsewhere(self, being: Being, club: ClubName) -> bool:
        """Whether the register has somebody as a player of another club, and no earlier time at this one."""
        person, day = being.person, self.day
        if person is None or day is None or person.role in _STAFF:
            return False
        earlier = [spell for spell in person.spells if not spell.start or spell.began_before(day)]
        return any(spell.may_run_on(day) for spell in earlier) and all(spell.club_id != club.key for spell in earlier)

    def is_still_playing(self, being: Being) -> bool:
        """Whether the register has somebody of this full name as a player, and too young to have taken up coaching."""
        person = being.person
        return person is not None and person.shipped and " " in being.name and self._is_of_playing_age(person)

    def is_yet_to_coach(self, being: Being) -> bool:
        """Whether somebody without a title, whom the register has as staff, is young and years from his first post."""
        person = being.person
        if person is None or self.day is None or being.role != "player" or person.role not in _STAFF:
            return False
        soon = self.day + _APPRENTICESHIP
        posts = [spell for spell in person.spells if not spell.flags.isdisjoint(_STAFF)]
        is_ahead = bool(posts) and all(spell.start and not spell.began_before(soon) for spell in posts)
        return is_ahead and self._is_of_playing_age(person)

    def _is_of_playing_age(self, person: Person) -> bool:
        ages = person.age_on(self.day) if self.day else None
        return ages is not None and ages[1] <= _STILL_PLAYING

    def known_club(self, being: Being) -> ClubName | None:
        """The club that the register has the player at on the day, where the text names that club too."""
        person = being.person
        if person is None or self.day is None:
            return None
        for spell in reversed(person.spells):
            running = spell.began_before(self.day) and spell.may_run_on(self.day)
            if running and not spell.flags & {"youth", *_STAFF} and spell.club_id in self.first_spans:
                club = self.register.clubs.get(spell.club_id)
                return ClubName(club.name, club) if club is not None else None
        return None

    def namesake_at_club(self, being: Being) -> tuple[Person, ...]:
        """ "Inter striker Thuram": of several with a surname the one who is with that club on the day, if one is."""
        if self.day is None or not being.current:
            return ()
        there = tuple(
            person
            for person in self.register.bearers.get(fold_name(being.name), ())
            if being.role in ("player", person.role)  # whom the text calls nothing counts as a player
            if any(spell.club_id in being.current and spell.may_run_on(self.day) for spell in person.spells)
        )
        return there if len(there) == 1 else ()

    def has_coached(self, being: Being, club: ClubName) -> bool:
        """Whether the text or the register has the coach working for the club, since before the year or the month."""
        if being.employer is not None:
            return being.employer.key == club.key
        if self.day is None:
            return False
        return any(
            spell.club_id == club.key
            and _is_staff(person, spell)
            and spell.began_before(self.day)
            and spell.may_run_on(self.day)
            for person in being.people
            for spell in person.spells
        )

    def employer(self, being: Being) -> ClubName | None:
        """The club that a coach or official works for: as the text says, else as the register has it on the day."""
        if being.employer is not None or self.day is None:
            return being.employer or being.club
        for person in being.people:
            for spell in reversed(person.spells):
                club = self.register.clubs.get(spell.club_id)
                if _is_staff(person, spell) and spell.may_run_on(self.day) and club is not None:
                    return ClubName(club.name, club)
        return being.club

    def _club_fits(self, mention: ClubMention, name: ClubName) -> bool:
        club = name.club
        if club is None:
            return not (mention.competition or mention.country or mention.city)
        if mention.competition:
            competition = self.register.competitions.get(mention.competition)
            if competition is not None and competition.country and competition.country != club.country:
                return False
            if competition is not None and club.league and competition.tier and competition.id != club.league:
                return not club.league.startswith(competition.id.split(".")[0])
        if mention.country and club.country and mention.country != club.country:
            return False
        if mention.city:
            towns = {fold_name(town.text) for town in club.city}
            return fold_name(mention.city) in towns
        return True
