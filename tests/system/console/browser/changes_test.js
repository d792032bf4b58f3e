// Storing files, and changing what is there.
'use strict';
const assert = require('node:assert/strict');
const crypto = require('node:crypto');
const fs = require('node:fs');
const { answered, assertAccessible, base, dfs, eventually, me, names, test, tusk } = require('./harness.js');
const { kLicence, ownFolder } = require('./files.js');

const choose = (page, ...files) => page.getByLabel('Files to upload').setInputFiles(files);
const bytesFile = (name, buffer) => ({ name, mimeType: 'application/octet-stream', buffer });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const stored = (path) => {
  const file = `${process.env.WORK}/got`;
  dfs('-get', '-f', path, file);
  return fs.readFileSync(file);
};

test('an empty file can be stored', async (session) => {
  ownFolder(session, '/new');
  const page = await session.open('/explorer/new');
  await choose(page, bytesFile('empty', Buffer.alloc(0)));
  await page.getByRole('link', { name: 'empty', exact: true }).waitFor();
  assert.equal(stored('/new/empty').length, 0);
});

test('a file of 5 MB is stored as it was', async (session) => {
  ownFolder(session, '/new');
  const bytes = crypto.randomBytes(5_000_000);
  const page = await session.open('/explorer/new');
  await choose(page, bytesFile('large', bytes));
  await page.getByText('large is stored, 4.8 MiB.').waitFor();
  assert.ok(stored('/new/large').equals(bytes));
});

test('several files that are dropped on a folder are stored in it', async (session) => {
  ownFolder(session, '/new');
  const page = await session.open('/explorer/new');
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    for (const name of ['one', 'two', 'three']) dataTransfer.items.add(new File([name], name));
    for (const kind of ['dragenter', 'dragover', 'drop']) document.body.dispatchEvent(new DragEvent(kind, { bubbles: true, cancelable: true, dataTransfer }));
  });
  for (const name of ['one', 'two', 'three']) await page.getByRole('link', { name, exact: true }).waitFor();
  assert.equal(stored('/new/three').toString(), 'three');
});

test('a file of the same name is replaced only when the reader says so', async (session) => {
  ownFolder(session, '/new', { one: 'one' });
  const page = await session.open('/explorer/new', { allowed: /403/ });
  await choose(page, bytesFile('one', Buffer.from('newer')));
  await page.getByText('Cannot store one. There is a file or folder of this name.').waitFor();
  assert.equal(stored('/new/one').toString(), 'one');
  await button(page, 'Replace it').click();
  await page.getByText('one is stored').waitFor();
  assert.equal(stored('/new/one').toString(), 'newer');
});

test('who may not store a file reads who they are here, says another name, and can', async (session) => {
  ownFolder(session, '/new');
  const page = await session.open('/explorer/new', { allowed: /403/, user: '' });
  await choose(page, bytesFile('mine', Buffer.from('mine')));
  await page.getByText(/^Cannot store mine\. Permission denied.*You are dr\.who here; the button at the top of the page changes that\.$/).waitFor();
  await button(page, 'You are dr.who').click();
  await page.getByLabel('User').fill(me);
  await button(page, 'Use this name').click();
  await button(page, 'Try again').click();
  await page.getByText('mine is stored').waitFor();
  assert.match(dfs('-ls', '/new/mine'), new RegExp(` ${me} `));
});

test('an upload that is stopped leaves nothing', async (session) => {
  ownFolder(session, '/new', { one: 'one' });
  const page = await session.open('/explorer/new', { allowed: /ERR_|404/ });
  // The bytes wait at the browser until the test has pressed the button.
  let release;
  const pressed = new Promise((resolve) => { release = resolve; });
  await page.route(/op=CREATE/, async (route) => { await pressed; await route.continue().catch(() => {}); });
  await choose(page, bytesFile('halfway', Buffer.alloc(1 << 20)));
  await button(page, 'Stop the upload of halfway').click();
  release();
  await page.getByText('Uploading halfway').waitFor({ state: 'detached' });
  await page.reload();
  await page.getByRole('link', { name: 'one', exact: true }).waitFor();
  assert.ok(!(await names(page)).includes('halfway'));
});

test('a folder is made, and a name that cannot be is refused with the reason', async (session) => {
  ownFolder(session, '/new');
  const page = await session.open('/explorer/new', { allowed: /40\d/ });
  await button(page, 'New folder').click();
  await page.getByLabel('Name', { exact: true }).fill('a/b');
  await button(page, 'Make folder').click();
  await page.getByText('A name cannot have a slash.').waitFor();
  await page.getByLabel('Name', { exact: true }).fill('box');
  await button(page, 'Make folder').click();
  await page.getByRole('link', { name: 'box/' }).waitFor();
  assert.match(dfs('-ls', '/new'), /^d.*\/new\/box$/m);
});

