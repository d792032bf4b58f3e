// The graph of the data's path, views' definitions, subscriptions and backups, on the secured cluster of run_lineage.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const { assertReadable, consoleUrl, program } = require('./console_harness.js');
const { eventually, me, runAll, settled, test, tusk } = require('./harness.js');
const { addFlow, confirm, tuskAs } = require('./operations_harness.js');
const { reopenAs, showTab, sqlAs } = require('./sql_harness.js');

const kMarkup = '<img src=x onerror=alert(1)>';
const verdict = (page) => page.locator('.notes strong').allTextContents();
const edges = async (page) => (await page.locator('.lineage path title').allTextContents()).map((text) => text.replace('\u2192', '>')).sort();
const box = (page, name) => page.locator('.box').filter({ has: page.getByText(name, { exact: true }) });
const source = (statement) => execFileSync('psql', ['-Xq', process.env.SOURCE_ADMIN, '-c', statement]);

async function visit(page, where) {
  await page.goto(consoleUrl + where);
  await settled(page);
}

// The page would update itself only after five seconds.
const reloadUntil = (page, sentence) => eventually(`the page says: ${sentence}`, async () => {
  await page.reload();
  await settled(page);
  return (await verdict(page))[0] === sentence;
});

test('the graph leads from a stale table to the flow that failed, which only its owner sees', async (session) => {
  sqlAs('ann', `CREATE TABLE raw AS SELECT '${kMarkup}'::text AS amount; CREATE TABLE rates AS SELECT 2 AS rate; CREATE TABLE daily (total int);
    CREATE VIEW "${kMarkup}" AS SELECT total * rate AS n FROM daily, rates; CREATE MATERIALIZED VIEW report AS TABLE "${kMarkup}";
    GRANT SELECT ON raw, rates, daily, "${kMarkup}", report TO bob`);
  addFlow('ann', 'nightly', 'step.sum.sql = "INSERT INTO daily SELECT amount::int * rate FROM raw, rates"');
  tuskAs('ann', 'flow', 'run', 'nightly', '--detach');
  const page = await reopenAs(session, 'ann', '/tables?name=report');
  await page.getByRole('link', { name: 'Show lineage' }).click();
  await page.locator('.lineage').waitFor();
  await reloadUntil(page, 'The flow nightly has failed.');
  assert.ok((await page.locator('.notes .detail').textContent()).includes(kMarkup));
  assert.deepEqual(await edges(page), ['nightly > public.daily', `public.${kMarkup} > public.report`, `public.daily > public.${kMarkup}`,
    'public.rates > nightly', `public.rates > public.${kMarkup}`, 'public.raw > nightly']);
  assert.match(await box(page, 'public.report').textContent(), /^materialized view affected public.report changed \d+ \w+ ago$/);
  assert.doesNotMatch(await box(page, 'public.raw').textContent(), /affected/);
  assert.equal(await page.locator('main img').count(), 0);
  await assertReadable(page, 'lineage');

  const other = await reopenAs(session, 'bob', '/lineage?name=report');
  assert.doesNotMatch(await other.locator('main').textContent(), /nightly/);
  await other.getByText('But the graph may lack a flow').waitFor();
  await other.getByText('You may not see 1 flow of other users.').waitFor();

  sqlAs('ann', "UPDATE raw SET amount = '5'");
  tuskAs('ann', 'flow', 'rerun', 'nightly', '--failed');
  await reloadUntil(page, 'The materialized view public.report is behind.');
  sqlAs('ann', 'REFRESH MATERIALIZED VIEW report');
  await reloadUntil(page, 'Nothing on its path fails or is behind.');
  tuskAs('ann', 'flow', 'pause', 'nightly');
  await reloadUntil(page, 'The flow nightly is paused.');
  await page.getByRole('link', { name: 'Open the flow' }).click();
  await page.waitForURL('**/flows/nightly');
});

