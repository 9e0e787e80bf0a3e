"""A sum or a partner that no longer counts is shown as such."""

from mercato.interfaces.web.show import claimed
from mercato.model import Claim, ClaimKind, Deal, Money, MoneyKind, PersonRef
from tests.rumours.made import move

ADA, BEA = "Ada Novello", "Bea Lindqvist"


def test_a_refused_sum_is_listed_though_the_fee_is_not_known(at_home):
    at_home.say("2024-07-01", "Marca", move(ADA, "Arsenal", "Roma", "rejected", fee=Money(2e7, 2e7, "EUR")))
    at_home.say("2024-07-20", "Bild", move(ADA, "Arsenal", "Roma", "done"))
    told = at_home.run("rumour", ADA).out
    assert "fee: not known\n  EUR 20.0m (fee, Marca, 2024-07-01, overtaken)" in told


def test_a_fee_in_a_currency_without_a_rate_is_shown_as_it_was_said(at_home):
    at_home.say("2024-07-01", "Marca", move(ADA, "Arsenal", "Roma", "bid", fee=Money(4e8, 4e8, "SAR")))
    (hers,), told = at_home.rows("rumours"), "SAR 400.0m (no rate for euros)"
    assert f"fee: {told}" in at_home.run("rumour", ADA).out
    assert f'<a href="#fees">{told}</a>' in at_home.page(f"/rumour/{hers['id']}")


def test_an_earlier_bid_in_euros_does_not_hide_one_without_a_rate(at_home):
    at_home.say("2024-07-01", "Marca", move(ADA, "Arsenal", "Roma", "bid", fee=Money(2e7, 2e7, "EUR")))
    at_home.say("2024-07-02", "Bild", move(ADA, "Arsenal", "Roma", "bid", fee=Money(4e8, 4e8, "SAR")))
    assert "fee: EUR 20.0m (1 origin); SAR 400.0m (no rate for euros)" in at_home.run("rumour", ADA).out


def test_half_of_a_swap_says_that_the_other_is_off(at_home):
    halves = move(ADA, "Arsenal", "Roma", deal=Deal.SWAP), move(BEA, "Roma", "Arsenal", deal=Deal.SWAP)
    at_home.say("2099-07-01", "Marca", *halves)
    at_home.say("2099-07-05", "Bild", move(BEA, "Roma", "Arsenal", "withdrawn"))
    (hers,), (other,) = (at_home.rows("rumours", "--person", name) for name in (ADA, BEA))
    assert f"in exchange for {BEA}: {other['id'][:8]}, off" in at_home.run("rumour", ADA).out
    assert f"{BEA}</a> (off)" in at_home.page(f"/rumour/{hers['id']}")


def test_a_price_is_shown_with_the_club_that_has_asked_it(at_home):
    asked = Money(4e7, 4e7, "EUR", MoneyKind.ASKING_PRICE)
    at_home.say("2024-07-01", "Marca", move(ADA, None, stage=None, kind=ClaimKind.PRICE, club="Porto", fee=asked))
    assert "Porto" in at_home.run("person", ADA).out.partition("latest prices")[2]


def test_a_claim_without_a_club_leaves_no_word_hanging():
    assert claimed(Claim("c", "d", ClaimKind.STAY, PersonRef(ADA))) == "stays"
