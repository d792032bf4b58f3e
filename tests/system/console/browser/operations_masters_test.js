// The console's buttons after a failover.
'use strict';
const assert = require('node:assert/strict');
const { consoleUrl } = require('./console_harness.js');
const { test, tusk } = require('./harness.js');
const { addFlow, button, confirm, follow, reloadUntil, startStream, statusOf, visitAs } = require('./operations_harness.js');

test("after a failover the buttons reach the new masters, with each user's rights", async (session) => {
  tusk('cluster', 'grow', '--masters', '3');
  tusk('haadmin', 'status', '--wait', '120');
  tusk('haadmin', 'status', '--scheduler', '--wait', '120');
  addFlow('ann', 'surviving', 'step.only = { run = "true" }\n');
  const job = startStream('ann', 'surviving');
  const page = await visitAs(session, 'ann', '/flows/surviving');
  const bob = await visitAs(session, 'bob', '/jobs');
  session.cleanUps.push(() => tusk('cluster', 'restart', 'down'));
  for (const master of ['jobtracker1', 'scheduler1']) {
    tusk('haadmin', '-transitionToActive', master);
    tusk('cluster', 'kill', master);
  }
  await reloadUntil(page, button(page, 'Pause'));
  for (const address of ['/api/flows/pause?flow=surviving', `/api/jobs/kill?job=${job}`]) assert.equal(await statusOf(bob, 'POST', address), 403);
  await follow(button(page, 'Pause'));
  await button(page, 'Resume').waitFor();
  await page.goto(`${consoleUrl}/jobs?q=${job}`);
  await confirm(page, `Kill ${job}`, 'Kill');
  await page.getByRole('row', { name: /surviving.* killed/i }).waitFor();
});
