// The catalog, and tables made of dropped files.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { answered, settled, test } = require('./harness.js');
const { alertText, chartOf, dropFile, editorText, gridRows, openAs, run, showTab, sqlAs, treeItem } = require('./sql_harness.js');

const kRefused = { allowed: /status of 4(0[034]|13)/ };
const tableRows = (page, name) => page.getByRole('region', { name }).locator('tbody tr')
  .evaluateAll((rows) => rows.map((row) => [...row.cells].map((cell) => cell.textContent.trim())));

async function createTable(page) {
  await page.getByRole('button', { name: 'Create table' }).click();
  await answered(page);
}

test('from a dropped CSV file to a chart and its profile, as two users with different rights', async (session) => {
  sqlAs('ann', 'CREATE SCHEMA shop; REVOKE ALL ON SCHEMA shop FROM PUBLIC; GRANT USAGE ON SCHEMA shop TO bob;');
  const ann = await openAs(session, 'ann', '/tables');
  await dropFile(ann, 'Sales.csv', Buffer.from('city;day;amount\r\nK\u00f6ln;31.12.2026;1.210,50\r\nBonn;01.02.2026;2,25\r\nK\u00f6ln;02.02.2026;10,25\r\nUlm;03.02.2026;\r\n', 'latin1'));
  assert.equal(await ann.getByLabel('Delimiter').locator('option:checked').textContent(), 'auto: semicolon');
  assert.deepEqual((await gridRows(ann, 'First rows'))[0], ['K\u00f6ln', '2026-12-31', '1210.5']);
  await ann.getByLabel('Type of column 3').fill('numeric(10,2)');
  await ann.getByLabel('Schema', { exact: true }).fill('shop');
  await createTable(ann);
  await ann.getByRole('heading', { name: 'shop.sales' }).waitFor();
  assert.deepEqual((await tableRows(ann, 'Columns')).map((row) => row.slice(0, 2)), [['city', 'text'], ['day', 'date'], ['amount', 'numeric(10,2)']]);

  const query = 'SELECT city, sum(amount) AS total FROM shop.sales GROUP BY city ORDER BY city';
  const chartAndProfile = async (page) => {
    assert.equal(await run(page, query), 'done');
    await showTab(page, 'Result');
    assert.deepEqual(await gridRows(page), [['Bonn', '2.25'], ['K\u00f6ln', '1220.75'], ['Ulm', null]]);
    await showTab(page, 'Chart');
    assert.deepEqual(await chartOf(page), { type: 'bar', labels: ['Bonn', 'K\u00f6ln', 'Ulm'], series: { total: [2.25, 1220.75, null] } });
    await page.getByText('Not drawn: 1 row whose total is NULL.').waitFor();
    await showTab(page, 'Profile');
    const graph = page.getByRole('group', { name: 'Graph of the operators' });
    await graph.getByRole('button', { name: /Scan.*sales 4 rows [\d.]+ m?s/ }).waitFor();
    await graph.getByRole('button', { name: /Aggregate.*city 3 rows/ }).waitFor();
  };
  await ann.getByRole('button', { name: 'Query in the editor' }).click();
  await ann.locator('.CodeMirror').waitFor();
  assert.equal(await editorText(ann), 'SELECT * FROM shop.sales LIMIT 100;');
  await chartAndProfile(ann);
  await showTab(ann, 'History');
  const profile = await ann.getByRole('link', { name: query }).getAttribute('href');

  const bob = await openAs(session, 'bob', profile, kRefused);
  assert.doesNotMatch(await bob.locator('main').textContent(), /sales/);
  await bob.getByRole('alert').waitFor();
  await bob.getByRole('link', { name: 'SQL editor' }).click();
  assert.equal(await run(bob, query), 'failed');
  assert.match(await alertText(bob), /permission denied for table sales/);
  await dropFile(bob, 'mine.csv', 'name,n\nx,1\n');
  await bob.getByLabel('Schema', { exact: true }).fill('shop');
  await bob.getByRole('button', { name: 'Create table' }).click();
  await bob.getByRole('dialog').getByText('permission denied for schema shop').waitFor();
  await bob.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await answered(bob);

  assert.equal(await run(ann, 'GRANT SELECT ON shop.sales TO bob'), 'done');
  await chartAndProfile(bob);
  assert.equal(await run(bob, 'DELETE FROM shop.sales'), 'failed');
  assert.equal(sqlAs('ann', 'SELECT count(*), sum(amount) FROM shop.sales'), '4|1223.00');
});

test('an ambiguous file asks for the option that decides, and corrections reach the table', async (session) => {
  const page = await openAs(session, 'ann', '/sql', kRefused);
  await dropFile(page, 'days.csv', 'code,day\n7,01/02/2026\n8,03/04/2026\n');
  assert.match(await alertText(page), /dates = dmy/);
  assert.equal(await page.getByLabel('Order in dates').getAttribute('aria-invalid'), 'true');
  await page.getByLabel('Order in dates').selectOption('mdy');
  await settled(page);
  assert.deepEqual(await gridRows(page, 'First rows'), [['7', '2026-01-02'], ['8', '2026-03-04']]);
  await page.getByLabel('Name of column 1').fill('Order "No"');
  await page.getByLabel('Type of column 1').fill('boolean');
  await page.getByLabel('Order in dates').selectOption('dmy');
  await page.getByRole('button', { name: 'Create table' }).click();
  await settled(page);
  assert.match(await alertText(page), /boolean/i);
  assert.equal(sqlAs('ann', "SELECT to_regclass('days') IS NULL"), 't');
  await page.getByLabel('Type of column 1').fill('text');
  await createTable(page);
  assert.equal(sqlAs('ann', 'SELECT "Order ""No""" || \'!\', day FROM days ORDER BY 1'), '7!|2026-02-01\n8!|2026-04-03');
  assert.equal(await editorText(page), 'SELECT * FROM public.days LIMIT 100;');
  await treeItem(page, 'days').waitFor();
});

