-- Brings the operational data store up to date. The two sources know a customer by the email address, and the CRM's name wins.
MERGE INTO ods.customers t
USING (SELECT email, coalesce(crm.name, shop.name, 'unknown') AS name, coalesce(city, 'unknown') AS city, coalesce(country, 'unknown') AS country
       FROM (SELECT * FROM checked_customers WHERE reason IS NULL) crm
       FULL JOIN (SELECT lower(trim(email)) AS email, initcap(min(name)) AS name FROM staging.accounts GROUP BY 1) shop USING (email)) s
ON t.email = s.email
WHEN MATCHED AND (t.name, t.city, t.country) <> (s.name, s.city, s.country) THEN UPDATE SET name = s.name, city = s.city, country = s.country
WHEN NOT MATCHED THEN INSERT VALUES (s.email, s.name, s.city, s.country);

MERGE INTO ods.products t
USING (SELECT id, name, initcap(category) AS category FROM staging.products) s ON t.id = s.id
WHEN MATCHED AND (t.name, t.category) <> (s.name, s.category) THEN UPDATE SET name = s.name, category = s.category
WHEN NOT MATCHED THEN INSERT VALUES (s.id, s.name, s.category);

-- Each load stages all orders, so one that was deleted or is now rejected goes too.
DELETE FROM ods.orders;
INSERT INTO ods.orders SELECT id, day, email, product_id, quantity, price FROM checked_orders WHERE reason IS NULL;
