"""What the commands for alerts say of receivers."""

import pytest

from mercato.interfaces.opening import outbox_path
from mercato.settings import alerts_path
from tests.rumours.made import move


@pytest.mark.parametrize("form", [(), ("--json",)])
def test_the_address_of_a_webhook_stays_out_of_logs(at_home, form):
    hook = "https://10.0.0.1/s3cret?key=s3cret"
    at_home.say("2025-07-01", "Marca", move("Ada Novello", "Arsenal", "Roma"))
    at_home.run("alerts", "add", "all", "--to", f"webhook:{hook}", "--to", f"command:cat {hook}")
    for command in (("send", "--since", "2001-01-01"), ("log",)):
        said = "".join(at_home.run("alerts", *command, *form, code=int("send" in command)))
        assert "webhook:https://10.0.0.1/" in said
        assert "s3cret" not in said


@pytest.mark.parametrize("server", ["", "localhost:25"])
def test_a_rule_for_mail_says_that_no_server_is_set(at_home, monkeypatch, server):
    monkeypatch.setenv("MERCATO_MAIL_SERVER", server)
    monkeypatch.setenv("MERCATO_MAIL_FROM", "desk@example.org")
    said = at_home.run("alerts", "add", "all", "--to", "mail:me@example.org").err
    assert ("MERCATO_MAIL_SERVER" in said) == (not server)


def test_a_round_fails_where_a_message_was_put_off(at_home):
    at_home.say("2025-07-01", "Marca", move("Ada Novello", "Arsenal", "Roma"))
    at_home.run("alerts", "add", "all", "--to", "command:false")
    assert "1 due" in at_home.run("alerts", "send", "--since", "2001-01-01", code=1).err


@pytest.mark.parametrize("form", [(), ("--json",)])
def test_the_list_of_rules_is_fit_to_be_shown(at_home, form):
    at_home.run("alerts", "add", "all", "--kind", "move", "--to", "webhook:https://hooks.example.org/s3cret")
    said = at_home.run("alerts", "list", *form).out
    assert "webhook:https://hooks.example.org/..." in said
    assert "s3cret" not in said
    assert form or "kinds move" in said


def test_what_was_put_off_is_told_and_can_be_sent_at_once(at_home, tmp_path):
    at_home.say("2025-07-01", "Marca", move("Ada Novello", "Arsenal", "Roma"))
    at_home.run("alerts", "add", "all", "--to", f"command:cat {tmp_path / 'mended'}")
    at_home.run("alerts", "send", "--since", "2001-01-01", code=1)
    (tmp_path / "mended").touch()
    assert "1 put off" in at_home.run("alerts", "send").err
    at_home.run("alerts", "again", at_home.rows("alerts", "log")[0]["alert"])
    assert at_home.run("alerts", "send").err.endswith("1 sent\n")


def test_files_with_addresses_are_private_until_their_owner_shares_them(at_home):
    for mode in (0o600, 0o640):
        at_home.run("alerts", "add", f"r{mode}", "--to", "webhook:https://hooks.example.org/s3cret")
        for path in (alerts_path(), outbox_path()):
            assert path.stat().st_mode & 0o777 == mode
            path.chmod(0o640)


@pytest.mark.parametrize("way", ["webhook:", "command:curl "])
def test_an_address_copied_from_the_list_does_not_replace_the_real_one(at_home, way):
    at_home.run("alerts", "add", "all", "--to", f"{way}https://hooks.example.org/s3cret")
    [shown] = at_home.rows("alerts", "list")[0]["to"]
    assert "cut short" in at_home.run("alerts", "add", "all", "--to", shown, code=2).err
    assert "s3cret" in alerts_path().read_text()


def test_changes_of_the_rules_are_told_as_json_and_without_secrets(at_home):
    added = at_home.rows("alerts", "add", "mine", "--to", "webhook:https://hooks.example/hush?key=hush")
    assert added == at_home.rows("alerts", "list")
    assert "hush" not in str(added)
    assert at_home.rows("alerts", "remove", "mine") == [{"removed": "mine"}]
