// The front page, and the pages of the other daemons.
'use strict';
const assert = require('node:assert/strict');
const { assertAccessible, base, dfs, eventually, subnet, testAfter, tusk } = require('./harness.js');
const { books } = require('./files.js');

const test = testAfter(books);
const cluster = (...words) => tusk('cluster', ...words);

test('the overview says that all is well, and shows the figures of status.json', async (session) => {
  const page = await session.open('/');
  await page.getByText('All well: every block has the replicas it should have.').waitFor();
  const status = await (await page.request.get(`${base}/status.json`)).json();
  const figure = async (name) => page.locator('.figures div').filter({ has: page.locator(`dt:text-is("${name}")`) }).locator('dd').textContent();
  assert.equal(await figure('live nodes'), '3');
  assert.equal(await figure('files'), status.files.toLocaleString('en'));
  const rows = await page.locator('.nodes tbody tr').allTextContents();
  assert.equal(rows.length, 3);
  for (const node of status.nodes) assert.ok(rows.some((row) => row.includes(node.name) && row.includes(`live`) && row.includes(node.version)), node.name);
  assert.match(status.version, /^\d+\.\d+\.\d+$/);
  await page.getByText('node1 has joined.').waitFor();
});

test('the overview follows the cluster, and touches only what has changed', async (session) => {
  const page = await session.open('/');
  const link = page.getByRole('link', { name: 'node2' });
  await link.focus();
  await page.evaluate(() => { document.querySelector('.figures').dataset.kept = 'yes'; globalThis.table = document.querySelector('.nodes'); });
  const folders = page.locator('.figures div', { hasText: 'folders' }).locator('dd');
  const before = await folders.textContent();
  dfs('-mkdir', '/one-more');
  await eventually('the page counts the new folder', async () => (await folders.textContent()) !== before);
  assert.ok(await page.evaluate(() => globalThis.table === document.querySelector('.nodes')));
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'node2');
});

test('the pages of DataNode and JobTracker have the same look, and follow their daemon', async (session) => {
  const node = await session.open(`http://${subnet}.1:9864/`);
  assert.equal(await node.getByRole('heading', { level: 1 }).textContent(), 'DataNode node1');
  const blocks = node.getByRole('row', { name: /^blocks/ });
  const before = await blocks.textContent();
  dfs('-touchz', '/grown');
  dfs('-appendToFile', '/usr/share/common-licenses/GPL-3', '/grown');
  await eventually('the DataNode counts its new block', async () => (await blocks.textContent()) !== before);
  const jobs = await session.open(`http://${subnet}.252:50030/`);
  assert.equal(await jobs.getByRole('heading', { level: 1 }).textContent(), 'JobTracker');
  const font = (page) => page.evaluate(() => getComputedStyle(document.body).fontFamily + getComputedStyle(document.body).backgroundColor);
  assert.equal(await font(jobs), await font(node));
});

test('after the death of a DataNode the overview says what is wrong and what to do, and later that it is well again', async (session) => {
  const page = await session.open('/');
  await page.getByText('All well').waitFor();
  cluster('kill', 'node3/datanode');
  await page.getByText('1 node is dead: node3.').waitFor();
  await page.getByText(/blocks have fewer replicas than wanted/).waitFor();
  await page.getByText(/start node3 again or add nodes/).waitFor();
  await page.getByRole('row', { name: /node3.*dead/ }).waitFor();
  await page.getByText('node3 is dead: nothing was heard of it.').waitFor();
  await assertAccessible(page, 'with a dead node');
  cluster('restart', 'node3/datanode');
  await page.getByText('All well').waitFor();
  await page.getByText('node3 is back.').waitFor();
});

test('the overview shows what erasure coding saves, and stripes that are in danger', async (session) => {
  const page = await session.open('/');
  await page.getByText('All well').waitFor();
  assert.equal(await page.getByRole('heading', { name: 'Erasure coding' }).count(), 0);
  // Three nodes are too few for a stripe, so the figures are added to the NameNode's answer.
  const coding = { policies: 1, stripes: 7, data_bytes: 2 ** 31, saved_bytes: 3 * 2 ** 30, degraded: 2, margin: 1, obstacle: 'add a third rack' };
  await page.route('**/status.json', async (route) => {
    const json = await (await route.fetch()).json();
    Object.assign(json.erasure_coding, coding);
    await route.fulfill({ json });
  });
  await page.getByText('2 stripes are degraded. The weakest survives 1 more failure.').waitFor();
  await page.getByText('Add a third rack.').waitFor();
  assert.match(await page.locator('.figures div', { hasText: 'saved' }).locator('dd').textContent(), /^3(\.0+)?\sG/);
  await assertAccessible(page, 'with stripes');
  Object.assign(coding, { lost: 1, margin: -1 });
  await page.getByText('1 stripe cannot be decoded').waitFor();
  await page.unrouteAll({ behavior: 'wait' });
});

test('safe mode stands above all, with the way out of it', async (session) => {
  const page = await session.open('/');
  tusk('dfsadmin', '-safemode', 'enter');
  await page.getByText('Safe mode: files can be read, and nothing can be changed.').waitFor();
  await page.locator('code', { hasText: 'tusk dfsadmin -safemode leave' }).waitFor();
  tusk('dfsadmin', '-safemode', 'leave');
  await page.getByText('All well').waitFor();
});

test('while the NameNode does not answer, the overview says since when, and keeps its last figures', async (session) => {
  const page = await session.open('/', { allowed: /ERR_/ });
  await page.getByText('All well').waitFor();
  await page.route('**/*', (route) => route.abort('connectionrefused'));
  await page.getByText(/The NameNode has not answered since/).waitFor();
  assert.equal(await page.locator('.nodes tbody tr').count(), 3);
  await page.unroute('**/*');
  await page.getByText(/The NameNode has not answered since/).waitFor({ state: 'detached' });
});