test('compaction makes a table no fresher, and a view shows its definition only to those who may read it', async (session) => {
  sqlAs('ann', `CREATE TABLE pay AS SELECT 1 AS n; INSERT INTO pay VALUES (2); CREATE MATERIALIZED VIEW paid AS SELECT n, '${kMarkup}' AS t FROM pay;
    OPTIMIZE pay; COMMENT ON TABLE pay IS 'x'; CREATE VIEW secret AS SELECT n + 4711 AS n FROM pay; GRANT SELECT ON pay TO bob`);
  const page = await reopenAs(session, 'ann', '/lineage');
  await page.getByRole('searchbox').fill('PAID');
  await page.keyboard.press('Enter');
  await page.locator('.box[aria-current]').waitFor();
  assert.deepEqual(await verdict(page), ['Nothing on its path fails or is behind.']);
  await box(page, 'public.pay').click();
  await page.getByText(/The table public.pay last changed .*, by (WRITE|INSERT) of ann/).waitFor();
  assert.deepEqual(await edges(page), ['public.pay > public.paid', 'public.pay > public.secret']);
  for (const [name, text] of [['secret', '4711'], ['paid', kMarkup]]) {
    await visit(page, `/tables?name=${name}`);
    await showTab(page, 'Definition');
    assert.ok((await page.locator('main pre').textContent()).includes(text));
  }
  await assertReadable(page, 'definition');

  const other = await reopenAs(session, 'bob', '/lineage?name=pay', { allowed: /400/ });
  assert.deepEqual(await edges(other), []);
  await visit(other, '/lineage?name=paid');
  assert.deepEqual(await verdict(other), ['The table public.paid cannot be checked.']);
  await visit(other, '/tables?name=secret');
  assert.match(await other.getByRole('alert').textContent(), /permission denied/);
});

test('a table shows its statement, and those of its sources that the viewer may read', async (session) => {
  sqlAs('ann', `CREATE TABLE buys AS SELECT 1 AS n; CREATE TABLE margins AS SELECT 2 AS m;
    CREATE VIEW staged AS TABLE buys; BEGIN; CREATE TABLE profit__dbt_tmp AS\n  SELECT n * m AS "${kMarkup}", 'hush'::text AS note\n  FROM staged, margins;
    ALTER TABLE profit__dbt_tmp RENAME TO profit; COMMIT; INSERT INTO profit VALUES (5, 'hush'); GRANT SELECT ON buys, staged, profit TO bob`);
  const page = await reopenAs(session, 'ann', '/lineage?name=profit');
  assert.deepEqual(await edges(page), ['public.buys > public.profit', 'public.margins > public.profit']);
  const statements = ['INSERT INTO profit VALUES (?, ?)', `CREATE TABLE profit__dbt_tmp AS\n  SELECT n * m AS "${kMarkup}", ?::text AS note\n  FROM staged, margins`];
  assert.deepEqual(await page.locator('.statements pre').allTextContents(), statements);
  assert.equal(await page.locator('main img').count(), 0);
  await assertReadable(page, 'lineage-statements');
  await visit(page, '/tables?name=profit');
  await showTab(page, 'Versions');
  await page.locator('summary', { hasText: 'CREATE TABLE' }).click();
  assert.deepEqual(await page.locator('main pre').allTextContents(), statements);
  await assertReadable(page, 'versions');
  assert.deepEqual(await edges(await reopenAs(session, 'bob', '/lineage?name=profit')), ['public.buys > public.profit']);
});

