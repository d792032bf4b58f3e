// The past of a folder: snapshots are made, compared, walked into, and deleted.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { assertAccessible, base, dfs, names, testAfter, tusk } = require('./harness.js');
const { ownFolder } = require('./files.js');

const button = (page, name) => page.getByRole('button', { name, exact: true });
const answer = (page, name) => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const put = (text, path) => {
  fs.writeFileSync(`${process.env.WORK}/text`, text);
  dfs('-put', '-f', `${process.env.WORK}/text`, path);
};
const allowSnapshots = () => tusk('dfsadmin', '-allowSnapshot', '/past');

const test = testAfter((session) => {
  ownFolder(session, '/past', { changed: 'first', 'deep/gone': 'gone', moved: 'moved' });
  session.cleanUps.push(() => {
    allowSnapshots();
    for (const [, name] of tusk('lsSnapshot', '/past').matchAll(/\.snapshot\/(.+)/g)) dfs('-deleteSnapshot', '/past', name);
  });
});

function makeSnapshotsAndChanges() {
  allowSnapshots();
  dfs('-createSnapshot', '/past', 'tuesday');
  dfs('-createSnapshot', '/past');
  put('second', '/past/changed');
  dfs('-rm', '-skipTrash', '/past/deep/gone');
  dfs('-mv', '/past/moved', '/past/deep/here');
  put('new', '/past/new');
}

// The page of the folder with its snapshots unfolded.
async function openSnapshots(session, options) {
  const page = await session.open('/explorer/past', options);
  await page.getByText('Snapshots', { exact: true }).click();
  await button(page, 'New snapshot').waitFor();
  return page;
}

test('a folder shows its snapshots once they are allowed', async (session) => {
  const page = await session.open('/explorer/past');
  assert.equal(await page.getByText('Snapshots', { exact: true }).count(), 0);
  await page.getByText('About this folder').click();
  await button(page, 'Allow snapshots').click();
  await answer(page, 'Allow snapshots');
  await page.getByText('Snapshots', { exact: true }).click();
  await page.getByText('There is none yet.').waitFor();
  assert.match(tusk('lsSnapshottableDir'), /\/past$/m);
});

test('snapshots are made, with a name or by the time, and renamed', async (session) => {
  allowSnapshots();
  const page = await openSnapshots(session);
  await button(page, 'New snapshot').click();
  await page.getByLabel('Name; none').fill('monday');
  await answer(page, 'Make the snapshot');
  await page.getByRole('link', { name: 'monday' }).waitFor();
  const made = await page.getByRole('row', { name: /^monday/ }).locator('td').first().textContent();
  assert.ok(Math.abs(new Date(made) - Date.now()) < 60_000, made);
  await button(page, 'New snapshot').click();
  await answer(page, 'Make the snapshot');
  await page.getByRole('link', { name: /^s20\d\d/ }).waitFor();
  await button(page, 'Rename monday').click();
  await page.getByLabel('New name').fill('tuesday');
  await answer(page, 'Rename');
  await page.getByRole('link', { name: 'tuesday' }).waitFor();
  assert.match(tusk('lsSnapshot', '/past'), /\/past\/\.snapshot\/tuesday$/m);
});

test('a snapshot of a name that is taken is refused with the reason', async (session) => {
  makeSnapshotsAndChanges();
  const page = await openSnapshots(session, { allowed: /403/ });
  await button(page, 'New snapshot').click();
  await page.getByLabel('Name; none').fill('tuesday');
  await answer(page, 'Make the snapshot');
  await page.getByRole('dialog').getByText(/The snapshot tuesday already exists/).waitFor();
});

test('what changed since a snapshot is listed, with links to where it is or was', async (session) => {
  makeSnapshotsAndChanges();
  const page = await openSnapshots(session);
  await page.getByLabel('From').selectOption('tuesday');
  await button(page, 'Compare').click();
  const changes = page.getByRole('region', { name: 'Changes' });
  await changes.getByRole('row', { name: 'new new' }).waitFor();
  await changes.getByRole('row', { name: 'gone deep/gone' }).waitFor();
  await changes.getByRole('row', { name: 'renamed moved to deep/here' }).waitFor();
  await assertAccessible(page, 'with snapshots and changes');
  await changes.getByRole('link', { name: 'deep/gone' }).click();
  await page.locator('.preview pre').waitFor();
  assert.equal(page.url(), `${base}/explorer/past/.snapshot/tuesday/deep/gone`);
  assert.equal(await page.locator('.preview pre').textContent(), 'gone');
});

test('in a snapshot one can walk and read, nothing offers to change it, and its page says how a file comes back', async (session) => {
  makeSnapshotsAndChanges();
  const page = await openSnapshots(session);
  await page.getByRole('link', { name: 'tuesday' }).click();
  await page.getByText('/past as it was when the snapshot tuesday was made.').waitFor();
  assert.deepEqual(await names(page), ['changed', 'deep/', 'moved']);
  await page.getByText('About this folder').click();
  await page.getByRole('row', { name: /^Holds 3 files/ }).waitFor();
  for (const name of ['Upload files', 'Upload folder', 'New folder', 'Delete', 'Rename', 'Storage policy']) assert.equal(await button(page, name).count(), 0, name);
  assert.equal(await page.getByRole('checkbox').count(), 0);
  await assertAccessible(page, 'in a snapshot');
  await page.getByRole('link', { name: 'deep/' }).click();
  await page.getByRole('link', { name: 'gone' }).click();
  await page.locator('.preview pre').waitFor();  // the folder's page has a command too
  const command = await page.locator('p code').textContent();
  assert.equal(command, 'tusk dfs -cp /past/.snapshot/tuesday/deep/gone /past/deep');
  tusk(...command.split(' ').slice(1));
  assert.equal(dfs('-cat', '/past/deep/gone'), 'gone');
});

test('snapshots are deleted after a question, and the folder stays', async (session) => {
  makeSnapshotsAndChanges();
  const page = await openSnapshots(session);
  for (const link of await page.getByRole('link', { name: /^(tuesday|s20)/ }).allTextContents()) {
    await button(page, `Delete ${link}`).click();
    await answer(page, 'Delete');
    await page.getByRole('link', { name: link }).waitFor({ state: 'detached' });
  }
  await page.getByText('There is none yet.').waitFor();
  assert.equal(dfs('-cat', '/past/changed'), 'second');
  await page.getByText('About this folder').click();
  await button(page, 'No more snapshots').click();
  await answer(page, 'No more snapshots');
  await page.getByText('Snapshots', { exact: true }).waitFor({ state: 'detached' });
});
