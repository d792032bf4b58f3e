// A chart of a result says everything that it does not show.
'use strict';
const assert = require('node:assert/strict');
const { test } = require('./harness.js');
const { chartOf, openAs, run, showTab } = require('./sql_harness.js');

const notes = (page) => page.getByRole('list', { name: 'What the chart leaves out' }).getByRole('listitem').allTextContents();

test('a chart draws neither NULL, NaN nor text as a number', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, `SELECT name, value::float8, '12' AS code
    FROM (VALUES (1, 'a', '0'), (2, NULL, NULL), (3, '', 'NaN'), (4, 'a', '-Infinity'), (5, 'b', '-2.5')) AS t (n, name, value) ORDER BY n`);
  await showTab(page, 'Chart');
  assert.deepEqual(await chartOf(page), { type: 'bar', labels: ['a', '(NULL)', '(empty)', 'a', 'b'], series: { value: [0, null, null, null, -2.5] } });
  assert.deepEqual(await notes(page), ['Several rows have the same name. Each is drawn by itself; use GROUP BY to add them up.',
    'Not drawn: 1 row whose value is NULL.', 'Not drawn: 2 rows whose value is not a finite number.']);
  assert.equal(await page.getByRole('checkbox').count(), 1);
  await run(page, "SELECT '12' AS code");
  await page.getByText('A chart needs a column of a number type.').waitFor();
});

test('a line over dates has them in order and to scale, with a gap for NULL', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, "SELECT day::date, n FROM (VALUES ('2026-03-01', 3), ('2026-01-01', 1), (NULL, 7), ('2026-01-02', NULL), ('infinity', 9)) AS t (day, n)");
  await showTab(page, 'Chart');
  const { type, series } = await chartOf(page);
  assert.equal(type, 'line');
  assert.deepEqual(series.n, [{ x: Date.UTC(2026, 0, 1), y: 1 }, { x: Date.UTC(2026, 0, 2), y: null }, { x: Date.UTC(2026, 2, 1), y: 3 }]);
  assert.deepEqual(await notes(page), ['Not drawn: 2 rows whose day is NULL or has no place on the axis.', 'Not drawn: 1 row whose n is NULL.']);
});

test('a chart of a part of the rows says so', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, 'SELECT n, n * n AS square FROM generate_series(1, 1500) AS t (n) ORDER BY n');
  await showTab(page, 'Chart');
  const incomplete = 'This chart is incomplete: the page has only the first 1,000 of 1,500 rows.';
  assert.deepEqual(await notes(page), [incomplete]);
  await page.getByLabel('Kind').selectOption('bar');
  assert.deepEqual(await notes(page), [incomplete, 'Only the first 200 of 1,000 rows are drawn.']);
  await run(page, 'SELECT n, n * n AS square FROM generate_series(1, 150) AS t (n) ORDER BY n');
  assert.equal((await chartOf(page)).type, 'bar', 'the choice is kept for the same columns');
  assert.deepEqual(await notes(page), []);
});

test('a chart has a series for each value of a column, and says which it leaves out', async (session) => {
  const page = await openAs(session, 'bob', '/sql');
  await run(page, `SELECT shop, day::date, n FROM (VALUES ('web', '2026-01-01', 1), (NULL, '2026-01-01', 2), ('web', '2026-01-02', 3), (NULL, '2026-01-03', 4))
    AS t (shop, day, n) ORDER BY n`);
  await showTab(page, 'Chart');
  const point = (day, y) => ({ x: Date.UTC(2026, 0, day), y });
  assert.deepEqual((await chartOf(page)).series, { web: [point(1, 1), point(2, 3)], '(NULL)': [point(1, 2), point(3, 4)] });
  await page.getByLabel('Kind').selectOption('stacked');
  assert.deepEqual(await chartOf(page), { type: 'bar', labels: ['2026-01-01', '2026-01-02', '2026-01-03'], series: { web: [1, 3, null], '(NULL)': [2, null, 4] } });
  assert.deepEqual(await notes(page), []);
  await page.locator('canvas').hover();
  await run(page, "SELECT 'all' AS label, n, 'shop ' || n AS shop FROM generate_series(1, 8) AS t (n) ORDER BY n");
  await page.getByRole('combobox', { name: 'Series' }).selectOption('shop');
  assert.deepEqual(await notes(page), ['Only the first 6 of 8 values of shop are drawn.']);
});
