"""A missing library is told with what brings it; a module of ours that is missing is a fault, and shows as one."""

from importlib import import_module

import pytest

from mercato.errors import NotFound, NotInstalled, needing


def test_a_missing_library_names_the_extra() -> None:
    wanted = r"Parquet needs .*no_such_library.*`pip install 'mercato\[archive\]'`"
    with pytest.raises(NotInstalled, match=wanted), needing("Parquet", extra="archive"):
        import_module("no_such_library")


def test_a_missing_module_of_ours_is_not_blamed_on_the_installation() -> None:
    with pytest.raises(ModuleNotFoundError), needing("Parquet", extra="archive"):
        import_module("mercato.no_such_module")


def test_a_message_loses_the_password_of_an_address_in_another_programs_form() -> None:
    assert str(NotFound("No postgresql+psycopg://me:hush@db/news here.")) == "No postgresql+psycopg://me@db/news here."


@pytest.mark.parametrize("password", ["two words", "12 34", "p@ss word", "a/b c@d", "tab\tand  more"])
@pytest.mark.parametrize("start", ["postgresql://", "postgresql:/"])
def test_a_message_loses_a_password_that_holds_a_space(start: str, password: str) -> None:
    told = str(NotFound(f"No {start}me:{password}@db/news here; write to me@desk."))
    assert told == f"No {start}me@db/news here; write to me@desk."


@pytest.mark.parametrize("rest", ["db:5432/news", "me@db:5432/news", "[::1]:5432/news", "db/news"])
def test_a_message_on_an_address_without_password_stays_whole(rest: str) -> None:
    message = f"postgresql://{rest}: not there. Write postgresql://user@host/database."
    assert str(NotFound(message)) == message


@pytest.mark.parametrize("password", ["hush", "'a b'", '"a b"', r"'it\'s a b'", r"a\ b", " hush", "''", "…"])
def test_a_message_loses_a_password_that_is_given_by_keyword(password: str) -> None:
    told = str(NotFound(f"No host=db password={password} user=me here."))
    assert told == "No host=db password=… user=me here."
