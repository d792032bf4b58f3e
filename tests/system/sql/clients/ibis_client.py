"""Ibis with its backend for PostgreSQL: schemas of tables and queries, the SQL that it generates for expressions, and writing tables."""
from datetime import date, datetime
from decimal import Decimal

import ibis
from checks import expect, run
from frames import MANY, NAMES, ROWS, ask, url, with_tables
from ibis import _

SCHEMA = "ibis_checks"
backend = ibis.connect(url("postgres"))


def table(name):
    return backend.table(name, database=SCHEMA)


def rows_of(expression):
    return [tuple(row.values()) for row in expression.to_pyarrow().to_pylist()]


def tables_and_their_schemas_are_found():
    expect("schemas", SCHEMA in backend.list_databases(), True)
    expect("tables", backend.list_tables(database=SCHEMA), ["many", "things"])
    expect("columns", list(table("things").columns), NAMES)
    expect("types", [str(kind) for kind in table("things").schema().types[:7]], ["int64", "int16", "int32", "float32", "float64", "decimal(10, 2)", "string"])
    expect("rows", rows_of(table("things").order_by("id")), ROWS)


def the_schema_of_a_query_is_found():
    query = backend.sql(f"SELECT id + 1 AS next, price::numeric(12,3) AS price, code, ARRAY[born] AS days FROM {SCHEMA}.things WHERE id = 1")
    expect("types", [str(kind) for kind in query.schema().types], ["int64", "decimal(12, 3)", "string(8)", "array<date>"])
    expect("rows", rows_of(query), [(2, Decimal("12.300"), ROWS[0][7], [ROWS[0][9]])])


def groups_joins_and_windows_are_computed():
    many = table("many").filter(_.n <= 40)
    groups = many.group_by("digit").agg(rows=_.count(), mean=_.n.cast("float64").mean(), median=_.n.median(), large=_.n.sum(where=_.n > 20), words=_.word.nunique())
    expect("groups", rows_of(groups.order_by("digit").limit(2)), [(0, 4, 25.0, 25.0, 70, 4), (1, 4, 16.0, 16.0, 52, 4)])
    window = ibis.window(group_by="digit", order_by="n")
    ranked = many.mutate(rank=ibis.row_number().over(window), before=_.n.lag().over(window), total=_.n.cumsum(group_by="digit", order_by="n"))
    expect("windows", rows_of(ranked.filter(_.n == 21).select("rank", "before", "total")), [(2, 11, 33)])
    things = table("things")
    expect("join", rows_of(things.left_join(many, things.small == many.n).order_by("id").select("id", "word")), [(1, None), (2, "row 7"), (3, None)])
    expect("anti-join", table("many").anti_join(things, _.n == things.id).count().execute(), MANY - 3)


def scalar_expressions_are_computed():
    cases = [
        (_.name.upper(), "ZOË'S"), (_.name.length(), 5), (_.name[1:3], "oë"), (_.name.re_extract("(o.)", 1), "oë"), (_.name.split("'"), ["Zoë", "s"]),
        (_.name.find("'"), 3), (_.name.lpad(7, "*"), "**Zoë's"), (_.name.startswith("Zo"), True), (_.name.re_replace("[a-z]", "_"), "Z_ë'_"),
        (_.number / 2, 1073741823.5), (_.number // 2, 1073741823), (_.number % 10, 7), (_.whole.round(0), 1), (_.price * 2, Decimal("24.60")), (_.half ** 2, 0.25),
        (_.born.year(), 1999), (_.born.day_of_week.full_name(), "Friday"), (_.born + ibis.interval(days=1), date(2000, 1, 1)), (_.born.strftime("%Y/%m"), "1999/12"),
        (_.changed.truncate("M"), datetime(1969, 7, 1)), (_.changed.epoch_seconds(), -14182940), (_.good.ifelse("yes", "no"), "yes"), (_.id.isin([1, 5]), True),
        (_.id.cast("string"), "1"), (ibis.array([_.id, 7])[1], 7), (ibis.array([_.id, 7]).map(lambda n: n * 2), [2, 14])]
    (found,) = rows_of(table("things").filter(_.id == 1).select(**{f"c{i}": expression for i, (expression, wanted) in enumerate(cases)}))
    expect("wrong values", [(repr(expression), value) for (expression, wanted), value in zip(cases, found, strict=True) if value != wanted], [])


def tables_and_views_are_written():
    data = ibis.memtable({"id": [1, 2], "name": ["O'Neil", None], "tags": [["a", "b"], []]})
    backend.create_table("written", data, database=SCHEMA)
    backend.insert("written", data, database=SCHEMA)
    expect("rows", ask(f"SELECT * FROM {SCHEMA}.written ORDER BY id"), [(1, "O'Neil", ["a", "b"])] * 2 + [(2, None, [])] * 2)
    expect("unnested", rows_of(table("written").select(tag=_.tags.unnest()).distinct().order_by("tag")), [("a",), ("b",)])
    backend.create_table("written", table("many").filter(_.n < 3).select("n"), database=SCHEMA, overwrite=True)
    expect("view", backend.create_view("doubled", table("written").select(twice=_.n * 2), database=SCHEMA).twice.sum().execute(), 6)
    backend.drop_view("doubled", database=SCHEMA)
    backend.truncate_table("written", database=SCHEMA)
    expect("left", table("written").count().execute(), 0)
    expect("cached", table("things").select("id").cache().id.max().execute(), 3)


run("Ibis", with_tables(SCHEMA, [tables_and_their_schemas_are_found, the_schema_of_a_query_is_found, groups_joins_and_windows_are_computed,
                                 scalar_expressions_are_computed, tables_and_views_are_written]))
