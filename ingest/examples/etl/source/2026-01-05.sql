-- Two source systems in PostgreSQL, with the usual faults, and the table that the report goes to.
CREATE SCHEMA crm;
CREATE TABLE crm.customers (id integer, name text, email text, city text, country text, changed date);
INSERT INTO crm.customers VALUES
  (1, 'Ann Berg', 'ann@example.com', 'Oslo', 'NO', '2025-11-01'),
  (2, ' bob stone ', 'BOB@example.com ', 'Rome', 'it', '2025-06-01'),
  (3, 'Cy Young', NULL, 'Rome', 'IT', '2025-06-01'),
  (4, 'A. Berg', 'Ann@Example.com', 'Bergen', 'NO', '2024-03-01');

CREATE SCHEMA shop;
CREATE TABLE shop.accounts (id integer PRIMARY KEY, email text NOT NULL, name text NOT NULL);
INSERT INTO shop.accounts VALUES (10, 'ann@example.com', 'ann'), (11, 'Bob@example.com', 'bob'), (12, 'dee@example.com', 'dee');

CREATE TABLE shop.products (id integer PRIMARY KEY, name text NOT NULL, category text NOT NULL);
INSERT INTO shop.products VALUES (1, 'Tea', 'drinks'), (2, 'Cofee', 'Drinks'), (3, 'Mug', 'Kitchen');

CREATE TABLE shop.orders (id integer, day date, account_id integer, product_id integer, quantity integer, price numeric(8,2));
INSERT INTO shop.orders VALUES
  (100, '2026-01-05', 10, 1, 2, 4.50),
  (101, '2026-01-05', 11, 2, 1, 8.00),
  (102, '2026-01-05', 12, 3, 3, 6.25),
  (103, '2026-01-05', 10, 3, -1, 6.25),
  (104, '2026-01-05', 99, 1, 1, 4.50),
  (105, '2026-01-05', 11, 1, 4, 4.50),
  (105, '2026-01-05', 11, 1, 4, 4.50);

CREATE SCHEMA reports;
CREATE TABLE reports.revenue (month date, country text, orders integer, revenue numeric(12,2), PRIMARY KEY (month, country));
