"""The order in which wordings and grammar correct the networks' odds, once buyers and sellers have their parts."""

from collections.abc import Sequence

from mercato.extraction.learned.corrections.announcements import settle_announcements
from mercato.extraction.learned.corrections.conjuncts import align_conjuncts
from mercato.extraction.learned.corrections.doubles import settle_doubles
from mercato.extraction.learned.corrections.ellipses import fill_ellipses
from mercato.extraction.learned.corrections.eves import settle_eves
from mercato.extraction.learned.corrections.forms import settle_forms
from mercato.extraction.learned.corrections.free_loans import settle_free_loans
from mercato.extraction.learned.corrections.headlines import settle_headlines
from mercato.extraction.learned.corrections.landmarks import settle_landmarks
from mercato.extraction.learned.corrections.notices import settle_notices
from mercato.extraction.learned.corrections.odds import Odds
from mercato.extraction.learned.corrections.offices import settle_offices
from mercato.extraction.learned.corrections.oppositions import settle_oppositions
from mercato.extraction.learned.corrections.owners import settle_owners
from mercato.extraction.learned.corrections.renewals import settle_renewals
from mercato.extraction.learned.corrections.respective import align_parallels
from mercato.extraction.learned.corrections.setbacks import settle_setbacks
from mercato.extraction.learned.corrections.shareholders import settle_shareholders
from mercato.extraction.learned.corrections.sidelines import settle_sidelines
from mercato.extraction.learned.corrections.signings import settle_signing
from mercato.extraction.learned.corrections.sport import settle_step_beside_sport
from mercato.extraction.learned.corrections.successions import settle_successions
from mercato.extraction.learned.corrections.tags import settle_tags
from mercato.extraction.learned.corrections.tenures import settle_tenures
from mercato.extraction.learned.inputs.wordings import Wording


def correct(odds: Odds, wordings: Sequence[Wording]) -> None:
    """In place. Those that repeat a step for another party need it put right first; terms need all steps."""
    settle_step_beside_sport(odds)
    for settle in (settle_owners, settle_offices, settle_landmarks, settle_oppositions, settle_eves, settle_sidelines):
        settle(odds, wordings)
    settle_shareholders(odds, wordings)
    settle_tags(odds)
    settle_doubles(odds)
    settle_setbacks(odds, wordings)
    settle_signing(odds)
    align_conjuncts(odds)
    align_parallels(odds)
    fill_ellipses(odds, wordings)
    settle_renewals(odds, wordings)
    settle_free_loans(odds, wordings)
    settle_forms(odds, wordings)
    settle_announcements(odds, wordings)
    settle_successions(odds, wordings)
    settle_headlines(odds, wordings)
    settle_tenures(odds, wordings)
    settle_notices(odds)