test('a materialized view is judged by what it has read', async (session) => {
  const page = await reopenAs(session, 'ann', '/lineage');
  const expect = async (name, script, state) => {
    sqlAs('ann', script);
    await visit(page, `/lineage?name=${name}`);
    assert.equal(await page.locator('.box[aria-current] .state').textContent(), state, script);
  };
  await expect('m', 'BEGIN; CREATE TABLE t (n int); CREATE VIEW v AS SELECT n FROM t WHERE n > 5; CREATE MATERIALIZED VIEW m AS TABLE v; COMMIT', '');
  await expect('m', 'INSERT INTO t VALUES (1)', 'behind');
  addFlow('ann', 'refresher', 'step.a.sql = "REFRESH MATERIALIZED VIEW m"');
  session.cleanUps.push(() => tuskAs('ann', 'flow', 'remove', 'refresher'));  // another test counts her flows
  await expect('m', 'REFRESH MATERIALIZED VIEW m', '');
  await expect('m', 'BEGIN; INSERT INTO t VALUES (6); REFRESH MATERIALIZED VIEW m; COMMIT', '');
  await expect('m', 'BEGIN; INSERT INTO t VALUES (6); REFRESH MATERIALIZED VIEW m; INSERT INTO t VALUES (8); COMMIT', 'behind');
  // The commit compacts these files.
  await expect('m', `BEGIN; ${'INSERT INTO t VALUES (6);'.repeat(40)} REFRESH MATERIALIZED VIEW m; COMMIT`, '');
  await expect('early', 'BEGIN; CREATE TABLE u (n int); CREATE MATERIALIZED VIEW early AS TABLE u; INSERT INTO u VALUES (1); COMMIT', 'behind');
  await expect('m', `BEGIN; REFRESH MATERIALIZED VIEW m;\n\\! ${process.env.TUSK} sql -c 'INSERT INTO t VALUES (7)'\nCOMMIT`, 'behind');
  await expect('m', 'SET tusk.mode = batch; REFRESH MATERIALIZED VIEW m', '');
  await expect('m', 'CREATE OR REPLACE VIEW v AS TABLE t', 'behind');
  await expect('m', 'REFRESH MATERIALIZED VIEW m WITH NO DATA', 'not populated');
  await expect('parts', `CREATE TABLE p (n int, k int) PARTITION BY LIST (k); CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1); INSERT INTO p VALUES (1, 1);
    CREATE MATERIALIZED VIEW parts AS TABLE p`, '');
  await expect('parts', 'DROP TABLE p1', 'behind');
  await expect('filed', "COPY t TO 'dfs:///user/ann/t.csv'; CREATE MATERIALIZED VIEW filed AS SELECT * FROM 'dfs:///user/ann/t.csv'", 'unknown');
});

test('a subscription shows its lag, and it or a continuous view is named when it stops', async (session) => {
  source('CREATE TABLE orders (id int PRIMARY KEY); INSERT INTO orders VALUES (1); GRANT SELECT ON orders TO writer; CREATE PUBLICATION sales FOR TABLE orders');
  tusk('sql', '-c', `CREATE SUBSCRIPTION shop CONNECTION '${process.env.SOURCE}' PUBLICATION sales`);
  await eventually('the table is copied', () => sqlAs('ann', 'SELECT state FROM pg_stat_subscription_tables') === 'ready');
  tusk('sql', '-c', 'GRANT SELECT ON orders TO PUBLIC');
  sqlAs('ann', "CREATE MATERIALIZED VIEW shares WITH (refresh = 'continuous') AS SELECT 100 / id AS share FROM orders");
  const page = await reopenAs(session, 'ann', '/lineage?name=shares');
  await reloadUntil(page, 'Nothing on its path fails or is behind.');
  assert.deepEqual(await edges(page), ['public.orders > public.shares', 'shop > public.orders']);
  await box(page, 'shop').getByText(/^lag \d+ s$/).waitFor();
  const other = await reopenAs(session, 'bob', '/streams');
  await other.getByRole('row', { name: /^shop running [\d.]+ m?s/ }).waitFor();

  source('INSERT INTO orders VALUES (0)');
  await reloadUntil(page, 'The continuous view public.shares is failing.');
  await page.getByText(/division by zero/).waitFor();
  tusk('sql', '-c', 'ALTER SUBSCRIPTION shop DISABLE');
  await visit(other, '/lineage?name=shares');
  assert.deepEqual(await verdict(other), ['The subscription shop is disabled.', 'The continuous view public.shares cannot be checked.']);
});

