-- Gives each staged row its standard spelling, or a reason for rejecting it. A rejected row is kept as it came.
CREATE TEMPORARY TABLE checked_customers AS
SELECT lower(trim(email)) AS email, initcap(trim(name)) AS name, trim(city) AS city, upper(trim(country)) AS country,
       row_to_json(c)::text AS content,
       CASE WHEN email IS NULL OR email NOT LIKE '%_@_%' THEN 'no email address'
            WHEN row_number() OVER (PARTITION BY lower(trim(email)) ORDER BY changed DESC NULLS LAST, id) > 1 THEN 'a newer row exists'
       END AS reason
FROM staging.customers c;

CREATE TEMPORARY TABLE checked_orders AS
SELECT o.id, o.day, lower(trim(a.email)) AS email, o.product_id, o.quantity, o.price, row_to_json(o)::text AS content,
       CASE WHEN o.id IS NULL OR o.day IS NULL OR o.quantity IS NULL OR o.price IS NULL THEN 'a value is missing'
            WHEN o.quantity <= 0 THEN 'the quantity is not positive'
            WHEN a.id IS NULL THEN 'unknown account'
            WHEN p.id IS NULL THEN 'unknown product'
            WHEN row_number() OVER (PARTITION BY o.id ORDER BY row_to_json(o)::text) > 1 THEN 'repeated id'
       END AS reason
FROM staging.orders o LEFT JOIN staging.accounts a ON a.id = o.account_id LEFT JOIN staging.products p ON p.id = o.product_id;

DELETE FROM audit.rejected WHERE day = (SELECT day FROM audit.today);
INSERT INTO audit.rejected
SELECT today.day, 'customers', reason, content FROM checked_customers, audit.today WHERE reason IS NOT NULL
UNION ALL
SELECT today.day, 'orders', reason, content FROM checked_orders, audit.today WHERE reason IS NOT NULL;
