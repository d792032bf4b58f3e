"""An incremental SQLMesh project, whose state is in the same database."""
import os
import tempfile
from pathlib import Path

import psycopg2
from checks import database, expect, run
from sqlmesh import Context
from sqlmesh.core.config import Config

WORK = tempfile.TemporaryDirectory()
CONFIG = Config(
    gateways={"main": {"connection": {"type": "postgres", "host": os.environ["PGHOST"], "port": int(os.environ["PGPORT"]), "user": os.environ["PGUSER"],
                                      "password": "unused", "database": database()}}},
    model_defaults={"dialect": "postgres", "start": "2026-01-01"}, disable_anonymized_analytics=True)
MODELS = {
    "daily": """kind INCREMENTAL_BY_TIME_RANGE (time_column day), audits (not_null(columns := (day))));
        SELECT day::date, (sum(amount) * FACTOR)::bigint AS total FROM mesh_raw.sales WHERE day BETWEEN @start_date AND @end_date GROUP BY day""",
    "latest": """kind INCREMENTAL_BY_UNIQUE_KEY (unique_key buyer));
        SELECT buyer::int, max(day)::text AS day FROM mesh_raw.sales WHERE day BETWEEN @start_date AND @end_date GROUP BY buyer""",
    "overall": "kind FULL); SELECT sum(total)::bigint AS total FROM mesh.daily",
}
SESSION = psycopg2.connect("")
SESSION.autocommit = True


def rows(statement):
    with SESSION.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall() if cursor.description else None


def project(factor):
    models = Path(WORK.name, "models")
    models.mkdir(exist_ok=True)
    for name, text in MODELS.items():
        (models / f"{name}.sql").write_text(f"MODEL (name mesh.{name}, {text.replace('FACTOR', str(factor))}")
    return Context(paths=WORK.name, config=CONFIG)


def backfills_a_new_project():
    rows("""DROP SCHEMA IF EXISTS mesh_raw, mesh, mesh__dev, sqlmesh, sqlmesh__mesh CASCADE; CREATE SCHEMA mesh_raw;
        CREATE TABLE mesh_raw.sales (day date, buyer int, amount int);
        INSERT INTO mesh_raw.sales VALUES ('2026-01-01', 1, 1), ('2026-01-02', 2, 2), ('2026-01-03', 1, 4)""")
    project(1).plan(execution_time="2026-01-03", auto_apply=True, no_prompts=True)
    expect("overall", rows("TABLE mesh.overall"), [(3,)])


def adds_only_the_new_day():
    rows("UPDATE mesh_raw.sales SET amount = 100 WHERE buyer = 2")
    project(1).run(execution_time="2026-01-04", end="2026-01-03")
    expect("daily", rows("SELECT total FROM mesh.daily ORDER BY day"), [(1,), (2,), (4,)])
    expect("latest", rows("TABLE mesh.latest ORDER BY buyer"), [(1, "2026-01-03"), (2, "2026-01-02")])


def promotes_a_change_from_another_environment():
    context = project(2)
    context.plan("dev", execution_time="2026-01-04", auto_apply=True, no_prompts=True)
    expect("both", rows("SELECT * FROM mesh.overall a, mesh__dev.overall b"), [(7, 210)])
    context.plan(execution_time="2026-01-04", auto_apply=True, no_prompts=True)
    expect("promoted", rows("TABLE mesh.overall"), [(210,)])


run("sqlmesh", [backfills_a_new_project, adds_only_the_new_day, promotes_a_change_from_another_environment])