test('a chosen file does not replace a table, and a wrong header can be corrected', async (session) => {
  sqlAs('ann', 'CREATE TABLE pairs AS SELECT 1 AS kept');
  const page = await openAs(session, 'ann', '/tables', kRefused);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByRole('button', { name: 'Choose a file' }).click()]);
  await chooser.setFiles({ name: 'pairs.csv', mimeType: 'text/csv', buffer: Buffer.from('\ufeffred\tapple\ngreen\tpear\n', 'utf16le') });
  assert.deepEqual(await gridRows(page, 'First rows'), [['green', 'pear']]);
  await page.getByLabel('Header row').selectOption('false');
  await page.getByRole('button', { name: 'Create table' }).click();
  await page.getByText('already exists').waitFor();
  await page.getByLabel('Table name').fill('fruit');
  await createTable(page);
  assert.equal(sqlAs('ann', 'TABLE pairs; SELECT * FROM fruit ORDER BY 1'), '1\ngreen|pear\nred|apple');
});

test('a file that is empty or too large is refused with the reason', async (session) => {
  const page = await openAs(session, 'ann', '/tables', kRefused);
  await dropFile(page, 'empty.csv', '');
  assert.match(await alertText(page), /empty/);
  await page.keyboard.press('Escape');
  await answered(page);
  const large = path.join(process.env.WORK, 'large.csv');
  fs.writeFileSync(large, '');
  fs.truncateSync(large, 2 ** 30 + 1);
  await page.locator('input[type=file]').setInputFiles(large);
  assert.match(await alertText(page), /larger than 1/);
});

test('the catalog shows the columns, rows, size, versions and privileges of a table', async (session) => {
  sqlAs('ann', `CREATE TABLE stock (id integer NOT NULL, note text DEFAULT 'none'); INSERT INTO stock VALUES (1, NULL); INSERT INTO stock VALUES (2, '');
    COMMENT ON TABLE stock IS 'What we have'; COMMENT ON COLUMN stock.id IS 'The article'; GRANT INSERT ON stock TO bob;
    GRANT SELECT (note) ON stock TO bob;
    CREATE VIEW stock_ids AS SELECT id FROM stock;`);
  const page = await openAs(session, 'ann', '/tables', kRefused);
  await page.getByRole('searchbox').fill('STOC');
  await settled(page);
  assert.deepEqual(await page.getByRole('treeitem').allTextContents(), ['stock public', 'stock_ids public']);
  await treeItem(page, 'stock public').click();
  await page.getByText('What we have').waitFor();
  await settled(page);
  assert.match(await page.locator('.sql-facts').textContent(), /OwnerannRows2Size[\d.]+ (B|KiB)Location/);
  const columns = await tableRows(page, 'Columns');
  assert.deepEqual(columns[0], ['id', 'integer', 'no', '', 'The article']);
  assert.match(columns[1].join('|'), /^note\|text\|yes\|'none'/);
  await showTab(page, 'Sample');
  assert.deepEqual((await gridRows(page, 'Sample rows')).sort(), [['1', null], ['2', '']]);
  await showTab(page, 'Privileges');
  assert.deepEqual((await tableRows(page, 'Privileges')).find(([user]) => user === 'bob'), ['bob', 'INSERT SELECT (note)']);
  await treeItem(page, 'stock_ids public').click();
  await page.getByRole('heading', { name: 'public.stock_ids' }).waitFor();
  await showTab(page, 'Versions');
  await page.getByText('Only tables with a Delta log have versions.').waitFor();
  await page.goBack();
  await page.getByRole('button', { name: 'Query version 0' }).click();
  await page.locator('.CodeMirror').waitFor();
  assert.equal(await run(page), 'done');
  await page.getByText('No rows.').waitFor();
  await page.goto(new URL('/tables?name=absent', page.url()).href);
  assert.match(await alertText(page), /absent/);
});

test('the tree lists a large schema a page at a time, and the search finds what is not listed', async (session) => {
  sqlAs('ann', `CREATE SCHEMA many; BEGIN; ${Array.from({ length: 205 }, (_, at) => `CREATE VIEW many.v${1000 + at} AS SELECT 1;`).join('')} COMMIT;`);
  const page = await openAs(session, 'ann', '/tables');
  await treeItem(page, 'many').click();
  await treeItem(page, '5 more\u2026').waitFor();
  await page.getByRole('searchbox').fill('v1204');
  await treeItem(page, 'v1204 many').waitFor();
  await page.getByRole('searchbox').fill('');
  await treeItem(page, '5 more\u2026').click();
  await treeItem(page, 'v1204').waitFor();
  assert.equal(await page.getByRole('treeitem', { name: /^v1/ }).count(), 205);
});
