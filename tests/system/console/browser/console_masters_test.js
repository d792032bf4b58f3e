// The console of a cluster that has grown to three masters.
'use strict';
const assert = require('node:assert/strict');
const { dfs, eventually, names, subnet, test, tusk } = require('./harness.js');
const { consoleUrl } = require('./console_harness.js');

test('the console follows the active masters when they are killed', async (session) => {
  tusk('cluster', 'grow', '--masters', '3');
  tusk('haadmin', 'status', '--wait', '120');
  for (const master of ['namenode1', 'jobtracker1']) tusk('haadmin', '-transitionToActive', master);
  dfs('-mkdir', '-p', '/console-failover/before');
  const nodes = await session.open(`${consoleUrl}/nodes`, { allowed: /503/ });
  await nodes.getByRole('row', { name: /^namenode1 ready, active/ }).waitFor();
  for (const master of ['namenode1', 'jobtracker1']) tusk('cluster', 'kill', master);
  try {
    await nodes.getByRole('row', { name: /^namenode[23] ready, active/ }).waitFor();
    await eventually('the jobs are served', async () => new RegExp(`${subnet}.24[23]:8021, one of 3`).test(await (await fetch(`${consoleUrl}/jobs`)).text()));
    const made = await fetch(`${consoleUrl}/webhdfs/v1/console-failover/after?op=MKDIRS`, { method: 'PUT' });
    assert.ok(made.ok, await made.text());
    assert.deepEqual(await names(await session.open(`${consoleUrl}/explorer/console-failover`)), ['after/', 'before/']);
  } finally {
    tusk('cluster', 'restart', 'down');
  }
});
