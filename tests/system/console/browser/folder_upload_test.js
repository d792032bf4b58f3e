// Whole folders: dropped on the page, or chosen.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { dfs, test } = require('./harness.js');
const { localFolder, ownFolder } = require('./files.js');

const kFiles = 250;  // more than the browser lists at once
const kPhotos = {
  ...Object.fromEntries(Array.from({ length: kFiles }, (_, at) => [`2024/may/${at}`, `picture ${at}`])),
  'a b%20c': Buffer.alloc(3_000_000, 7),
  empty: null,
};

// As from the reader's desktop: the browser itself reads the folder.
async function drop(page, ...files) {
  const devtools = await page.context().newCDPSession(page);
  const data = { items: [], files, dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) await devtools.send('Input.dispatchDragEvent', { type, x: 400, y: 300, data });
}

test('a folder that is dropped is stored with all that is in it', async (session) => {
  const tree = localFolder('photos', kPhotos);
  fs.writeFileSync(`${process.env.WORK}/loose`, 'loose');
  ownFolder(session, '/trees');
  const page = await session.open('/explorer/trees');
  await drop(page, tree, `${process.env.WORK}/loose`);
  await page.getByText(`photos with ${kFiles + 2} entries is stored, 2.9 MiB.`).waitFor();
  await page.getByRole('link', { name: 'photos/' }).waitFor();
  dfs('-get', '/trees/photos', `${process.env.WORK}/back`);
  const all = (root) => fs.readdirSync(root, { recursive: true, withFileTypes: true })
    .map((entry) => [`${entry.parentPath ?? entry.path}/${entry.name}`.slice(root.length), entry.isFile() && fs.readFileSync(`${entry.parentPath ?? entry.path}/${entry.name}`, 'latin1')]).sort();
  assert.deepEqual(all(`${process.env.WORK}/back`), all(tree));
  assert.equal(dfs('-cat', '/trees/loose'), 'loose');
});

test('what is there already is told in one sentence, and replaced only when the reader says so', async (session) => {
  const tree = localFolder('photos', kPhotos);
  ownFolder(session, '/trees');
  dfs('-put', tree, '/trees');
  fs.writeFileSync(`${tree}/2024/may/7`, 'newer');
  dfs('-rm', '-r', '-skipTrash', '/trees/photos/2024/may/8');
  const page = await session.open('/explorer/trees', { allowed: /403/ });
  await page.getByLabel('Folder to upload').setInputFiles(tree);
  await page.getByText(`Cannot store ${kFiles} of ${kFiles + 1} files, the first is photos/`).waitFor();
  assert.equal(await page.locator('#notices li').count(), 1);
  assert.equal(dfs('-cat', '/trees/photos/2024/may/7', '/trees/photos/2024/may/8'), 'picture 7picture 8');
  await page.getByRole('button', { name: 'Replace them' }).click();
  await page.getByText(`photos with ${kFiles} files is stored`).waitFor();
  assert.equal(dfs('-cat', '/trees/photos/2024/may/7'), 'newer');
});

test('of many files whose upload is stopped, those that have arrived stay, and it is said how many', async (session) => {
  ownFolder(session, '/trees');
  const page = await session.open('/explorer/trees', { allowed: /ERR_/ });
  let sent = 0;
  await page.route(/op=CREATE.*data=true/, (route) => (++sent > 5 ? undefined : route.continue()));  // the rest hangs
  await page.getByLabel('Files to upload').setInputFiles(Array.from({ length: 20 }, (_, at) => ({ name: `part-${at}`, mimeType: 'text/plain', buffer: Buffer.from('part') })));
  await page.getByText(/^5 of 20 files, /).waitFor();
  await page.getByRole('button', { name: 'Stop the upload of 20 files' }).click();
  await page.getByText('Stopped: 5 of 20 files are stored.').waitFor();
  assert.equal(dfs('-ls', '-C', '/trees/part-*').trim().split('\n').length, 5);
});

test('nothing can be dropped on a file', async (session) => {
  ownFolder(session, '/trees', { loose: 'loose' });
  const page = await session.open('/explorer/trees/loose');
  await drop(page, localFolder('photos', kPhotos));
  await page.getByText('Files can be stored in folders of the present only').waitFor();
});
