// Symbolic links: shown as such, and followed.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const http = require('node:http');
const { assertAccessible, base, dfs, me, names, testAfter } = require('./harness.js');
const { kLicence, ownFolder } = require('./files.js');

const link = (path, destination) => new Promise((resolve, reject) => {
  const query = new URLSearchParams({ op: 'CREATESYMLINK', destination, 'user.name': me });
  http.request(`${base}/webhdfs/v1${path}?${query}`, { method: 'PUT' }, (response) => (response.resume().statusCode === 200 ? resolve() : reject(new Error(`status ${response.statusCode}`)))).on('error', reject).end();
});
const row = (page, name) => page.locator('.listing tbody tr').filter({ has: page.locator(`th a:text-is("${name}")`) });

const test = testAfter(async (session) => {
  ownFolder(session, '/links', { 'real/text': fs.readFileSync(kLicence) });
  await link('/links/folder', 'real');
  await link('/links/file', '/links/real/text');
  await link('/links/broken', '../nothing/here');
});

test('a listing shows where links lead, and gives sizes to files alone', async (session) => {
  const page = await session.open('/explorer/links');
  assert.deepEqual(await names(page), ['broken', 'file', 'folder', 'real/']);
  assert.equal(await row(page, 'file').locator('th').textContent(), 'file \u2192 /links/real/text');
  assert.equal(await row(page, 'file').locator('td').nth(1).textContent(), '');
  assert.match(await row(page, 'file').textContent(), /lrwxrwxrwx/);
});

test('a link is followed by a click, to a folder and to a file, whose size is that of the content', async (session) => {
  const page = await session.open('/explorer/links');
  await page.getByRole('link', { name: 'folder' }).click();
  await page.getByRole('link', { name: 'text' }).waitFor();
  assert.equal(await page.locator('main p').first().textContent(), 'A symbolic link to real. Rename and Delete mean the link itself.');
  await assertAccessible(page, 'on the page of a link');
  await page.getByRole('link', { name: 'real' }).click();
  await page.getByRole('heading', { name: '/links/real', exact: true }).waitFor();
  await page.goto(`${base}/explorer/links/file`);
  await page.getByRole('row', { name: /^Size 34\.3 KiB/ }).waitFor();
  await page.getByText('GNU GENERAL PUBLIC LICENSE').first().waitFor();
});

test('a link that leads nowhere says so, and can be deleted; what links lead to stays', async (session) => {
  const page = await session.open('/explorer/links/broken', { allowed: /404/ });
  await page.getByText('There is nothing where it leads.').waitFor();
  for (const name of ['broken', 'file']) {
    await page.goto(`${base}/explorer/links/${name}`);
    await page.getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByText('That is 1 link (what links lead to stays), 0 B.').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByRole('heading', { name: '/links', exact: true }).waitFor();
  }
  assert.deepEqual(await names(page), ['folder', 'real/']);
  dfs('-test', '-s', '/links/real/text');
});
