-- Four weeks later, Ann has moved and ordered again, and two mistakes have been corrected.
UPDATE crm.customers SET city = 'Stockholm', country = 'SE', changed = '2026-02-02' WHERE id = 1;
INSERT INTO shop.orders VALUES (106, '2026-02-02', 10, 2, 2, 8.00);
UPDATE shop.orders SET quantity = 1 WHERE id = 103;
UPDATE shop.products SET name = 'Coffee' WHERE id = 2;
