-- The warehouse's tables. The import creates those of the schema staging.
CREATE SCHEMA staging;

CREATE SCHEMA audit;
CREATE TABLE audit.loads (day date PRIMARY KEY);
CREATE TABLE audit.staged (day date, source text, row_count bigint, checksum numeric(30,0));
CREATE TABLE audit.rejected (day date, source text, reason text, content text);
CREATE VIEW audit.today AS SELECT max(day) AS day FROM audit.loads;

-- The operational data store has the present state, with one row for each customer of either source.
CREATE SCHEMA ods;
CREATE TABLE ods.customers (email text PRIMARY KEY, name text NOT NULL, city text NOT NULL, country text NOT NULL);
CREATE TABLE ods.products (id integer PRIMARY KEY, name text NOT NULL, category text NOT NULL);
CREATE TABLE ods.orders (id integer PRIMARY KEY, day date NOT NULL, email text NOT NULL REFERENCES ods.customers (email),
  product_id integer NOT NULL REFERENCES ods.products (id), quantity integer NOT NULL, price numeric(8,2) NOT NULL);

-- In the star, each dimension is one table. A customer has a row for each version, valid up to but not including valid_to.
CREATE SCHEMA star;
CREATE TABLE star.dim_date (day date PRIMARY KEY, month date NOT NULL, quarter integer NOT NULL, year integer NOT NULL);
CREATE TABLE star.dim_product (product_key bigint PRIMARY KEY, product_id integer NOT NULL, name text NOT NULL, category text NOT NULL);
CREATE TABLE star.dim_customer (customer_key bigint PRIMARY KEY, email text NOT NULL, name text NOT NULL, city text NOT NULL,
  country text NOT NULL, valid_from date NOT NULL, valid_to date NOT NULL);
CREATE TABLE star.fact_sales (order_id integer PRIMARY KEY, day date NOT NULL REFERENCES star.dim_date (day),
  customer_key bigint NOT NULL REFERENCES star.dim_customer (customer_key),
  product_key bigint NOT NULL REFERENCES star.dim_product (product_key), quantity integer NOT NULL, amount numeric(12,2) NOT NULL);

-- The snowflake shares the star's facts and dates. Its other dimensions are normalized.
CREATE SCHEMA snowflake;
CREATE TABLE snowflake.dim_category (category_key bigint PRIMARY KEY, category text NOT NULL);
CREATE TABLE snowflake.dim_product (product_key bigint PRIMARY KEY, product_id integer NOT NULL, name text NOT NULL,
  category_key bigint NOT NULL REFERENCES snowflake.dim_category (category_key));
CREATE TABLE snowflake.dim_country (country_key bigint PRIMARY KEY, country text NOT NULL);
CREATE TABLE snowflake.dim_city (city_key bigint PRIMARY KEY, city text NOT NULL,
  country_key bigint NOT NULL REFERENCES snowflake.dim_country (country_key));
CREATE TABLE snowflake.dim_customer (customer_key bigint PRIMARY KEY, email text NOT NULL, name text NOT NULL,
  city_key bigint NOT NULL REFERENCES snowflake.dim_city (city_key), valid_from date NOT NULL, valid_to date NOT NULL);

-- Every month has a row for every country, so that an upsert also corrects a total that has dropped to zero.
CREATE VIEW star.revenue AS
SELECT months.month, countries.country, count(sales.amount) AS orders, coalesce(sum(sales.amount), 0)::numeric(12,2) AS revenue
FROM (SELECT DISTINCT month FROM star.dim_date) months
CROSS JOIN (SELECT DISTINCT country FROM star.dim_customer) countries
LEFT JOIN (SELECT month, country, amount FROM star.fact_sales JOIN star.dim_date USING (day) JOIN star.dim_customer USING (customer_key)) sales
  ON sales.month = months.month AND sales.country = countries.country
GROUP BY months.month, countries.country;

CREATE VIEW snowflake.revenue AS
SELECT category, country, sum(amount) AS revenue
FROM star.fact_sales
JOIN snowflake.dim_product USING (product_key) JOIN snowflake.dim_category USING (category_key)
JOIN snowflake.dim_customer USING (customer_key) JOIN snowflake.dim_city USING (city_key) JOIN snowflake.dim_country USING (country_key)
GROUP BY category, country;