test('a file is renamed, and moved by a whole path', async (session) => {
  ownFolder(session, '/new', { two: 'two', box: null });
  const page = await session.open('/explorer/new/two');
  await button(page, 'Rename').click();
  await page.getByLabel('New name').fill('second');
  await page.getByRole('dialog').getByRole('button', { name: 'Rename' }).click();
  await page.getByRole('heading', { name: '/new/second' }).waitFor();
  await button(page, 'Rename').click();
  await page.getByLabel('New name').fill('/new/box/second');
  await page.getByRole('dialog').getByRole('button', { name: 'Rename' }).click();
  await page.getByRole('heading', { name: '/new/box/second' }).waitFor();
  assert.equal(stored('/new/box/second').toString(), 'two');
});

test('permissions, owner and replicas are changed', async (session) => {
  ownFolder(session, '/new', { three: 'three' });
  const page = await session.open('/explorer/new/three');
  for (const [what, label, value] of [['Permissions', 'Permissions', '600'], ['Owner', 'Owner', 'ann'], ['Replicas', 'How many nodes', '2']]) {
    await button(page, what).click();
    await page.getByRole('dialog').getByLabel(label).fill(value);
    await button(page, 'Change').click();
    await answered(page);
  }
  assert.match(dfs('-ls', '/new/three'), /^-rw------- +2 ann /m);
  await page.getByText('2 of each block').waitFor();
});

test('the storage policy is shown, and changed for what comes later or for all', async (session) => {
  ownFolder(session, '/new', { three: 'three' });
  const page = await session.open('/explorer/new/three');
  const policy = page.getByRole('row', { name: /^Storage policy/ });
  assert.match(await policy.textContent(), /HOT: all replicas on DISK/);
  await button(page, 'Storage policy').click();
  await page.getByLabel('Which disks').selectOption({ label: 'ONE_SSD: the first replica on SSD, the others on DISK' });
  await page.getByLabel('Move the replicas').check();
  await button(page, 'Change').click();
  await page.getByRole('row', { name: /^Storage policy ONE_SSD/ }).waitFor();
  assert.match(tusk('storagepolicies', '-getStoragePolicy', '-path', '/new/three'), /ONE_SSD/);
  await page.goto(`${base}/explorer/new`);
  await page.getByText('About this folder').click();
  await button(page, 'Storage policy').click();
  await page.getByLabel('Which disks').selectOption('COLD');
  await button(page, 'Change').click();
  await answered(page);
  await page.getByText('About this folder').click();
  await page.getByRole('row', { name: /^Storage policy COLD: all replicas on ARCHIVE/ }).waitFor();
  await button(page, 'Storage policy').click();
  await page.getByLabel('Which disks').selectOption('As the folder above has it');
  await button(page, 'Change').click();
  await answered(page);
  assert.match(tusk('storagepolicies', '-getStoragePolicy', '-path', '/new'), /unspecified/);
});

test("a folder's erasure coding policy is set, inherited and removed", async (session) => {
  ownFolder(session, '/new', { three: 'three' });
  const page = await session.open('/explorer/new');
  const choose = async (option) => {
    await page.goto(`${base}/explorer/new`);
    await page.getByText('About this folder').click();
    await button(page, 'Erasure coding').click();
    await page.getByLabel('How cold files').selectOption(option);
    await button(page, 'Change').click();
    await answered(page);
    await page.goto(`${base}/explorer/new/three`);
    await page.getByRole('row', { name: /^Storage policy/ }).waitFor();
  };
  await choose('RS-3-2');
  assert.equal(tusk('ec', 'get', '/new/three'), 'RS-3-2 (set on /new)\n');
  await page.getByRole('row', { name: /^Erasure coding RS-3-2: .* survive 2 failures \(set on \/new\)/ }).waitFor();
  await choose('As the folder above has it');
  assert.match(tusk('ec', 'get', '/new'), /no policy is set/);
  assert.equal(await page.getByRole('row', { name: /^Erasure coding/ }).count(), 0);
});

test("a file's blocks show their stripes, and which are read by decoding", async (session) => {
  ownFolder(session, '/new', { three: 'three' });
  const page = await session.open('/explorer/new');
  // Three nodes are too few for a stripe.
  await page.route(/op=GETFILEBLOCKLOCATIONS/, async (route) => {
    const json = await (await route.fetch()).json();
    const [block] = json.BlockLocations.BlockLocation;
    json.BlockLocations.BlockLocation = [false, true].map((decoded) => ({ ...block, stripe: { policy: 'RS-6-3', margin: 2, decoded } }));
    await route.fulfill({ json });
  });
  await page.goto(`${base}/explorer/new/three`);
  await page.getByRole('cell', { name: /:9866 in a stripe of RS-6-3 that survives 2 more failures$/ }).waitFor();
  await page.getByRole('cell', { name: /^Read by decoding in a stripe of RS-6-3/ }).waitFor();
});

