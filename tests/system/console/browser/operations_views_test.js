// The zone of the console's times, and the views that stand for the gateway's and the ingest server's status.
'use strict';
const assert = require('node:assert/strict');
const { consoleUrl } = require('./console_harness.js');
const { settled, test } = require('./harness.js');
const { addFlow, follow, kMarkup, tuskAs, visitAs } = require('./operations_harness.js');
const { showTab, sqlAs } = require('./sql_harness.js');

test('times are in UTC, whatever the zones of the browser and of a flow', async (session) => {
  addFlow('bob', 'seoul', 'schedule = "0 2 * * *"\nzone = "Asia/Seoul"\nstart = 2100-01-01\nstep.only = { run = "true" }\n');
  tuskAs('bob', 'flow', 'run', 'seoul', '2024-01-05T02:00');
  const page = await visitAs(session, 'bob', '/flows');
  const textOf = async (where) => {
    await page.goto(consoleUrl + where);
    await settled(page);
    if (where.startsWith('/tables')) await showTab(page, 'Versions');
    await page.getByRole('banner').getByText('Times in UTC').waitFor();
    return page.locator('main').innerText();
  };
  assert.match(await textOf('/flows'), /in Asia\/Seoul\s+2099-12-31T17:00Z/);
  assert.match(await textOf('/flows/seoul'), /the next run is at 2099-12-31T17:00Z/);
  assert.match(await textOf('/flows/seoul/2024-01-05'), /seoul at 2024-01-04T17:00Z.*Day in Asia\/Seoul\s+2024-01-05/s);
  sqlAs('bob', 'CREATE TABLE timed (n int)');
  for (const where of ['/explorer/user', '/jobs', '/tables?name=timed', '/lineage?name=timed']) {
    const [, day, clock] = /(\d{4}-\d\d-\d\d)\s+(\d\d:\d\d:\d\d)/.exec(await textOf(where));
    assert.ok(Math.abs(Date.parse(`${day}T${clock}Z`) - Date.now()) < 3_600_000, `${where} has ${day} ${clock}`);
  }
});

if (process.env.INGEST) {
  test("the gateway and the ingest server have views, which hide other users' statements", async (session) => {
    sqlAs('ann', `SELECT '${kMarkup}'`);
    for (const user of ['ann', 'bob']) {
      const page = await visitAs(session, user, '/nodes');
      assert.equal(await page.getByRole('link', { name: 'ingest', exact: true }).getAttribute('href'), '/ingest');
      await follow(page.getByRole('link', { name: 'sqlgateway', exact: true }));
      await page.getByRole('region', { name: 'Workers' }).waitFor();
      assert.equal((await page.getByRole('region', { name: 'Recent statements' }).textContent()).includes(kMarkup), user === 'ann');
      await page.goto(`${consoleUrl}/ingest`);
      await page.getByText('It takes rows at').waitFor();
    }
  });
}
