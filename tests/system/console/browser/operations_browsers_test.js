// The browsers of sorted tables and of znodes.
'use strict';
const assert = require('node:assert/strict');
const { createHash } = require('node:crypto');
const { assertReadable, consoleUrl } = require('./console_harness.js');
const { test } = require('./harness.js');
const { button, createZnodes, follow, kMarkup, reloadUntil, tuskAs, visitAs } = require('./operations_harness.js');

const link = (page, name) => page.getByRole('link', { name, exact: true });
const keys = (page) => page.locator('.cells th a').allTextContents();
const values = (page) => page.locator('.cells .value').allTextContents();
const testWithTablets = (sentence, run) => process.env.TABLETS && test(sentence, run);

testWithTablets('the rows of a sorted table show their bytes, to those who may read them', async (session) => {
  tuskAs('ann', 'tablets', 'create', 'notes', 'f', '--versions', '2', '--split', 'b');
  const put = (key, column, value, us = '1000000') => tuskAs('ann', 'tablets', 'put', 'notes', key, column, value, '--timestamp', us);
  put(kMarkup, `f:${kMarkup}`, kMarkup);
  put('a\\x00\\xFF', 'f:q', 'old', '0');
  put('a\\x00\\xFF', 'f:q', '\\x01 ');
  put('a\\x5Cx00', 'f:q', 'backslash');
  put('big', 'f:q', 'v'.repeat(100_000));
  const page = await visitAs(session, 'ann', '/sorted-tables?q=note');
  await follow(link(page, 'notes'));
  assert.deepEqual(await keys(page), [kMarkup, 'a\\x00\\xFF', 'a\\x5Cx00', 'big']);
  assert.deepEqual(await values(page), [kMarkup, '\\x01\\x20', 'backslash', `${'v'.repeat(256)}first 256 of 100,000 bytes`]);
  assert.equal(await page.getByText('1970-01-01 00:00:01').count(), 4);
  await assertReadable(page, 'rows');
  await follow(link(page, 'a\\x00\\xFF'));
  assert.deepEqual(await values(page), ['\\x01\\x20', 'old']);
  for (const [prefix, start, expected] of [['a', 'a\\x01', ['a\\x5Cx00']], ['a', 'b', []]]) {
    await page.getByLabel('Prefix').fill(prefix);
    await page.getByLabel('Start key').fill(start);
    await follow(button(page, 'Scan'));
    assert.deepEqual(await keys(page), expected);
  }
  await page.getByText('No row matches.').waitFor();

  const bob = await visitAs(session, 'bob', '/sorted-tables?table=notes');
  assert.match(await bob.locator('.notes .bad').textContent(), /The rows cannot be read.*bob/);
  tuskAs('ann', 'tablets', 'grant', 'notes', 'bob', 'read');
  await reloadUntil(bob, link(bob, 'big'));
});

testWithTablets('many rows and the cells of a wide row come in pages', async (session) => {
  tuskAs('bob', 'tablets', 'create', 'paged', 'f');
  const names = Array.from({ length: 51 }, (_, at) => `\\xFF${at + 10}`);
  for (const name of names) tuskAs('bob', 'tablets', 'put', 'paged', name, 'f:q', 'v');
  for (const name of names) tuskAs('bob', 'tablets', 'put', 'paged', names[50], `f:${name}`, name);
  const page = await visitAs(session, 'bob', '/sorted-tables?table=paged');
  assert.deepEqual(await keys(page), names.slice(0, 50));
  await follow(link(page, 'Next page'));
  assert.deepEqual(await keys(page), names.slice(50));
  await page.getByText('first 20 columns').waitFor();
  await follow(link(page, names[50]));
  assert.deepEqual(await values(page), ['v', ...names.slice(0, 49)]);
  await follow(link(page, 'Next page'));
  assert.deepEqual(await values(page), names.slice(49));
  assert.equal(await link(page, 'Next page').count(), 0);
});

test('znodes show their children, data and ACL, as far as the login of the user allows', async (session) => {
  const names = Array.from({ length: 10_000 }, (_, at) => `n${10_000 + at}`);
  await createZnodes([['/app', kMarkup], [`/app/${kMarkup}`, Buffer.from([0, 0x5c, 0xff, 0x41])], ...names.map((name) => [`/app/${name}`]),
    ['/private', 'for ann', 'digest', `ann:${createHash('sha1').update('ann:s\u00e9same').digest('base64')}`], ['/nearby', '', 'ip', '127.0.0.0/8']]);
  const page = await visitAs(session, 'ann', '/znodes');
  const children = () => page.locator('.znode li').allTextContents();
  const data = () => page.getByRole('region', { name: 'Data' }).textContent();
  await follow(link(page, 'app'));
  assert.deepEqual(await children(), [kMarkup, ...names.slice(0, 199)]);
  assert.equal(await data(), kMarkup);
  await follow(link(page, 'Next page'));
  assert.deepEqual(await children(), names.slice(199, 399));
  await page.getByLabel('Filter children').fill('<img');
  await follow(button(page, 'Show'));
  await page.getByText('Children (1 of 10,001)').waitFor();
  await assertReadable(page, 'znodes');
  await follow(link(page, kMarkup));
  assert.equal(await data(), '\\x00\\x5C\\xFFA');

  await page.goto(`${consoleUrl}/znodes?path=/private`);
  await page.getByText('the ACL of /private').waitFor();
  await page.getByLabel('Password').fill('s\u00e9same');
  await follow(button(page, 'Log in'));
  assert.equal(await data(), 'for ann');
  await page.getByRole('row', { name: 'digest:ann read, write, create, delete, admin' }).waitFor();
  const bob = await visitAs(session, 'bob', '/znodes?path=/private');
  await bob.getByText('the ACL of /private').waitFor();
  for (const [path, failure] of [['/nearby', 'by their address'], ['/none', '/none does not exist']]) {
    await bob.goto(`${consoleUrl}/znodes?path=${path}`);
    await bob.locator('.notes .bad').getByText(failure).waitFor();
  }
});
