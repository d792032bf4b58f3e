// The page of a tablet server, in a build that has one.
'use strict';
const assert = require('node:assert/strict');
const { assertAccessible, subnet, test, tusk } = require('./harness.js');

const server = `http://${subnet}.1:16030/`;

test('the page of a tablet server follows the tables and shows their keys as text, also on a telephone in the dark', async (session) => {
  const page = await session.open(server);
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), 'Tablet server');
  // Each of the three servers gets two tablets, so this one has such a key.
  tusk('tablets', 'create', 'marked', 'f', ...[1, 2, 3, 4, 5].flatMap((n) => ['--split', `<img src=x>\\xFF${n}`]));
  await page.getByRole('row', { name: /^marked \S+ 6 0$/ }).waitFor();
  await page.getByRole('cell', { name: /^"<img src=x>\\xFF\d"$/ }).first().waitFor();
  assert.equal(await page.locator('td img').count(), 0);
  await assertAccessible(page, 'with a table');
  const small = await session.open(server, { colorScheme: 'dark', viewport: { width: 380, height: 800 } });
  await assertAccessible(small, 'on a telephone');
  assert.ok(await small.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth));
  tusk('tablets', 'drop', 'marked');
  await page.getByRole('row', { name: /^marked / }).first().waitFor({ state: 'detached' });
});
