"""Who may take whose place."""

from mercato.register.positions import may_replace


def test_a_midfielder_may_be_a_winger_unless_he_is_said_to_play_deep() -> None:
    assert may_replace("midfielder", "left winger")
    assert not may_replace("defensive midfielder", "left winger")
