"""dlt's loads through its destination for PostgreSQL."""
import os
import tempfile
from decimal import Decimal

import dlt
from checks import database, expect, run

os.environ["RUNTIME__DLTHUB_TELEMETRY"] = "false"
URL = f"postgresql://{os.environ['PGUSER']}:unused@{os.environ['PGHOST']}:{os.environ['PGPORT']}/{database()}"
DATASET = f"dlt_{os.getpid()}"
WORK = tempfile.TemporaryDirectory()


def pipeline(machine="first", **settings):
    return dlt.pipeline("shop", pipelines_dir=f"{WORK.name}/{machine}", destination=dlt.destinations.postgres(URL, **settings), dataset_name=DATASET)


def rows(query):
    with pipeline().sql_client() as client:
        return client.execute_sql(query)


def appends_rows_and_adds_columns():
    pipeline().run([{"id": 1, "price": Decimal("1.50")}], table_name="sales")
    pipeline().run([{"id": 2, "buyer": {"name": "Zoë's\n\\"}}], table_name="sales", loader_file_format="csv")
    expect("sales", rows("SELECT id, price, buyer__name FROM sales ORDER BY id"), [(1, Decimal("1.5"), None), (2, None, "Zoë's\n\\")])
    expect("loads", rows("SELECT count(*) FROM _dlt_loads WHERE status = 0"), [(2,)])


def replaces_a_table_by_each_strategy():
    for number, strategy in enumerate(("truncate-and-insert", "insert-from-staging", "staging-optimized", "truncate-and-insert")):
        pipeline(replace_strategy=strategy).run([{"id": number}], table_name="stock", write_disposition="replace")
        expect(strategy, rows("SELECT id FROM stock"), [(number,)])


def merges_rows_and_their_nested_tables():
    for table, strategy in (("deleted", "delete-insert"), ("upserted", "upsert")):
        for orders in ([{"id": 1, "tags": ["a", "b"]}, {"id": 2, "tags": ["c"]}], [{"id": 1, "tags": ["d"]}, {"id": 3, "tags": []}]):
            pipeline().run(orders, table_name=table, primary_key="id", write_disposition={"disposition": "merge", "strategy": strategy})
        found = rows(f"SELECT id, value FROM {table} o LEFT JOIN {table}__tags t ON t._dlt_parent_id = o._dlt_id ORDER BY id")
        expect(strategy, found, [(1, "d"), (2, "c"), (3, None)])


def keeps_the_history_of_a_dimension():
    for city in ("Bonn", "Köln"):
        pipeline().run([{"id": 1, "city": city}], table_name="people", write_disposition={"disposition": "merge", "strategy": "scd2"})
    expect("people", rows("SELECT city, _dlt_valid_to IS NULL FROM people ORDER BY city"), [("Bonn", False), ("Köln", True)])


def restores_its_state_on_another_machine():
    for machine, count in (("first", 2), ("second", 3)):
        events = dlt.resource([{"id": n} for n in range(count)], name="events")
        pipeline(machine).run(events.apply_hints(incremental=dlt.sources.incremental("id")))
    expect("events", rows("SELECT id FROM events ORDER BY id"), [(0,), (1,), (2,)])


run("dlt", [appends_rows_and_adds_columns, replaces_a_table_by_each_strategy, merges_rows_and_their_nested_tables, keeps_the_history_of_a_dimension,
            restores_its_state_on_another_machine])
