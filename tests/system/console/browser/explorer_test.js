// Walking, reading and looking into files.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { base, dfs, me, names, settled, testAfter } = require('./harness.js');
const { books, hugeFolder, kLicence } = require('./files.js');

const test = testAfter(books);

test('a folder is entered by its link, and the address is its path', async (session) => {
  const page = await session.open('/explorer');
  await page.getByRole('link', { name: 'books/' }).click();
  await page.getByRole('link', { name: 'GPL-3' }).waitFor();
  assert.equal(page.url(), `${base}/explorer/books`);
  assert.deepEqual(await names(page), ['GPL-3', 'blocks', 'bytes', 'long', 'old/']);
});

test('an address that somebody sent opens the file that it names', async (session) => {
  const page = await session.open('/explorer/books/GPL-3');
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), '/books/GPL-3');
  await page.getByText('GNU GENERAL PUBLIC LICENSE', { exact: false }).first().waitFor();
});

test('the back button leads to the folder before, and forward again', async (session) => {
  const page = await session.open('/explorer/');
  await page.getByRole('link', { name: 'books/' }).click();
  await page.getByRole('link', { name: 'old/' }).click();
  await page.getByText('This folder is empty').waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'GPL-3' }).waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'books/' }).waitFor();
  await page.goForward();
  await page.getByRole('link', { name: 'GPL-3' }).waitFor();
});

test('each part of the path leads to its folder', async (session) => {
  const page = await session.open('/explorer/books/old');
  await page.getByRole('heading', { level: 1 }).getByRole('link', { name: 'books' }).click();
  await page.getByRole('link', { name: 'GPL-3' }).waitFor();
  await page.getByRole('link', { name: 'Root' }).click();
  await page.getByRole('link', { name: 'books/' }).waitFor();
});

test('a path that does not exist is told in a sentence, with a way up', async (session) => {
  const page = await session.open('/explorer/books/none', { allowed: /404/ });
  assert.match(await page.getByRole('alert').textContent(), /\/books\/none.*\./);
  await page.getByRole('link', { name: 'Go up' }).click();
  await page.getByRole('link', { name: 'GPL-3' }).waitFor();
});

test('a download has the bytes of the file', async (session) => {
  const page = await session.open('/explorer/books/GPL-3');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download' }).click()]);
  assert.equal(download.suggestedFilename(), 'GPL-3');
  assert.deepEqual(fs.readFileSync(await download.path()), fs.readFileSync(kLicence));
});

test('a text shows its beginning, and its end when asked', async (session) => {
  const page = await session.open('/explorer/books/long');
  const text = page.locator('.preview pre');
  await text.waitFor();
  assert.match(await text.textContent(), /^first line\n/);
  await page.getByRole('button', { name: 'End' }).click();
  await page.getByRole('region', { name: 'End of the file' }).waitFor();
  assert.match(await text.textContent(), /last \u20ac line\n$/);
});

test('bytes that are no text are shown as hexadecimal numbers', async (session) => {
  const page = await session.open('/explorer/books/bytes');
  await page.locator('.preview pre').waitFor();
  assert.match(await page.locator('.preview pre').textContent(), /^00000000 {2}00 01 02 ff 41 42 +\.{4}AB$/);
});

test('a file shows its blocks, and the nodes that have them', async (session) => {
  dfs('-setrep', '-w', '3', '/books/blocks');  // a file is complete with one replica of each block
  const page = await session.open('/explorer/books/blocks');
  const rows = await page.getByRole('region', { name: 'Blocks' }).locator('tbody tr').allTextContents();
  assert.equal(rows.length, 3);
  assert.match(rows[2], /4,194,304.*5 B/);
  for (const row of rows) assert.equal(row.match(/\/rack\d\//g).length, 3, row);
});

test('owner, permissions, access list, attributes and limits are told', async (session) => {
  const page = await session.open('/explorer/books/GPL-3');
  const text = await page.locator('.facts').textContent();
  for (const part of [`${me}:supergroup`, '-rw-rw-r--+', 'user:ann:rw-', 'user.origin = "Debian <12>"', '3 of each block']) assert.ok(text.includes(part), `${part} in ${text}`);
  await page.goto(`${base}/explorer/books`);
  await page.getByText('About this folder').click();
  await page.getByRole('row', { name: /^Holds 4 files in 2 folders/ }).waitFor();
});

test('a folder of 5,000 entries comes in pages of 1,000, never as a whole', async (session) => {
  await hugeFolder();
  const page = await session.open('/explorer/');
  const whole = [];
  page.on('request', (request) => { if (request.url().includes('op=LISTSTATUS&')) whole.push(request.url()); });
  await page.getByRole('link', { name: 'huge/' }).click();
  // By the first row: to ask for roles among thousands of elements takes the browser seconds.
  const begins = (name) => page.locator('.listing tbody tr:first-child th', { hasText: name }).waitFor();
  for (let from = 0; from < 5000; from += 1000) {
    await begins(`part-${String(from).padStart(4, '0')}`);
    assert.equal((await names(page)).length, 1000);
    if (from < 4000) await page.locator('a[rel=next]').first().click();
  }
  assert.equal(await page.locator('a[rel=next]').count(), 0);
  await page.locator('a[rel=prev]').first().click();
  await begins('part-3000');
  await page.reload();
  await begins('part-3000');
  assert.deepEqual(whole, []);
});

test('a page is sorted by a click on a column, and filtered by a part of the name', async (session) => {
  const page = await session.open('/explorer/books');
  await page.getByRole('button', { name: 'Size' }).click();
  assert.deepEqual(await names(page), ['old/', 'bytes', 'GPL-3', 'long', 'blocks']);
  await page.getByRole('button', { name: 'Size' }).click();
  assert.deepEqual(await names(page), ['blocks', 'long', 'GPL-3', 'bytes', 'old/']);
  assert.equal(await page.getByRole('columnheader', { name: 'Size' }).getAttribute('aria-sort'), 'descending');
  await page.getByRole('searchbox').fill('B');
  assert.deepEqual(await names(page), ['blocks', 'bytes']);
  await page.getByRole('searchbox').fill('nothing like it');
  await page.getByText('No name on this page has this text.').waitFor();
  await settled(page);
});
