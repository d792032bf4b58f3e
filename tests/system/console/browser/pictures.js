// The pictures of docs/images.
'use strict';
const { consoleUrl } = require('./console_harness.js');
const { test, tusk } = require('./harness.js');
const { books } = require('./files.js');
const { run, showTab, treeItem } = require('./sql_harness.js');

test('pictures for the documents are taken', async (session) => {
  books();
  const options = { viewport: { width: 1100, height: 760 } };
  const overview = await session.open('/', options);
  await overview.screenshot({ path: `${process.env.PICTURES}/overview.png` });
  const explorer = await session.open('/explorer/books/GPL-3', options);
  await explorer.locator('.preview pre').waitFor();
  await explorer.screenshot({ path: `${process.env.PICTURES}/explorer.png` });
});

test('pictures of the console are taken', async (session) => {
  tusk('sql', '-c', `CREATE TABLE products AS SELECT n AS id, 'product ' || n AS name, (5 + n % 40)::numeric(10,2) AS price FROM generate_series(1, 200) AS t (n);
    CREATE TABLE orders AS SELECT n AS id, date '2026-01-01' + floor(sqrt(n) * 1.15)::integer AS day, 1 + n * 7 % 200 AS product,
      CASE WHEN n % 97 < 30 + n / 2500 THEN 'web' ELSE 'store' END AS channel, 1 + n % 3 AS quantity FROM generate_series(1, 100000) AS t (n);
    CREATE TABLE customers (id bigint, name text, city text); CREATE SCHEMA marketing; CREATE SCHEMA staging`);
  tusk('dfs', '-mkdir', '-p', '/user/ann');
  tusk('dfs', '-chown', 'ann', '/user/ann');
  const page = await session.open(`${consoleUrl}/sql`, { viewport: { width: 1280, height: 800 } });
  await page.context().addCookies([{ name: 'tusk_user', value: 'ann', url: consoleUrl }]);
  await page.reload();
  await run(page, `-- Revenue for each month and channel
SELECT to_char(day, 'YYYY-MM') AS month,
       sum(quantity * price) FILTER (WHERE channel = 'web') AS web,
       sum(quantity * price) FILTER (WHERE channel = 'store') AS store
FROM orders JOIN products ON products.id = orders.product
GROUP BY 1 ORDER BY 1;`);
  await treeItem(page, 'orders').click();
  await treeItem(page, 'channel text').waitFor();
  await showTab(page, 'Chart');
  await page.getByRole('checkbox', { name: 'store' }).check();
  await page.mouse.move(0, 0);
  await page.screenshot({ path: `${process.env.PICTURES}/console.png` });
});
