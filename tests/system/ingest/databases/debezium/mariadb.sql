-- Debezium 3.7.1 wrote mariadb.events while these statements ran in the database shop. See postgres.sql for the format.
CREATE TABLE goods (id int PRIMARY KEY, tiny tinyint, big int unsigned, price decimal(10,2), words varchar(20), bytes varbinary(8),
  kind enum('a', 'b'), tags set('x', 'y'), born year, day date, span time(6), moment datetime, fine datetime(6), zoned timestamp(3) NULL, wide double);
INSERT INTO goods VALUES (1, -128, 4294967295, -1.5, 'ä', x'00ff', 'b', 'x,y', 2026, '1969-12-31', '-838:59:58.5', '2026-01-02 03:04:05',
  '2026-01-02 03:04:05.000001', '2026-01-02 03:04:05.678', 0.1);
-- snapshot
INSERT INTO goods (id) VALUES (2), (3);
UPDATE goods SET price = 7, span = '100:00:01' WHERE id = 1;
DELETE FROM goods WHERE id = 3;
