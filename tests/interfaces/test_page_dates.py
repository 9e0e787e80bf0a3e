"""What pages say of time: months, moments, the deadline, and what is over."""

import re

from starlette.testclient import TestClient

from tests.interfaces.test_nothing_is_lost import TEXT, get, post


def test_a_month_is_not_turned_round_as_a_window_is(own_client: TestClient) -> None:
    post(
        own_client,
        "documents",
        text="Kobbie Mainoo will join Napoli on 1 January.",
        published="2024-12-30",
        language="en",
    )
    assert "<dt>when</dt><dd>2025-01 " in own_client.get("/claims").text


def test_moments_are_written_for_people(own_client: TestClient) -> None:
    post(own_client, "documents", text=TEXT, published="2024-12-30T10:00:00Z")
    (rumour,) = get(own_client, "rumours")
    for path in (f"/rumour/{rumour['id']}", "/club/Arsenal"):
        html = own_client.get(path).text
        assert re.search(r"Last news</dt><dd><a [^>]+><time [^>]+>2024-12-30 10:00 UTC", html)


def test_the_day_under_the_plots_deadline_is_the_deadline(own_client: TestClient) -> None:
    post(own_client, "documents", text="Arsenal are interested in Roma striker Ada Novello.", published="2024-12-20")
    post(own_client, "documents", text=TEXT, published="2024-12-30")
    (rumour,) = get(own_client, "rumours")
    assert f">{rumour['closes']}</text>" in own_client.get(f"/rumour/{rumour['id']}").text


def test_of_a_club_without_rumours_nothing_is_said_to_be_over(own_client: TestClient) -> None:
    post(own_client, "documents", text="Chelsea are in talks to sign Alessia Russo from Arsenal.")
    html = own_client.get("/club/Chelsea").text
    assert "Chelsea Women" in html
    assert "can still happen" not in html
    post(own_client, "documents", text=TEXT, published="2024-12-30")
    assert "can still happen" in own_client.get("/club/Roma").text


def test_a_contract_of_no_rumour_leads_to_its_text_and_is_said_to_have_run_out(own_client: TestClient) -> None:
    post(own_client, "documents", text="Declan Rice is under contract with Arsenal until 2025.", published="2024-12-01")
    assert re.search(r'until <a href="/document/\w+">2025 \(run out\)', own_client.get("/person/Declan Rice").text)
    assert "2025 (run out)" in own_client.get("/club/Arsenal?over=true").text


def test_a_second_word_that_a_deal_is_off_is_not_drawn_as_support(own_client: TestClient) -> None:
    off = "Arsenal have ended their interest in Roma striker Ada Novello."
    for day, outlet, text in ((20, "Marca", TEXT), (22, "Bild", off), (24, "AS", f"{off} She is 21.")):
        post(own_client, "documents", text=text, outlet=outlet, published=f"2024-12-{day}", language="en")
    (rumour,) = get(own_client, "rumours")
    notes = re.findall(r'<text class="n"[^>]*>([^<]+)', own_client.get(f"/rumour/{rumour['id']}").text)
    assert notes == ["origin, 2024-12-20", "update: withdrawn, 2024-12-22", "confirmation: withdrawn, 2024-12-24"]
