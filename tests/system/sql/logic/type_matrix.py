"""Every type in every construct; see ../type_matrix."""

import argparse
import re
import sys
from contextlib import ExitStack

from outcomes import MismatchError, prepare, require_same, reset_schema
from server_options import add_server_options, open_servers

# Four values of each type. The second and the fourth are equal, and differ in their form where the type allows that.
# The order of the values is not that of their texts.
VALUES = {
    "boolean": "t|f|t|no", "smallint": "10|9|-1|9", "bigint": "10|9|-9223372036854775808|9", "real": "NaN|0|-Infinity|-0",
    "float8": "NaN|0|1e300|-0", "numeric(8,2)": "10|9|-1.5|9.0", "numeric": "10|9.0|-1.5|9.00", "numeric(60,20)": "NaN|9|1e30|9.0",
    "text": "b|B|é|B", "varchar(4)": "a |a||a", "char(3)": "b|a|A|a ", "bytea": r"\xff|\x00|\x|\000", "mood": "fine|sad|glad|sad",
    "date": "10000-01-01|2024-02-29|0001-01-01 BC|20240229", "time": "24:00|09:00|00:00:00.5|9:00", "timetz": "10:00+01|09:00+00|12:00+09|9:00Z",
    "timestamp": "infinity|2024-01-01|1969-12-31 23:59:59.5|2024-01-01 00:00", "timestamptz": "2025-01-01|2024-01-01 00:00Z|1900-01-01|2024-01-01 01:00+01",
    "interval": "1 year|1 month|-2 days|30 days", "uuid": f"{'f' * 32}|{'a' * 32}|{'0' * 32}|{'A' * 32}", "jsonb": '10|9.0|{"a": 1}|9',
    "int[]": "{10}|{9,NULL}|{}|{9,NULL}", "text[]": "{NULL}|{a}|{a,b}|{a}", "numeric[]": "{10}|{9.0}|{}|{9.00}",
    "interval[]": "{1 year}|{1 month}|{}|{30 days}", "jsonb[]": "{10}|{9.0}|{true}|{9}", "mood[]": "{fine}|{sad}|{glad}|{sad}",
}
# The relations {a} and {b} have the columns id and x. No query shows which of two equal values was kept.
CONSTRUCTS = [
    "SELECT a.id, b.id, a.x = b.x AS eq, a.x < b.x AS lt, a.x IS DISTINCT FROM b.x AS differs, (a.x, a.id) <= (b.x, b.id) AS le FROM {a} a, {b} b",
    "SELECT a.id, b.id, nullif(a.x, b.x) IS NULL AS n, greatest(a.x, b.x) = a.x AS g, CASE a.x WHEN b.x THEN 1 END, a.x IN (b.x, NULL) FROM {a} a, {b} b",
    *(f"SELECT id, x {test} (SELECT x FROM {{b}} WHERE id IN (3, 4)) FROM {{a}}" for test in ("IN", "NOT IN", "<= ANY", "> ALL", "<> ANY")),
    "SELECT id FROM {a} a WHERE x = ANY (SELECT x FROM {b} WHERE id > a.id)",
    "SELECT id FROM {a} WHERE (x, 1) IN (SELECT x, 1 FROM {b} WHERE id = 4)",
    "SELECT id, (SELECT count(*) FROM {b} b WHERE b.x <= a.x) FROM {a} a",
    *(f"SELECT count(*) FROM (SELECT x FROM {{a}} {operation} SELECT x FROM {{b}} WHERE id IN (4, 5)) s" for operation in ("UNION", "EXCEPT", "EXCEPT ALL")),
    "SELECT count(*) FROM (SELECT x FROM {a} WHERE id <> 4 INTERSECT SELECT x FROM {b} WHERE id <> 2) s",
    "WITH RECURSIVE r AS (SELECT x FROM {a} WHERE id = 2 UNION SELECT b.x FROM {b} b, r) SELECT count(*) FROM r",
    "SELECT a.id, b.id FROM {a} a FULL JOIN {b} b USING (x)",
    "SELECT a.id, b.id FROM {a} a JOIN {b} b ON a.x < b.x",
    "SELECT id, rank() OVER (ORDER BY x), count(*) OVER (PARTITION BY x), sum(id) OVER (ORDER BY x DESC) FROM {a}",
    "SELECT sum(id) FROM {a} GROUP BY x",
    "SELECT sum(id) FROM {a} GROUP BY ROLLUP (x)",
    "SELECT count(DISTINCT x), array_agg(id ORDER BY x, id) FROM {a}",
    "SELECT DISTINCT ON (x) id FROM {a} ORDER BY x, id DESC",
    "SELECT id FROM {a} ORDER BY x DESC, id LIMIT 3",
    "SELECT id FROM {a} WHERE x IN ((SELECT min(x) FROM {b}), (SELECT max(x) FROM {b}))",
    "SELECT id FROM {a} WHERE x = (SELECT mode() WITHIN GROUP (ORDER BY x) FROM {b})",
    "SELECT id FROM {a} WHERE x = (SELECT percentile_disc(1) WITHIN GROUP (ORDER BY x) FROM {b})",
    "SELECT id FROM {a}, (SELECT array_agg(x) FROM {b} WHERE id = 4) s (xs) WHERE x = ANY (xs)",
    "SELECT id, array_position(xs, x), xs @> ARRAY[x], x < ALL (xs) FROM {a}, (SELECT array_agg(x) FROM {b} WHERE id = 4) s (xs)",
]
# A value can have another form in the engine when it is computed than when it is read from a table.
SOURCES = [("stored", "stored"), ("computed", "computed"), ("stored", "computed"), ("computed", "stored")]


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--types", default="", metavar="REGEX", help="only the types that match")
    add_server_options(parser)
    options = parser.parse_args()
    queries = list(dict.fromkeys(construct.format(a=a, b=b) for construct in CONSTRUCTS for a, b in SOURCES))
    passed = failed = 0
    with ExitStack() as stack:
        tusk, postgres = (server.connect() for server in open_servers(options, stack))
        for name in filter(re.compile(options.types).search, VALUES):
            rows = ", ".join(f"({n}, '{text}')" for n, text in enumerate(VALUES[name].split("|"), 1))
            for client in (tusk, postgres):
                reset_schema(client, "type_matrix")
                prepare(client, f"""CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad');
                    CREATE VIEW computed AS SELECT id, x::{name} FROM (VALUES {rows}, (5, NULL)) v (id, x); CREATE TABLE stored AS TABLE computed""")
            for sql in queries:
                # PostgreSQL lacks some combinations, such as min(uuid).
                if (theirs := postgres.ask(sql)).sqlstate == "42883":
                    continue
                try:
                    require_same(sql, tusk.ask(sql), theirs)
                    passed += 1
                except MismatchError as mismatch:
                    failed += 1
                    print(f"FAILED: {name}: {mismatch}", flush=True)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


sys.exit(main())
