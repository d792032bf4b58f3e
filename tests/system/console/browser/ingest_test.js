// The page of `tusk ingest`, in a build that has it.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const path = require('node:path');
const { assertAccessible, subnet, test, tusk } = require('./harness.js');

const ingest = `http://${subnet}.254:9061/`;
const append = (...rows) => execFileSync(path.join(__dirname, '../../../harness/append_rows.py'), [`${subnet}.254:9060`, 'visits', ...rows], { stdio: 'pipe' });

test('the page of the ingest server follows rows, dead letters and their table, also on a telephone in the dark', async (session) => {
  for (const action of ['kill', 'restart']) tusk('cluster', action, 'ingest');  // so that it counts from zero
  const page = await session.open(ingest);
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), 'Ingest');
  await page.getByRole('row', { name: /^rows 0$/ }).waitFor();
  tusk('sql', '-c', 'CREATE TABLE visits (n bigint) WITH (dead_letters = true)');
  append('{"n": 1}', '{"n": 2}', '{"n": "three"}');
  await page.getByRole('row', { name: /^rows 2$/ }).waitFor();
  await page.getByRole('row', { name: /^dead letters 1$/ }).waitFor();
  await page.getByRole('row', { name: /\/visits 0 2 1 / }).waitFor();
  await assertAccessible(page, 'with a table');
  const small = await session.open(ingest, { colorScheme: 'dark', viewport: { width: 380, height: 800 } });
  await assertAccessible(small, 'on a telephone');
  assert.ok(await small.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth));
});
