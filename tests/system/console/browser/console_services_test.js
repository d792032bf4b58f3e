// The console's views of the services that a build or a cluster may lack.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const { dfs, eventually, subnet, test, tusk } = require('./harness.js');
const { assertReadable, consoleUrl, isBuilt, program, sumOfSamples } = require('./console_harness.js');

const testIf = (condition, sentence, run) => condition && test(sentence, run);

testIf(isBuilt('log_alerts', 'log_events'), 'the console follows a stream, which gets no advice for batch jobs', async (session) => {
  const page = await session.open(`${consoleUrl}/streams`, { allowed: /404/ });
  await page.getByText('No stream runs.').waitFor();
  dfs('-mkdir', '/console-events');
  const { job } = JSON.parse(tusk('stream', 'submit', program('log_alerts'), '/console-events', '/console-alerts', '--name', 'alerts', '--parallelism', '1', '--json'));
  try {
    await page.locator('[data-chart=stream_records] canvas').waitFor();
    execFileSync(process.env.TUSK, ['dfs', '-put', '-', '/console-events/0'], { input: execFileSync(program('log_events'), ['1000']) });
    await page.getByRole('row', { name: /^alerts .* 1,000 / }).waitFor();
    await eventually('the records are in their chart', () => sumOfSamples(page, 'stream_records'));
    await assertReadable(page, 'streams');
    await page.getByRole('link', { name: 'alerts' }).click();
    // A batch job with one task that has run for ten seconds is told to use more.
    await page.getByText(/Runs for (1[1-9]|[2-5]\d|\d+:)/).waitFor();
    assert.doesNotMatch(await page.locator('main').textContent(), /most of the cluster waited/);
    assert.doesNotMatch(tusk('job', 'diagnose', job), /splits|waited/);
  } finally {
    tusk('stream', 'stop', 'alerts');
  }
});

testIf(isBuilt('tusk_sqlworker', 'tusk_sqlviews'), "the console shows the gateway's statements, and the rate of a continuous view", async (session) => {
  tusk('sql', '-c', "CREATE TABLE console_sales AS SELECT '<img src=x>'::text AS shop");
  tusk('sql', '-c', "CREATE MATERIALIZED VIEW console_totals WITH (refresh = 'continuous') AS SELECT shop, count(*) FROM console_sales GROUP BY shop");
  const streams = await session.open(`${consoleUrl}/streams`);
  await streams.locator('[data-chart=view_batches]').getByText('public.console_totals').waitFor();
  tusk('sql', '-c', "INSERT INTO console_sales VALUES ('north')");
  await eventually('the micro-batch is in its chart', () => sumOfSamples(streams, 'view_batches'));
  tusk('sql', '-c', 'DROP MATERIALIZED VIEW console_totals');
  const page = await session.open(`${consoleUrl}/gateway`);
  await page.getByRole('rowheader', { name: /SELECT '<img src=x>'/ }).waitFor();
  await assertReadable(page, 'gateway');
});

testIf(process.env.INGEST, 'the console shows what the ingest server has taken', async (session) => {
  const page = await session.open(`${consoleUrl}/ingest`);
  await page.locator('[data-chart=ingest_rows] canvas').waitFor();
  tusk('sql', '-c', 'CREATE TABLE console_visits (n bigint) WITH (dead_letters = true)');
  execFileSync(path.join(__dirname, '../../../harness/append_rows.py'), [`${subnet}.254:9060`, 'console_visits', '{"n": 1}', '{"n": 2}', '{"n": "x"}'], { stdio: 'pipe' });
  await page.getByRole('row', { name: /^public\.console_visits \S+ 0 2 1 / }).waitFor();
  await eventually('the rows are in their chart', () => sumOfSamples(page, 'ingest_rows'));
  await assertReadable(page, 'ingest');
});

testIf(process.env.TABLETS, 'the console lists sorted tables with the tablets of all servers', async (session) => {
  tusk('tablets', 'create', 'console_rows', 'f', '--split', 'h', '--split', 'p');
  const page = await session.open(`${consoleUrl}/sorted-tables`);
  await page.getByRole('row', { name: /^console_rows \S+ 3 / }).waitFor();
  await page.getByText('All tablets are served.').waitFor();
  assert.equal(await page.getByRole('row', { name: /tabletserver ready/ }).count(), 3);
  await assertReadable(page, 'sorted-tables');
  await page.getByRole('link', { name: 'console_rows' }).click();
  await page.getByText('The table has no rows.').waitFor();
});

testIf(process.env.FLOWS, 'the console shows a flow', async (session) => {
  const file = path.join(process.env.WORK, 'monthly.toml');
  fs.writeFileSync(file, 'schedule = "0 2 1 * *"\nstart = 2100-01-01\nstep.only = { run = "true" }\n');
  tusk('flow', 'add', file);
  const page = await session.open(`${consoleUrl}/flows`);
  await page.getByRole('link', { name: 'monthly', exact: true }).click();
  await page.locator('svg.steps').waitFor();
  assert.equal(page.url(), `${consoleUrl}/flows/monthly`);
  await assertReadable(page, 'flow');
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: 'Resume' }).waitFor();
});

test('the console shows the coordination service', async (session) => {
  const page = await session.open(`${consoleUrl}/coordination`);
  await page.getByRole('row', { name: `${subnet}.253:2888 1 leader ${subnet}.253:2181` }).waitFor();
  await assertReadable(page, 'coordination');
  await page.getByRole('link', { name: 'Znodes' }).click();
  await page.getByRole('link', { name: 'zookeeper' }).waitFor();
});