test('a file is deleted after a question only', async (session) => {
  ownFolder(session, '/new', { three: 'three' });
  const page = await session.open('/explorer/new/three');
  await button(page, 'Delete').click();
  await button(page, 'Cancel').click();
  assert.equal(stored('/new/three').toString(), 'three');
  await button(page, 'Delete').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('heading', { name: '/new', exact: true }).waitFor();
  assert.doesNotMatch(dfs('-ls', '/new'), /three/);
});

test('a button that is pressed twice asks once', async (session) => {
  ownFolder(session, '/new', { one: 'one' });
  const page = await session.open('/explorer/new/one');
  let asked = 0;
  page.on('requestfinished', (request) => { asked += request.url().includes('GETSERVERDEFAULTS'); });
  await button(page, 'Delete').evaluate((one) => { one.click(); one.click(); });
  await eventually('both presses have their answer', () => asked === 2);
  await page.getByText('That is 1 file').first().waitFor();
  assert.equal(await page.locator('dialog').count(), 1);
});

test('several entries that are selected are deleted together', async (session) => {
  ownFolder(session, '/new', { 'box/second': 'two', empty: '', large: Buffer.alloc(5_000_000), one: 'one' });
  const page = await session.open('/explorer/new');
  await page.getByLabel('Select box').check();
  await page.getByLabel('Select large').check();
  await button(page, 'Delete 2 entries').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await eventually('both are gone', async () => (await names(page)).join() === 'empty,one');
});

test('where there is a trash, what is deleted goes there, or for good after it was said what is lost', async (session) => {
  ownFolder(session, '/new', { kept: null, 'lost/deep/GPL-3': fs.readFileSync(kLicence) });
  tusk('config', 'set', 'dfs.trash_interval', '1d');
  try {
    const page = await session.open('/explorer/new');
    await page.getByLabel('Select kept').check();
    await button(page, 'Delete 1 entry').click();
    await page.getByText(/That is 1 folder, 0 B\. In your trash it stays for about 24 h/).waitFor();
    await button(page, 'Move to the trash').click();
    await page.locator('#notices li', { hasText: 'kept is in your trash.' }).getByRole('link', { name: 'trash' }).click();  // at once: the notice goes by itself
    await page.getByRole('link', { name: 'Current/' }).waitFor();
    await page.goBack();
    dfs('-test', '-d', `/user/${me}/.Trash/Current/new/kept`);
    await page.getByLabel('Select lost').check();
    await button(page, 'Delete 1 entry').click();
    await page.getByText(/That is 1 file, 2 folders, 34\.3 KiB\..*Deleted for good, all of it is lost at once\./).waitFor();
    await assertAccessible(page, 'with two ways to delete');
    await button(page, 'Delete for good').click();
    await page.getByText('lost is deleted.').waitFor();
    assert.deepEqual(dfs('-ls', '-C', `/user/${me}/.Trash/Current/new`).trim().split('\n'), [`/user/${me}/.Trash/Current/new/kept`]);
    await page.goto(`${base}/explorer/user/${me}/.Trash`);
    await page.getByLabel('Select Current').check();
    await button(page, 'Delete 1 entry').click();
    await page.getByText('this cannot be undone').waitFor();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByText('This folder is empty').waitFor();
  } finally {
    tusk('config', 'unset', 'dfs.trash_interval');
  }
});

test('who may not do something is told so, and can say who they are', async (session) => {
  ownFolder(session, '/new');
  const page = await session.open('/explorer/new', { allowed: /403/, user: 'stranger' });
  await button(page, 'New folder').click();
  await page.getByLabel('Name', { exact: true }).fill('mine');
  await button(page, 'Make folder').click();
  assert.match(await page.getByRole('dialog').getByText(/Permission denied/).textContent(), /stranger.*\.$/);
  await page.keyboard.press('Escape');
  await button(page, 'You are stranger').click();
  await page.getByLabel('User', { exact: true }).fill(me);
  await button(page, 'Use this name').click();
  await button(page, `You are ${me}`).waitFor();
  await button(page, 'New folder').click();
  await page.getByLabel('Name', { exact: true }).fill('mine');
  await button(page, 'Make folder').click();
  await page.getByRole('link', { name: 'mine/' }).waitFor();
});
