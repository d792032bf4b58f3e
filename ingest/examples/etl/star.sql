INSERT INTO star.dim_date
SELECT DISTINCT day, date_trunc('month', day)::date, extract(quarter FROM day)::integer, extract(year FROM day)::integer
FROM ods.orders WHERE day NOT IN (SELECT day FROM star.dim_date);

-- A slowly changing dimension of type 1: a change replaces the old value. New surrogate keys continue after the highest.
UPDATE star.dim_product d SET name = p.name, category = p.category
FROM ods.products p WHERE p.id = d.product_id AND (d.name, d.category) <> (p.name, p.category);

INSERT INTO star.dim_product
SELECT (SELECT coalesce(max(product_key), 0) FROM star.dim_product) + row_number() OVER (ORDER BY id), id, name, category
FROM ods.products WHERE id NOT IN (SELECT product_id FROM star.dim_product);

-- Type 2: a change ends the current version and begins another. A customer's first version also covers all earlier days.
UPDATE star.dim_customer d SET valid_to = today.day
FROM ods.customers c, audit.today
WHERE c.email = d.email AND d.valid_to = 'infinity' AND (d.name, d.city, d.country) <> (c.name, c.city, c.country);

INSERT INTO star.dim_customer
SELECT (SELECT coalesce(max(customer_key), 0) FROM star.dim_customer) + row_number() OVER (ORDER BY c.email COLLATE "C"),
       c.email, c.name, c.city, c.country, coalesce(latest.valid_to, '-infinity'), 'infinity'
FROM ods.customers c LEFT JOIN (SELECT email, max(valid_to) AS valid_to FROM star.dim_customer GROUP BY email) latest USING (email)
WHERE latest.valid_to IS DISTINCT FROM 'infinity';

-- A sale belongs to the version of its customer on the day of the order, even if it arrives later.
DELETE FROM star.fact_sales;
INSERT INTO star.fact_sales
SELECT o.id, o.day, c.customer_key, p.product_key, o.quantity, o.quantity * o.price
FROM ods.orders o
JOIN star.dim_customer c ON c.email = o.email AND o.day >= c.valid_from AND o.day < c.valid_to
JOIN star.dim_product p ON p.product_id = o.product_id;
