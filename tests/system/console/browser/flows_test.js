// The pages of the scheduler of workflows.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { assertAccessible, dfs, eventually, test, tusk } = require('./harness.js');

const kFlow = `
schedule = "0 2 * * *"
zone = "Asia/Seoul"
start = 2024-01-01
end = 2024-01-12
wait = "/flow-days/\${day}"
step.fetch = { run = "true" }
step.clean = { run = "test \${day} != 2024-01-05", after = "fetch" }
step.count = { run = "true", after = "fetch" }
step.weekly = { run = "true", after = "count", when = { value = "\${weekday}", is = "Mon" } }
step.publish = { run = "true", after = ["clean", "count"] }
step.alarm = { run = "true", after_failure = ["clean", "publish"] }
`;

test("a flow's page has its graph and follows its runs, also on a telephone in the dark", async (session) => {
  const flows = `http://${/^http_address = "(.*:11000)"/m.exec(fs.readFileSync(process.env.TUSK_CONF, 'utf8'))[1]}/flows`;
  const file = path.join(process.env.WORK, 'nightly.toml');
  fs.writeFileSync(file, kFlow);
  dfs('-mkdir', '-p', ...Array.from({ length: 10 }, (_, day) => `/flow-days/2024-01-${String(day + 1).padStart(2, '0')}`));
  tusk('flow', 'add', file);
  await eventually('nine runs have succeeded', async () => (await (await fetch(`${flows}/nightly?format=json`)).json()).run_counts.succeeded === 9);

  const page = await session.open(flows);
  await page.getByRole('row', { name: /^nightly .* 2 late, 1 failed/ }).waitFor();
  await assertAccessible(page, 'the list');
  await page.getByRole('link', { name: 'nightly', exact: true }).click();
  await page.getByRole('link', { name: 'weekly at 2024-01-08T02:00+09:00: succeeded' }).waitFor();
  assert.equal(await page.locator('svg.steps path').count(), 7);
  const left = async (step) => (await page.locator('svg.steps g', { hasText: step }).boundingBox()).x;
  assert.ok(await left('fetch') < await left('clean') && await left('clean') < await left('publish') && await left('publish') < await left('alarm'));
  await assertAccessible(page, 'a flow');
  if (process.env.PICTURES) await page.screenshot({ path: path.join(process.env.PICTURES, 'flow.png'), fullPage: true });

  dfs('-mkdir', '/flow-days/2024-01-11');
  await page.getByRole('link', { name: '2024-01-11T02:00+09:00: succeeded', exact: true }).waitFor();
  await page.getByRole('link', { name: 'clean at 2024-01-05T02:00+09:00: failed' }).click();
  await page.getByRole('row', { name: /^publish skipped 0 .*clean ended as failed/ }).waitFor();
  await assertAccessible(page, 'a run');

  for (const where of ['', '/nightly', '/nightly/2024-01-05']) {
    const small = await session.open(flows + where, { colorScheme: 'dark', viewport: { width: 380, height: 800 } });
    await assertAccessible(small, `${where} on a telephone`);
    assert.ok(await small.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth), where);
  }
});
