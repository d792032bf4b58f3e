// Query profiles: operators, stages and failures.
'use strict';
const assert = require('node:assert/strict');
const { assertReadable } = require('./console_harness.js');
const { assertAccessible, test } = require('./harness.js');
const { openAs, run, showTab, sqlAs } = require('./sql_harness.js');

const graph = (page, noun) => page.getByRole('group', { name: `Graph of the ${noun}` });

test('a profile has the rows of each operator below their join, and opens from the history', async (session) => {
  sqlAs('ann', `CREATE TABLE facts AS SELECT n, n % 10 AS k FROM generate_series(1, 5000) AS t (n);
    CREATE TABLE kinds AS SELECT k FROM generate_series(0, 9) AS t (k)`);
  const page = await openAs(session, 'ann', '/sql');
  await run(page, 'SELECT 1; SELECT sum(n) FROM facts JOIN kinds USING (k)');
  await showTab(page, 'History');
  await page.getByRole('link', { name: /FROM facts/ }).click();
  const join = graph(page, 'operators').getByRole('button', { name: /Hash Join.* 5,000 rows/ });
  await join.click();
  const inputs = await join.locator('xpath=following-sibling::ul').getByRole('button', { name: /Scan/ }).allTextContents();
  assert.match(inputs.sort().join('|'), /facts 5,000 rows/);
  assert.match(inputs.join('|'), /kinds 10 rows/);
  const shares = (await graph(page, 'operators').locator('.share').allTextContents()).map((text) => parseInt(text, 10) || 0);
  assert.equal(parseInt(await page.locator('.ranking b').first().textContent(), 10), Math.max(...shares));
  await assertAccessible(page, 'a profile');
});

test('the operator in which a query failed is marked', async (session) => {
  sqlAs('ann', "CREATE TABLE words AS SELECT 'one' AS word");
  const page = await openAs(session, 'ann', '/sql');
  assert.equal(await run(page, 'SELECT sum(word::integer) FROM words'), 'failed');
  await showTab(page, 'Profile');
  assert.match(await page.getByRole('tabpanel').getByRole('alert').textContent(), /one/);
  assert.match(await graph(page, 'operators').locator('[aria-current]').textContent(), /failed/);
});

test('a query that runs as a job shows its stages, their operators, and the stage that failed', async (session) => {
  sqlAs('ann', 'CREATE TABLE readings AS SELECT n, n % 7 AS k FROM generate_series(1, 3000) AS t (n)');
  const page = await openAs(session, 'ann', '/sql');
  assert.equal(await run(page, 'SET tusk.mode = batch; SELECT k, count(*) FROM readings GROUP BY k'), 'done');
  await showTab(page, 'Profile');
  await graph(page, 'stages').getByRole('button', { name: /^scan readings, aggregate .*x0, .* rows [\d.]+ m?s/ }).click();
  await graph(page, 'operators').getByRole('button', { name: /Scan.* 3,000 rows/ }).waitFor();
  await assertAccessible(page, 'stages');
  assert.equal(await run(page, 'SELECT k, sum(1 / (n - 5)) FROM readings GROUP BY k'), 'failed');
  await graph(page, 'stages').getByRole('button', { name: /^scan readings, aggregate failed/ }).waitFor();
  const job = await page.getByRole('link', { name: /^job_/ }).textContent();
  await page.getByRole('link', { name: job }).click();
  await page.getByRole('heading', { level: 1, name: job }).waitFor();
  assert.match(await page.getByRole('heading', { level: 1 }).textContent(), /^SQL: SELECT from readings #/);
  assert.equal(await page.locator('pre.statement').textContent(), 'SELECT k, sum(1 / (n - 5)) FROM readings GROUP BY k');
  await page.getByRole('row', { name: /^x0 \(scan readings, aggregate\) 0 of 1 done/ }).waitFor();
  await assertReadable(page, 'query-job');
});
