"""Who may write, where names are believed."""
import pytest
from answers import accepted, expect, fails, refused
from place import NUMBERED, Site, rows
from waiting import wait_until

pytestmark = pytest.mark.ci


def test_writing_needs_the_right_to_insert(site: Site) -> None:
    table, ann = site.table(), site.client_of("ann")
    site.sql(f"GRANT SELECT ON {table} TO ann")
    fails(lambda: ann.create(table.path, "COMMITTED"), "PERMISSION_DENIED", None, "ann")
    refused(ann.connect(table.default, NUMBERED).append(rows(9)), "PERMISSION_DENIED", None, "ann", table.name)
    site.sql(f"GRANT INSERT ON {table} TO ann")
    accepted(ann.connect(ann.create(table.path, "COMMITTED"), NUMBERED).append(rows(0), 0), 0)
    accepted(ann.connect(table.default, NUMBERED).append(rows(1)))
    table.has(range(2))


def test_other_writing_privileges_do_not_replace_insert(site: Site) -> None:
    table = site.table()
    site.sql(f"GRANT UPDATE, DELETE, TRUNCATE ON {table} TO ann")
    refused(site.client_of("ann").connect(table.default, NUMBERED).append(rows(9)), "PERMISSION_DENIED", None, "ann", table.name)
    table.has([])


def test_the_name_of_a_stream_gives_no_right(site: Site) -> None:
    table, bob = site.table(), site.client_of("bob")
    (buffered, first), (pending, second) = table.open("BUFFERED"), table.open("PENDING")
    accepted(first.append(rows(0)), 0)
    accepted(second.append(rows(1)), 0)
    site.client.finalize(pending)
    refused(bob.connect(buffered, NUMBERED).append(rows(9)), "PERMISSION_DENIED")
    fails(lambda: bob.flush(buffered, 0), "PERMISSION_DENIED")
    fails(lambda: bob.finalize(buffered), "PERMISSION_DENIED")
    fails(lambda: bob.commit(table.path, [pending]), "PERMISSION_DENIED")
    table.has([])


def test_the_right_is_asked_for_each_table_of_a_connection(site: Site) -> None:
    granted, other = site.table(), site.table()
    site.sql(f"GRANT INSERT ON {granted} TO ann")
    connection = site.client_of("ann").connect(granted.default, NUMBERED)
    accepted(connection.append(rows(0)))
    connection.switch(other.default)
    refused(connection.append(rows(1)), "PERMISSION_DENIED")
    refused(connection.append(rows(2)), "PERMISSION_DENIED")
    granted.has([0])
    other.has([])


def test_a_right_that_is_revoked_ends_on_an_open_connection_too(site: Site) -> None:
    table, replies = site.table(), []
    site.sql(f"GRANT INSERT ON {table} TO ann")
    connection = site.client_of("ann").connect(table.default, NUMBERED)

    def is_refused() -> bool:
        replies.append(connection.append(rows(len(replies))))
        return replies[-1].HasField("error")

    assert not is_refused()
    site.sql(f"REVOKE INSERT ON {table} FROM ann")
    wait_until(is_refused, "ann is refused", 15)
    refused(replies[-1], "PERMISSION_DENIED")
    table.has(range(len(replies) - 1))


def test_who_may_only_read_sees_new_rows_at_once(site: Site) -> None:
    table = site.table()
    site.sql(f"GRANT SELECT ON {table} TO bob")
    accepted(table.connect().append(rows(0)))
    expect("bob's rows", site.sql(f"SELECT n FROM {table}", "bob"), [("0",)])


def test_the_owner_of_a_table_writes_to_it_and_changes_what_came(site: Site) -> None:
    site.sql("CREATE TABLE of_ann (n bigint, note text)", "ann")
    accepted(site.client_of("ann").connect("projects/p/datasets/public/tables/of_ann/_default", NUMBERED).append(rows(0, 2)))
    expect("tag", site.ask("DELETE FROM of_ann WHERE n = 0", "ann").tag, "DELETE 1")
    site.sql("DROP TABLE of_ann", "ann")
