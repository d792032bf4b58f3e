-- MariaDB 10.11 and MySQL 9.6 wrote mariadb.binlog and mysql.binlog from this, between two FLUSH BINARY LOGS, in the new database shop.
SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = '';

CREATE TABLE numbers (id int PRIMARY KEY, y year, tiny tinyint, medium mediumint, big bigint unsigned, bits bit(11), f float, d double,
                      price decimal(10,2), wide decimal(65,30), fraction decimal(9,9));
INSERT INTO numbers VALUES
  (1, 0, -128, -8388608, 18446744073709551615, 1027, 16777216, -2.5, -1.5, '-12345678901234567890123456789012345.000000000100000000020000000003', 0.5),
  (2, 2155, NULL, NULL, NULL, NULL, 0.1, NULL, 0, NULL, NULL);

CREATE TABLE times (id int PRIMARY KEY, day date, t0 time, t2 time(2), t6 time(6), moment datetime(3), instant timestamp(6) NULL);
INSERT INTO times VALUES
  (1, '9999-12-31', '-838:59:59', '-00:00:00.01', '-01:02:03.000004', '1000-01-01 23:59:59.999', '2038-01-19 03:14:07.000001'),
  (2, '2026-00-15', '00:00:00', '838:00:00.5', NULL, '0000-00-00', '0000-00-00');

CREATE TABLE strings (id int PRIMARY KEY, shape point, fixed binary(4), wide char(100) CHARSET utf8mb4, western varchar(9) CHARSET latin1,
                      size enum('small', 'größer') CHARSET latin1, tags set('a', 'b', 'c') CHARSET utf8mb4, bytes mediumblob, doc json);
INSERT INTO strings VALUES
  (1, NULL, 'a', '🐘 ', '5 €', 'größer', 'c,a', x'00ff', '{"a": [1, -70000, 1.5, 1e20, true, null, "x\\n"], "bb": {}}'),
  (2, NULL, '', '', '', 'no label', '', '', NULL);

CREATE TABLE parent (id int PRIMARY KEY, v text CHARSET utf8mb4);
CREATE TABLE child (id int PRIMARY KEY, parent int, FOREIGN KEY (parent) REFERENCES parent (id) ON DELETE CASCADE ON UPDATE CASCADE);
BEGIN; INSERT INTO parent VALUES (1, 'a'); UPDATE parent SET v = 'b'; COMMIT;
UPDATE parent SET id = 2;
DELETE FROM parent;

/*M! SET GLOBAL log_bin_compress = ON, GLOBAL log_bin_compress_min_len = 10 */;
/*!80000 SET binlog_transaction_compression = ON */;
/*!80000 SET gtid_next = 'AUTOMATIC:tagged' */;
INSERT INTO parent VALUES (3, REPEAT('z', 300));
TRUNCATE TABLE child;
/*M! SET GLOBAL log_bin_compress = OFF */;
/*!80000 SET binlog_transaction_compression = OFF, gtid_next = 'AUTOMATIC' */;

XA START 'undone'; INSERT INTO child VALUES (1, 3); XA END 'undone'; XA PREPARE 'undone'; XA ROLLBACK 'undone';
XA START 'done'; INSERT INTO child VALUES (2, 3); XA END 'done'; XA PREPARE 'done'; XA COMMIT 'done';
XA START 'quick'; INSERT INTO child VALUES (3, 3); XA END 'quick'; XA COMMIT 'quick' ONE PHASE;

SET binlog_row_image = MINIMAL;
DELETE FROM child WHERE id = 3;
SET binlog_format = STATEMENT;
DELETE FROM child;
