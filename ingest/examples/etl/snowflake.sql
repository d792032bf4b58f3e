-- Moves the values that repeat in the star's dimensions into tables of their own.
INSERT INTO snowflake.dim_category
SELECT (SELECT coalesce(max(category_key), 0) FROM snowflake.dim_category) + row_number() OVER (ORDER BY category COLLATE "C"), category
FROM (SELECT category FROM star.dim_product EXCEPT SELECT category FROM snowflake.dim_category) added;

INSERT INTO snowflake.dim_country
SELECT (SELECT coalesce(max(country_key), 0) FROM snowflake.dim_country) + row_number() OVER (ORDER BY country COLLATE "C"), country
FROM (SELECT country FROM star.dim_customer EXCEPT SELECT country FROM snowflake.dim_country) added;

INSERT INTO snowflake.dim_city
SELECT (SELECT coalesce(max(city_key), 0) FROM snowflake.dim_city) + row_number() OVER (ORDER BY city COLLATE "C", country_key), city, country_key
FROM (SELECT city, country_key FROM star.dim_customer JOIN snowflake.dim_country USING (country)
      EXCEPT SELECT city, country_key FROM snowflake.dim_city) added;

DELETE FROM snowflake.dim_product;
INSERT INTO snowflake.dim_product
SELECT product_key, product_id, name, category_key FROM star.dim_product JOIN snowflake.dim_category USING (category);

DELETE FROM snowflake.dim_customer;
INSERT INTO snowflake.dim_customer
SELECT customer_key, email, name, city_key, valid_from, valid_to
FROM star.dim_customer JOIN snowflake.dim_country USING (country) JOIN snowflake.dim_city USING (city, country_key);
