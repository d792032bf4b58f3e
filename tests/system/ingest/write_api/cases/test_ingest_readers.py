"""What SQL makes of rows that were acknowledged a moment ago."""
from answers import accepted, expect
from place import Site, rows
from test_ingest_schema_changes import streaming
from waiting import wait_until


def test_each_acknowledged_row_is_in_the_next_select(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    for n in range(20):
        accepted(connection.append(rows(n), n), n)
        table.has(range(n + 1))


def test_update_and_delete_and_truncate_see_them(site: Site) -> None:
    table = site.table()
    connection = table.connect("COMMITTED")
    accepted(connection.append(rows(0, 4), 0), 0)
    expect("tag", site.ask(f"UPDATE {table} SET n = n + 10 WHERE n < 2").tag, "UPDATE 2")
    accepted(connection.append(rows(4, 2), 4), 4)
    expect("tag", site.ask(f"DELETE FROM {table} WHERE n IN (3, 4)").tag, "DELETE 2")
    table.has([2, 5, 10, 11])
    accepted(connection.append(rows(6), 6), 6)
    site.sql(f"TRUNCATE {table}")
    accepted(connection.append(rows(7), 7), 7)
    table.has([7])


def test_deletes_and_vacuums_under_a_writer_take_only_the_rows_that_they_name(site: Site) -> None:
    table, deleted = site.table(), set()
    with streaming(table.connect()) as numbers:
        for _ in range(4):
            before = len(numbers)
            deleted |= {int(n) for (n,) in site.sql(f"DELETE FROM {table} WHERE n % 2 = 0 RETURNING n")}
            assert deleted >= set(range(0, before, 2))
            site.sql(f"VACUUM {table}")
    table.has([n for n in numbers if n not in deleted])


def test_views_and_jobs_and_copies_see_them(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    site.sql(f"CREATE VIEW {table}_view AS SELECT n FROM {table}")
    accepted(connection.append(rows(0)))
    expect("through the view", site.sql(f"SELECT n FROM {table}_view"), [("0",)])
    accepted(connection.append(rows(1)))
    expect("copied", sorted(site.sql(f"COPY {table} (n) TO STDOUT")), [("0",), ("1",)])
    accepted(connection.append(rows(2)))
    site.sql("SET tusk.mode = batch")
    table.has(range(3))


def test_a_transaction_that_has_read_them_and_is_undone_leaves_them(site: Site) -> None:
    table = site.table()
    connection = table.connect()
    site.sql(f"BEGIN; INSERT INTO {table} VALUES (9)")
    accepted(connection.append(rows(0)))
    table.has([0, 9])
    site.sql("ROLLBACK")
    site.sql(f"BEGIN; INSERT INTO {table} VALUES (2)")
    accepted(connection.append(rows(1)))
    site.sql("COMMIT")
    table.has(range(3))


def test_vacuum_leaves_rows_that_wait_for_their_commit(site: Site) -> None:
    table = site.table()
    stream, connection = table.open("PENDING")
    accepted(connection.append(rows(0, 2), 0), 0)
    accepted(table.connect().append(rows(2)))
    site.sql(f"VACUUM {table}")
    table.publish(stream, "PENDING", 2)
    table.has(range(3))


def test_rows_go_to_their_partitions(site: Site) -> None:
    table = site.table("n bigint, note text", "PARTITION BY LIST (note)")
    notes = ["a", "b/c", None, "a"]
    accepted(table.connect().append([{"n": n, "note": note} for n, note in enumerate(notes)]))
    expect("one partition", site.sql(f"SELECT n FROM {table} WHERE note = 'a' ORDER BY n"), [("0",), ("3",)])
    expect("notes", table.select("note"), [(note,) for note in notes])


def test_the_server_moves_rows_to_parquet_when_nobody_reads(site: Site) -> None:
    site.own_server({"ingest.move_interval": "200ms"})
    table = site.table()
    accepted(table.connect().append(rows(0, 3)))
    # Version 1 begins the row log.
    wait_until(lambda: "00000000000000000002.json" in site.cluster.tusk("dfs", "-ls", f"{table.folder}/_delta_log"), "the move is committed", 30)
    # A query of the table would move the rows itself, and its files can only be read as such outside of it.
    site.cluster.tusk("dfs", "-mkdir", f"/files-of-{table}")
    site.cluster.tusk("dfs", "-cp", f"{table.folder}/*.parquet", f"/files-of-{table}")
    expect("in the files", site.sql(f"SELECT count(*) FROM 'dfs:///files-of-{table}/*.parquet'"), [("3",)])
    table.has(range(3))