test('a stream stays in the graph when it has stopped, and paths join it to flows and tables', async (session) => {
  tuskAs('bob', 'dfs', '-mkdir', '-p', 'events', 'alerts/late');
  tuskAs('bob', 'stream', 'submit', program('log_alerts'), '/user/bob/events', '/user/bob/alerts', '--name', 'watch', '--parallelism', '1');
  addFlow('bob', 'fetch', 'step.get = { run = "true", makes = "/user/bob/events/${day}" }\nstep.tell.run = "true"');
  sqlAs('bob', "CREATE TABLE alerts (line text) WITH (format = 'text', location = '/user/bob/alerts/late')");
  const page = await reopenAs(session, 'bob', '/lineage?name=alerts');
  await box(page, 'watch').getByText('running').waitFor();
  tuskAs('bob', 'stream', 'stop', 'watch');
  await reloadUntil(page, 'The stream watch is stopped.');
  assert.deepEqual(await edges(page), ['/user/bob/alerts/late > public.alerts', '/user/bob/events > watch', '/user/bob/events/* > /user/bob/events',
    'fetch > /user/bob/events/*', 'watch > /user/bob/alerts/late']);
  await page.getByText('The graph may lack data that these read or write: fetch.').waitFor();
  assert.deepEqual(await edges(await reopenAs(session, 'ann', '/lineage?name=alerts')), ['/user/bob/alerts/late > public.alerts']);
  const all = await reopenAs(session, me, '/lineage');
  await box(all, 'watch').waitFor();
  await assertReadable(all, 'lineage-all');

  tuskAs('bob', 'stream', 'restart', '/user/bob/streams/watch');
  await visit(page, '/streams');
  await confirm(page, /^Kill job/, 'Kill');
  await visit(page, '/lineage?name=alerts');
  await reloadUntil(page, 'The stream watch was killed.');
});

test('flows that feed each other are drawn, and so is the ingest server', async (session) => {
  sqlAs('bob', 'CREATE TABLE ping (n int); CREATE TABLE pong (n int)');
  addFlow('bob', 'there', 'step.a.sql = "INSERT INTO pong SELECT * FROM ping"');
  addFlow('bob', 'back', 'step.a.hive = "INSERT OVERWRITE TABLE ping SELECT * FROM pong"');
  const file = path.join(process.env.WORK, 'ping.csv');
  fs.writeFileSync(file, 'n\n1\n');
  tuskAs('bob', 'ingest', 'load', 'ping', file);
  const page = await reopenAs(session, 'bob', '/lineage?name=pong');
  assert.deepEqual(await edges(page), ['back > public.ping', 'into ping > public.ping', 'public.ping > there', 'public.pong > back', 'there > public.pong']);
  assert.equal(await box(await reopenAs(session, 'ann', '/lineage?name=ping'), 'into ping').count(), 0);
  await page.getByText('It has not run since public.ping changed.').waitFor();
  await assertReadable(page, 'lineage-cycle');
});

test('administrators see the backups, and other users do not', async (session) => {
  const repository = process.env.REPOSITORY;
  const page = await reopenAs(session, me, '/');
  await page.getByRole('link', { name: 'Backups' }).click();
  await page.getByText(`${repository} has no backups`).waitFor();
  const [, id] = /The backup (\S+) is complete/.exec(tusk('backups', 'create', repository));
  await page.reload();
  await page.getByRole('row', { name: new RegExp(`^${id} .* complete files: `) }).waitFor();
  await assertReadable(page, 'backups');
  for (const copy of ['manifest', 'manifest.copy']) fs.appendFileSync(path.join(repository, id, copy), 'x');
  await page.reload();
  await page.getByText(`${repository} has no complete backup.`).waitFor();
  const other = await reopenAs(session, 'bob', '/backups', { allowed: /403/ });
  assert.deepEqual(await verdict(other), ['Only administrators may see the backups.']);
});

test('nothing is called well while a service does not answer', async (session) => {
  sqlAs('ann', 'CREATE TABLE calm (n int); CREATE VIEW calmer AS TABLE calm');
  tusk('cluster', 'kill', 'scheduler');
  session.cleanUps.push(() => tusk('cluster', 'restart', 'down'));
  const page = await reopenAs(session, 'ann', '/lineage?name=calmer', { allowed: /503/ });
  assert.deepEqual(await verdict(page), ['Flows cannot be read, so the graph is incomplete.']);
  assert.deepEqual(await edges(page), ['public.calm > public.calmer']);
});

runAll();
