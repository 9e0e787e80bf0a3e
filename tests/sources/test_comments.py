"""Readers' comments are the same boxes for the date of a page and for the posts of a live blog."""

import pytest
from lxml.html import fromstring

from mercato.sources.live_blogs import join_posts
from mercato.sources.other_stories import comments
from tests.sources.test_html import posts

COMMENTS = ["comment", "user-comment", "commentItem"]


@pytest.mark.parametrize("called", [*COMMENTS, "commentary", "post has-comments", "comments-open", "date-comments"])
def test_a_box_is_a_comment_or_a_post(called: str) -> None:
    boxes = posts(f'<div class="{called}">' + "<time>14:0{n}</time><h4>{heading}</h4><p>{text}</p></div>")
    tree = fromstring(f"<html><body><h1>A keeper</h1><div>{boxes}</div></body></html>")
    assert bool(list(comments(tree))) is (called in COMMENTS)
    join_posts(tree)
    assert (tree.find(".//section") is None) is (called in COMMENTS)
