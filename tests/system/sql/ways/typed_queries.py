"""Queries in PostgreSQL's dialect that plain DuckDB cannot answer: a call of every signature, and every type as a key."""
import pathlib
import re
from collections.abc import Iterator

FUNCTIONS = pathlib.Path(__file__).resolve().parents[4] / "sqlgateway/language/functions"
MARK = "-- typed"
# The functions of system.sig need a session, and these give another answer each time.
VOLATILE = {"random", "gen_random_uuid", "clock_timestamp", "timeofday", "sample"}
# The last argument of these must be a constant.
NEED_CONSTANTS = {"top", "quantiles"}
# Each engine of this test has a transaction of its own. on_cluster.py checks that stages have the session's time.
OF_THE_TRANSACTION = {"now", "transaction_timestamp", "current_timestamp", "statement_timestamp", "current_date", "current_time", "localtime", "localtimestamp"}
# Values of each type. Where the type allows it, the first two are equal but are held in different bytes.
VALUES = {
    "bool": ["t", "yes", "f"],
    "int2": ["1", "1", "-7"],
    "int4": ["1", "1", "-70000"],
    "int8": ["1", "1", "9223372036854775807"],
    "oid": ["1", "1", "4294967295"],
    "float4": ["0", "-0", "NaN", "0.5"],
    "float8": ["0", "-0", "NaN", "0.1", "Infinity"],
    "numeric": ["1.0", "1.000", "1", "NaN", "1e50", "-0.25", "-0.250"],
    "numeric(9,2)": ["1.0", "1.000", "-0.25"],
    "text": ["a", "a", "a ", "it's", "\\"],
    "varchar": ["a", "a", "ä"],
    "bpchar": ["a", "a  ", "b"],
    "name": ["a", "a", "b"],
    '"char"': ["a", "a", "b"],
    "bytea": ["\\x61", "a", "\\x00ff27"],
    "uuid": ["a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "A0EEBC999C0B4EF8BB6D6BB9BD380A11", "00000000-0000-0000-0000-000000000001"],
    "date": ["2024-02-29", "20240229", "infinity", "0044-03-15 BC"],
    "time": ["10:20:30.5", "10:20:30.50", "24:00"],
    "timetz": ["10:20:30+02", "10:20:30+02:00", "09:20:30+01", "10:20:30-03:30:15"],
    "timestamp": ["2024-02-29 10:20:30.5", "2024-02-29T10:20:30.5", "-infinity", "0044-03-15 10:00 BC"],
    "timestamptz": ["2024-02-29 10:20:30+02", "2024-02-29 08:20:30+00", "infinity", "0044-03-15 10:00+00 BC"],
    "interval": ["1 day", "24:00:00", "1 mon", "30 days", "-1 year 2 days -00:00:00.5"],
    "jsonb": ['{"a": 1.0, "b": 2}', '{"b":2,"a":1.00}', "[1]", "[1.0]", '"it\'s"'],
    "int4[]": ["{1,2}", "{ 1, 2}", "{}", "{NULL}"],
    "text[]": ["{a,b}", '{"a",b}', "{it's,NULL}"],
    "numeric[]": ["{1.0,2}", "{1.00,2.0}", "{}", "{0.5}", "{0.50}"],
    "jsonb[]": ["{1.0}", "{1.00}", "{}"],
}
# The argument of each type, which most functions accept.
ARGUMENTS = {name: values[0] for name, values in VALUES.items()} | {
    "float4": "0.5", "float8": "0.5", "numeric": "2.50", "numeric(9,2)": "2.50",
    "float8[]": "{0.5}", "json": '{"a": [1, 2.0]}', "jsonb": '{"a": [1, 2.0]}'}  # fmt: skip
# The arguments of the functions that need others, by a pattern of their names and by type. A list has one for each position.
SPECIAL: dict[str, dict[str, str | list[str]]] = {
    "extract|date_part": {"text": "epoch"},
    "date_trunc": {"text": ["day", "", "Asia/Tokyo"]},
    "timezone": {"text": "Asia/Tokyo", "interval": "02:00"},
    "make_timestamptz": {"text": "Asia/Tokyo", "int4": "10"},
    "array_fill": {"int4[]": "{1}"},
    "to_char": {"text": "YYYY 990.99"},
    "to_number": {"text": ["12", "99"]},
    "to_date|to_timestamp": {"text": ["2024", "YYYY"]},
    "encode|decode": {"text": ["61", "hex"]},
    "convert.*|length": {"name": "UTF8"},
    "normalize|is_normalized": {"text": "NFC"},
    "regexp_.*": {"text": "i"},
    "acosh": {"float8": "2"},
    "width_bucket": {"float8": ["2", "1", "3"], "numeric": ["2", "1", "3"], "numeric(9,2)": ["2", "1", "3"]},
    "[gs]et_byte|set_bit": {"int4": "0"},
    "jsonb?_array_(length|elements.*)|jsonb_delete|-": {"json": "[1, 2.0]", "jsonb": "[1, 2.0]"},
    "jsonb_insert": {"text[]": "{b}"},
    "jsonb_set.*|jsonb_delete_path|#-": {"text[]": "{a}", "text": "delete_key"},
    "int[248]|float[48]|numeric": {"jsonb": "1"},
    "bool": {"jsonb": "true"},
    "json": {"text": "1"},
    "quantiles": {"int4": "2"},
}
# These need a list of columns, so FORMS has them.
RECORDS = re.compile(r"jsonb?_(to|populate)_record.*|row_to_json")
FORMS = [
    "SELECT r.*, row_to_json(r) FROM typed, jsonb_to_record(CAST(jsonb AS jsonb)) AS r(a numeric, b text) WHERE jsonb LIKE '{%'",
    "SELECT id, ROW(id, text), (ROW(id, text)).f2, ROW(id, text) < ROW(5, 'b'), ARRAY[id, 2], (ARRAY[id, 2])[1], (ARRAY[id, 2])[2:] FROM typed",
    "SELECT id, id = ANY (ARRAY[1, 2]), id <> ALL ('{3,NULL}'), text LIKE ANY (ARRAY['a%', 'b']), id IN (1, 2.5) FROM typed",
    "SELECT id, nullif(id, 3), greatest(id, 2.5), least(text, 'b'), coalesce(text, ''), pg_typeof(id)::text, num_nulls(id, text) FROM typed",
    "SELECT id, generate_series(1, id % 3), unnest(ARRAY['a', text]) FROM typed",
    "SELECT id, g, n FROM typed, generate_series(1, id % 3) WITH ORDINALITY AS s(g, n)",
    "SELECT id, e FROM typed LEFT JOIN LATERAL unnest(CAST(\"int4[]\" AS int4[])) AS e ON true",
    "SELECT id, (SELECT max(u.id) FROM typed u WHERE u.text = t.text), ARRAY(SELECT u.id FROM typed u WHERE u.id < t.id ORDER BY 1) FROM typed t",
    "SELECT id, (SELECT u.text FROM typed u WHERE u.id = t.id + 1) FROM typed t",
    "SELECT count(*) FROM typed JOIN (VALUES (1, 'a'), (2.5, 'b')) AS v(n, t) ON id = n",
    "WITH RECURSIVE r(n) AS (SELECT id FROM typed WHERE id < 2 UNION SELECT n + 1 FROM r WHERE n < 5) SELECT n FROM r",
    "SELECT id / 7.0, id * 1.5 + 0.25, round(id / 3.0, 2), CAST(id / 3.0 AS numeric(9,3)), CAST(text AS varchar(1)) FROM typed",
    "SELECT text, sum(id / 3.0), avg(id * 1.5), sum(id) / count(*), avg(id) > 20, 0.2 * avg(id) FROM typed GROUP BY text",
    "SELECT text, id % 2, grouping(text), avg(id), sum(id * 0.5) FROM typed GROUP BY CUBE (text, id % 2)",
    "SELECT id, avg(id) OVER w, sum(id / 3.0) OVER w, string_agg(text, '') OVER w FROM typed WINDOW w AS (PARTITION BY text ORDER BY id)",
    "SELECT id FROM typed WHERE text ~ '^a' AND text ILIKE 'A%' AND text SIMILAR TO 'a%' AND text NOT LIKE '%\\_' AND id > 1.5",
    "SELECT typed, to_jsonb(typed) FROM (SELECT id, text FROM typed) AS typed",
    "SELECT median(id), strftime(DATE '2024-01-01' + CAST(max(id) AS int), '%d') FROM typed",
    *(f"-- distributed\nSELECT percentile_cont({fraction}) WITHIN GROUP (ORDER BY CAST(float8 AS float8) + id), count(DISTINCT text), "
      f"percentile_cont({fraction}) WITHIN GROUP (ORDER BY id * id DESC) FILTER (WHERE id % 5 < 3), "
      f"percentile_disc({fraction}) WITHIN GROUP (ORDER BY text), sum(id) FROM typed {rest}"
      for fraction in (0, 0.37, 0.7, 1)
      for rest in ("", "WHERE id % 2 > 1", "GROUP BY id % 5 HAVING percentile_cont(0.5) WITHIN GROUP (ORDER BY id) > 23", "GROUP BY ROLLUP (text, id % 3)")),
    "-- distributed\nSELECT id, avg(id) OVER (), sum(id / 3.0) OVER (), max(text) FILTER (WHERE id < 2) OVER () FROM typed",
    "SELECT text, count(*), count(DISTINCT id), avg(id) FROM typed WHERE id % 2 > 1 GROUP BY GROUPING SETS ((text), (), ())",
    "SELECT string_agg(CAST(id AS text), ',') FROM (SELECT id FROM typed ORDER BY text, id OFFSET 5) AS t",
    "SELECT id, (text, bool) NOT IN (SELECT text, bool FROM typed WHERE id < 4) FROM typed",
    "-- distributed\nSELECT row_number() OVER () FROM typed",
]
# Each {rows} is the table with the column v of the type.
KEYED = {
    "group": "SELECT count(*), min(id) FROM {rows} GROUP BY v",
    "record": "SELECT count(*) FROM {rows} GROUP BY ROW(v, 1)",
    "distinct": "SELECT count(*) FROM (SELECT DISTINCT v FROM {rows}) AS d",
    "distinct_on": "SELECT DISTINCT ON (v) id FROM {rows} ORDER BY v, id",
    "count": "SELECT count(DISTINCT v) FROM {rows}",
    "join": "SELECT count(*) FROM {rows} JOIN (SELECT v FROM {rows}) AS u USING (v)",
    "in": "SELECT id FROM {rows} WHERE v IN (SELECT v FROM {rows} WHERE id = 0)",
    "union": "SELECT count(*) FROM (SELECT v FROM {rows} UNION SELECT v FROM {rows}) AS u",
    "except": "SELECT count(*) FROM (SELECT v FROM {rows} EXCEPT SELECT v FROM {rows} WHERE id = 0) AS u",
    "intersect": "SELECT count(*) FROM (SELECT v FROM {rows} INTERSECT ALL SELECT v FROM {rows} WHERE id % 7 = 0) AS u",
    "window": "SELECT id, count(*) OVER (PARTITION BY v) FROM {rows}",
    "sort": "-- distributed\n-- in order\nSELECT id FROM {rows} ORDER BY v DESC, id",
    "offset": "-- distributed\n-- in order\nSELECT id FROM {rows} ORDER BY v NULLS FIRST, id OFFSET 13",
    "ranks": "-- distributed\nSELECT id, dense_rank() OVER w, percent_rank() OVER w, cume_dist() OVER w FROM {rows} WINDOW w AS (ORDER BY v DESC)",
    "best": "-- distributed\nSELECT id FROM (SELECT id, dense_rank() OVER (PARTITION BY id % 2 ORDER BY v) AS n FROM {rows}) AS r WHERE n <= 2",
    "cube": "-- distributed\nSELECT count(*), min(id), count(DISTINCT id % 5), v IS NULL, grouping(v) FROM {rows} GROUP BY CUBE (v, id % 2)",
    "counts": "-- distributed\nSELECT count(DISTINCT v), count(DISTINCT v) FILTER (WHERE id < 2), count(DISTINCT id), count(v) FROM {rows}",
    "not_in": "SELECT id, v NOT IN (SELECT v FROM {rows} WHERE id = 0), v IN (SELECT v FROM {rows} WHERE id = 1 OR v IS NULL) FROM {rows}",
    "percentile": "SELECT id FROM {rows} WHERE v = (SELECT percentile_disc(0.4) WITHIN GROUP (ORDER BY v DESC) FROM {rows})",
    "shared": "-- distributed\nWITH w AS (SELECT v, min(id) AS id FROM {rows} GROUP BY v) SELECT a.id, b.id FROM w a JOIN w b USING (v)",
    "rank": "SELECT id, rank() OVER (ORDER BY v) FROM {rows}",
    "top": "SELECT id, v FROM {rows} ORDER BY v DESC NULLS LAST, id LIMIT 25",
    "constants": "SELECT id, {constants} FROM {rows} WHERE v IN ({constants}) AND v >= {first}",
}


def quoted(text: str) -> str:
    return "'" + text.replace("'", "''") + "'"


def column_of(kind: str) -> str:
    return '"' + kind.replace('"', "") + '"'


def table() -> str:
    """Returns DuckDB's query for the table `typed`, which has a text column for each type."""
    columns = [f"[{', '.join(map(quoted, values))}][1 + i % {len(values) + 1}] AS {column_of(kind)}" for kind, values in VALUES.items()]
    return f"SELECT i AS id, '' AS nothing, {', '.join(columns)} FROM range(48) AS r(i)"


def declarations() -> Iterator[tuple[str, list[str], list[str], str]]:
    """Yields the kind, the names, the parameters and the result of each supported signature."""
    for file in sorted(FUNCTIONS.glob("*.sig")):
        for line in re.sub(r"\n +", " ", file.read_text()).splitlines() if file.name != "system.sig" else []:
            found = re.match(r"(function|operator|compare|aggregate|ordered|window|set|cast) ([^(]*)\((.*?)\)(?: -> (\S+))?", line)
            if found and not line.endswith("= unsupported"):
                parameters = [part.strip() for part in re.split("[,;]", found[3]) if part.strip()]
                yield found[1], found[2].split(), parameters, found[4] or ""


def type_of(parameter: str, element: str) -> str:
    name = parameter.split(" default ")[0].split()[-1]
    if name.startswith("any"):
        return element + "[]" if name in ("anyarray", "anycompatiblearray") else element
    return '"char"' if name == "char" else element if name == "numeric" and element.startswith(name) else name


def call(kind: str, name: str, types: list[str], constants: bool) -> str:
    """With `constants`, only the first argument depends on the row."""
    special = next((values for pattern, values in SPECIAL.items() if re.fullmatch(pattern, name)), {})
    arguments = []
    for position, each in enumerate(types):
        value = special.get(each) or ARGUMENTS.get(each) or ARGUMENTS["numeric[]"]
        text = quoted(value if isinstance(value, str) else value[position])
        is_constant = position < len(types) - 1 if kind == "ordered" else constants and position > 0
        arguments.append(f"CAST({text}{'' if is_constant else ' || nothing'} AS {each})")
    if kind == "cast":
        return f"CAST({arguments[0]} AS {type_of(name, 'numeric')})"
    if kind in ("operator", "compare"):
        return f"{''.join(arguments[:-1])} OPERATOR(pg_catalog.{name}) {arguments[-1]}"
    if kind == "ordered":
        return f"{name}({', '.join(arguments[:-1])}) WITHIN GROUP (ORDER BY {arguments[-1]})"
    listed = ", ".join(arguments) or ("*" if kind == "aggregate" else "")
    return f'"{name}"({listed}){" OVER (PARTITION BY id % 2 ORDER BY id)" if kind == "window" else ""}'


def calls() -> Iterator[str]:
    for kind, declared, parameters, result in declarations():
        names = {"compare": ["=", "<"], "cast": [result]}.get(kind, declared)
        names = [name for name in names if name not in VOLATILE | OF_THE_TRANSACTION and not RECORDS.fullmatch(name)]
        # Some variadic functions need pairs.
        parameters += [parameter for parameter in parameters if parameter.startswith("variadic ")]
        variants = {tuple(type_of(parameter, element) for parameter in parameters) for element in ("numeric", "numeric(9,2)")}
        for types in sorted(variants) if names else []:
            made = [call(kind, name, list(types), constants) for name in names for constants in (name in NEED_CONSTANTS, True)]
            grouping = " GROUP BY id % 2" if kind in ("aggregate", "ordered") else ""
            yield f"SELECT {', '.join(dict.fromkeys(made))} FROM typed WHERE id < 6{grouping}"


def queries() -> dict[str, str]:
    """Returns the queries by name."""
    made = {f"call{number:04}": sql for number, sql in enumerate(calls())} | {f"form{number:02}": sql for number, sql in enumerate(FORMS)}
    for kind, values in VALUES.items():
        rows = f"(SELECT id, CAST({column_of(kind)} AS {kind}) AS v FROM typed) AS t"
        constants = [f"CAST({quoted(value)} AS {kind})" for value in values]
        name = re.sub(r"\W", "", kind.replace("[]", "s"))
        made |= {f"key_{name}_{form}": sql.format(rows=rows, constants=", ".join(constants), first=constants[0]) for form, sql in KEYED.items()}
    return {name: f"{MARK}\n{sql}" for name, sql in made.items()}
