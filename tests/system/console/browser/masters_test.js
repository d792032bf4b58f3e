// The pages of three masters.
'use strict';
const assert = require('node:assert/strict');
const { assertAccessible, base, dfs, me, names, settled, subnet, test, tusk } = require('./harness.js');

function growAndActivate(...masters) {
  tusk('cluster', 'grow', '--masters', '3');
  tusk('haadmin', 'status', '--wait', '120');
  for (const master of masters) tusk('haadmin', '-transitionToActive', master);
}

test('the overview says which NameNode is active and why, and what to do about one that is down', async (session) => {
  growAndActivate('namenode1');
  const page = await session.open('/');
  const state = (host, text) => page.getByRole('row', { name: new RegExp(`^${subnet}.${host}:8020.* ${text}`) }).waitFor();
  await state(251, 'active');
  await state(232, 'standby');
  tusk('haadmin', '-failover', 'namenode2');
  await page.getByText(new RegExp(`^${subnet}.232:8020 is active in term \\d+, since .*hand`)).waitFor();
  await state(251, 'standby');
  await page.getByText('All well').waitFor();
  await assertAccessible(page, 'on a standby');

  await page.getByRole('link', { name: `${subnet}.232:8020` }).click();
  await state(232, 'this one active');
  tusk('cluster', 'kill', 'namenode3');
  await state(233, 'does not answer');
  await page.locator('code', { hasText: `tusk haadmin member remove ${subnet}.233:8020` }).waitFor();
  await assertAccessible(page, 'with a NameNode down');
  tusk('cluster', 'kill', 'namenode1');
  await page.getByText('No NameNode is active.').waitFor();
  await page.locator('code', { hasText: '-forceRecovery' }).waitFor();
  tusk('cluster', 'restart', 'down');
  await page.getByText('All well').waitFor();
});

test('the explorer of a standby shows and changes files', async (session) => {
  growAndActivate('namenode2');
  dfs('-mkdir', '-p', '/on-standby/first');
  const page = await session.open('/explorer/on-standby');
  assert.deepEqual(await names(page), ['first/']);
  const made = await page.request.put(`${base}/webhdfs/v1/on-standby/second?op=MKDIRS&user.name=${me}`);
  assert.ok(made.ok(), await made.text());
  await page.reload();
  await settled(page);
  assert.deepEqual(await names(page), ['first/', 'second/']);
});

test('a standby JobTracker leads to the page of the active one, which says why it is active', async (session) => {
  growAndActivate('jobtracker1', 'jobtracker3');
  const page = await session.open(`http://${subnet}.252:50030/`);
  assert.equal(new URL(page.url()).hostname, `${subnet}.243`);
  await page.getByText(new RegExp(`${subnet}.243:8021, one of 3, in term \\d+ since .*hand`)).waitFor();
  await assertAccessible(page, 'with three JobTrackers');
  tusk('haadmin', '-transitionToActive', 'jobtracker2');
  await page.getByText(new RegExp(`${subnet}.242:8021, one of 3`)).waitFor();
});
