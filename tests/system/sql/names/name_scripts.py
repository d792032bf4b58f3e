"""Statements that Tusk and PostgreSQL must answer alike, one on each line. test_names.py explains the placeholders."""

SETUP = """
CREATE SCHEMA <s>
SET search_path = <s>
CREATE TABLE <t> (<k> integer PRIMARY KEY, <c> text, <n> integer)
INSERT INTO <s>.<t> (<k>, <c>, <n>) VALUES (1, <text a>, 10), (2, <text a>, 20), (3, <text b>, 30)
"""

QUERIES = """
SELECT <s>.<t>.<c> AS <x>, sum(<n>) FROM <s>.<t> WHERE <c> = <text a> GROUP BY <x>
WITH <w> (<x>) AS (SELECT <k> FROM <t>) SELECT <a>.* FROM <w> AS <a> ORDER BY <x>
SELECT * FROM <t> <a> JOIN <t> <b> USING (<k>, <c>, <n>) ORDER BY 1
SELECT rank() OVER <w> FROM <t> WINDOW <w> AS (PARTITION BY <c> ORDER BY <n>) ORDER BY <k>
SELECT row_to_json(<a>), (<a>).<c> FROM <t> <a> ORDER BY <k>
SELECT quote_ident(<c>), quote_literal(<c>), format('%I %L', <c>, <c>), parse_ident(quote_ident(<c>)) FROM <t> ORDER BY <k>
"""

CHANGES = """
UPDATE <t> AS <a> SET <n> = <a>.<n> + 1 WHERE <c> = <text b> RETURNING *
UPDATE <t> SET <n> = <b>.<n> FROM <t> <b> WHERE <b>.<k> = <t>.<k> + 1
INSERT INTO <t> VALUES (1, <text c>, 5) ON CONFLICT (<k>) DO UPDATE SET <c> = excluded.<c>, <n> = <t>.<n> + 1 RETURNING <c>
INSERT INTO <t> VALUES (1, NULL, 0), (4, NULL, 0) ON CONFLICT DO NOTHING
MERGE INTO <t> USING (VALUES (2), (5)) <b> (<x>) ON <k> = <x> WHEN MATCHED THEN UPDATE SET <n> = 0 WHEN NOT MATCHED THEN INSERT (<k>) VALUES (<x>)
BEGIN
DELETE FROM <t> <a> USING <t> <b> WHERE <a>.<k> = <b>.<k> + 4 RETURNING <a>.<k>
SAVEPOINT <p>
DELETE FROM <t>
ROLLBACK TO <p>
COMMIT
VACUUM <t>
SELECT * FROM <t> ORDER BY 1
TRUNCATE <t>
SELECT count(*) FROM <t>
"""

ALTERATIONS = """
CREATE VIEW <v> (<x>) AS SELECT <c> FROM <t>
CREATE MATERIALIZED VIEW <m> AS SELECT <x>, count(*) AS <y> FROM <v> GROUP BY 1
ALTER TABLE <t> ADD COLUMN <d> text DEFAULT <text d>
ALTER TABLE <t> ALTER COLUMN <n> TYPE bigint
ALTER TABLE <t> RENAME COLUMN <c> TO <e>
ALTER TABLE <t> RENAME TO <u>
ALTER TABLE <u> DROP COLUMN <n>
INSERT INTO <u> VALUES (4, <text b>)
REFRESH MATERIALIZED VIEW <m>
SELECT * FROM <m> ORDER BY 1
CREATE TABLE <l> (LIKE <u> INCLUDING DEFAULTS)
INSERT INTO <l> (<k>) VALUES (1) RETURNING *
2BP01 DROP TABLE <u>
DROP TABLE <u> CASCADE
42P01 SELECT * FROM <v>
"""

CONSTRAINTS = """
SET tusk.enforce_keys = on
CREATE TABLE <u> (<k> integer REFERENCES <t> ON DELETE CASCADE, <c> text NOT NULL CONSTRAINT <x> CHECK (<c> != <text a>))
CREATE UNIQUE INDEX <i> ON <u> (<c>)
INSERT INTO <u> VALUES (1, <text b>), (2, <text c>)
23514 INSERT INTO <u> VALUES (1, <text a>)
23502 INSERT INTO <u> VALUES (1, NULL)
ALTER TABLE <u> RENAME COLUMN <c> TO <d>
23514 INSERT INTO <u> VALUES (1, <text a>)
23505 INSERT INTO <u> VALUES (1, <text b>)
DELETE FROM <t> WHERE <k> = 1
SELECT * FROM <u>
"""

OBJECTS = """
CREATE SEQUENCE <q> START 7
CREATE TYPE <e> AS ENUM (<text b>, <text a>)
CREATE DOMAIN <d> AS text CHECK (VALUE != <text a>)
CREATE FUNCTION <f>(<x> integer) RETURNS integer LANGUAGE sql RETURN <x> + 1
CREATE TABLE <u> (<k> serial, <i> integer GENERATED ALWAYS AS IDENTITY, <n> bigint DEFAULT nextval(<regclass q>), <c> <e>, <x> <d>)
INSERT INTO <u> (<c>) VALUES (<text a>), (<text b>)
23514 INSERT INTO <u> (<x>) VALUES (<text a>)
SELECT <f>(<k>), <i>, <n>, <c>::text FROM <u> ORDER BY <u>.<c>
PREPARE <p> (text) AS SELECT <k> FROM <t> WHERE <c> = $1
EXECUTE <p> (<text b>)
"""

PARTITIONS = """
CREATE TABLE <u> (<c> text, <n> integer) PARTITION BY LIST (<c>)
CREATE TABLE <a> PARTITION OF <u> FOR VALUES IN (<text a>)
CREATE TABLE <b> PARTITION OF <u> DEFAULT
INSERT INTO <u> SELECT <c>, <n> FROM <t>
SELECT * FROM <a> ORDER BY 2
SELECT * FROM <u> WHERE <c> = <text b>
"""

CATALOG = """
COMMENT ON COLUMN <t>.<c> IS <text a>
CREATE INDEX <i> ON <t> (<c>)
REVOKE ALL ON <t> FROM PUBLIC
GRANT SELECT (<c>) ON <t> TO PUBLIC
SELECT current_schema(), <regclass t>::regclass::text AS name, col_description(<regclass t>::regclass, 2)
SELECT column_name FROM information_schema.columns WHERE table_schema = <text s> AND table_name = <text t> ORDER BY ordinal_position
SELECT indexdef FROM pg_indexes WHERE schemaname = <text s> AND indexname = <text i>
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = <regclass t>::regclass
SELECT has_column_privilege('public', <regclass t>, <text c>, 'SELECT') AS c, has_column_privilege('public', <regclass t>, <text n>, 'SELECT') AS n
"""
