-- Debezium 3.7.1 with pgoutput and skipped.operations=none wrote postgres.events while these statements ran. Its snapshot was taken at
-- the line "-- snapshot". Each line of that file has a topic, a key and a value, separated by tabs; an empty value is a tombstone.
CREATE TYPE mood AS ENUM ('ok', 'sad');
CREATE TABLE items (id int PRIMARY KEY, price numeric(10,2), note text);
ALTER TABLE items ALTER note SET STORAGE EXTERNAL;
CREATE TABLE cleared (id int PRIMARY KEY);
CREATE TABLE typed (id bigint PRIMARY KEY, flag boolean, small smallint, single real, wide float8, fixed numeric(30,5), free numeric,
  words varchar(20), bytes bytea, uid uuid, document jsonb, day date, clock time, moment timestamp, millis timestamp(3),
  zoned timestamptz, feeling mood, numbers int[], names text[]);
INSERT INTO items VALUES (1, 1.5, 'short'), (2, -0.01, repeat('long ', 500));
INSERT INTO typed VALUES (1, true, -32768, 1.2345678, 1e100, -1234567890123456789012345.67891, 0.000123, E'ä"\\\n', '\x00ff10',
  'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{"a": [1.50]}', '1969-12-31', '23:59:59.999999', '1969-12-31 23:59:59.000001',
  '2026-01-02 03:04:05.678', '2026-01-02 03:04:05.000001+09', 'sad', '{1,NULL}', '{"a b","",NULL,"NULL","q\"\\"}');
-- snapshot
INSERT INTO typed (id) VALUES (9223372036854775807);
INSERT INTO typed (id, single, wide, fixed, free, bytes, day, clock, moment, millis, zoned, numbers)
  VALUES (2, 'NaN', '-Infinity', 0, 1000, '', '9999-12-31', '24:00:00', 'infinity', '-infinity', 'infinity', '{}');
INSERT INTO typed (id, day, moment, millis) VALUES (3, 'infinity', '-infinity', 'infinity'), (4, '-infinity', '1500-01-01', '9999-12-31');
INSERT INTO typed (id, day, moment, zoned) VALUES (5, '0044-03-15 BC', '12345-01-01', '1500-01-01 00:00:00+00');
UPDATE items SET price = 2 WHERE id = 2;
UPDATE items SET id = 3 WHERE id = 1;
INSERT INTO items VALUES (4, NULL, repeat('more ', 500)), (5, 5, NULL);
UPDATE items SET price = 4 WHERE id = 4;
UPDATE items SET id = 6 WHERE id = 4;
DELETE FROM items WHERE id = 5;
INSERT INTO cleared VALUES (1);
TRUNCATE cleared;
INSERT INTO cleared VALUES (2);
