"""pandas over SQLAlchemy with psycopg 3, and over ADBC: reading tables and queries, and each way in which to_sql writes."""
import adbc_driver_postgresql.dbapi as adbc
import pandas as pd
import sqlalchemy as sa
from checks import expect, run
from frames import MANY, NAMES, ROWS, ask, column_types, url, with_tables

SCHEMA = "pandas_checks"
engine = sa.create_engine(url("postgresql+psycopg"))
frame = pd.DataFrame({
    "id": [1, 2, 3], "maybe": pd.array([5, None, -5], dtype="Int32"), "ratio": [0.1, float("nan"), 1e-300], "name": ["O'Neil", None, "{a,b}"],
    "good": [True, False, True], "changed": pd.to_datetime(["2024-02-29 12:30:00.123456", None, "1969-07-20 20:17:40.000000"]),
    "seen": pd.to_datetime(["2024-03-31 03:30", "2024-03-31 01:30", None]).tz_localize("Europe/Berlin")})


def rows_of(found):
    return [tuple(None if pd.isna(value) else value for value in row) for row in found.astype(object).itertuples(index=False)]


def stored(table):
    return ask(f"SELECT * FROM {SCHEMA}.{table} ORDER BY id")


def a_query_is_read_with_its_values():
    found = pd.read_sql(f"SELECT * FROM {SCHEMA}.things ORDER BY id", engine, coerce_float=False)
    expect("columns", list(found.columns), NAMES)
    expect("rows", rows_of(found), ROWS)


def a_table_is_read_with_its_types():
    found = pd.read_sql_table("things", engine, schema=SCHEMA, index_col="id", columns=NAMES[1:-1], dtype_backend="numpy_nullable")
    expect("kinds", [found[name].dtype.kind for name in ("small", "whole", "good", "born", "seen")], ["i", "f", "b", "M", "M"])
    expect("a time", found.loc[1, "seen"], ROWS[0][11])


def parameters_are_bound():
    query = f"SELECT n FROM {SCHEMA}.many WHERE n = ANY(%(ids)s) AND word LIKE %(word)s AND n + %(step)s > 3 ORDER BY n"
    expect("rows", rows_of(pd.read_sql(query, engine, params={"ids": [1, 3, 70000], "word": "row %", "step": 1})), [(3,), (70000,)])


def a_large_result_is_read_in_chunks():
    with engine.connect().execution_options(stream_results=True) as connection:
        sums = [int(chunk["n"].sum()) for chunk in pd.read_sql(f"SELECT n FROM {SCHEMA}.many", connection, chunksize=30_000)]
    expect("chunks and total", (len(sums), sum(sums)), (4, MANY * (MANY + 1) // 2))


def a_frame_is_written_appended_and_replaced():
    frame.to_sql("written", engine, schema=SCHEMA, index=False)
    expect("types", column_types(f"{SCHEMA}.written"),
           ["bigint", "integer", "double precision", "text", "boolean", "timestamp without time zone", "timestamp with time zone"])
    expect("rows", stored("written"), rows_of(frame))
    frame.to_sql("written", engine, schema=SCHEMA, index=False, if_exists="append", method="multi")
    expect("appended", stored("written"), [row for row in rows_of(frame) for _ in range(2)])
    frame.set_index("id").to_sql("written", engine, schema=SCHEMA, if_exists="replace")
    expect("replaced", stored("written"), rows_of(frame))
    expect("the index", ask(f"SELECT count(*) FROM pg_indexes WHERE schemaname = '{SCHEMA}' AND tablename = 'written'"), [(1,)])


def many_rows_are_written():
    pd.DataFrame({"id": range(5000)}).to_sql("numbers", engine, schema=SCHEMA, index=False, chunksize=2000)
    expect("rows", stored("numbers"), [(n,) for n in range(5000)])


def a_frame_goes_through_adbc():
    with adbc.connect(url()) as connection:
        frame.to_sql("through_adbc", connection, schema=SCHEMA, index=False)
        expect("stored", stored("through_adbc"), rows_of(frame))
        expect("read", rows_of(pd.read_sql(f"SELECT * FROM {SCHEMA}.through_adbc ORDER BY id", connection)), rows_of(frame))


run("pandas", with_tables(SCHEMA, [a_query_is_read_with_its_values, a_table_is_read_with_its_types, parameters_are_bound, a_large_result_is_read_in_chunks,
                                   a_frame_is_written_appended_and_replaced, many_rows_are_written, a_frame_goes_through_adbc]))
