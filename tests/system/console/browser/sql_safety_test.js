// Names and values stay text in the SQL views, and the pages of other sites cannot run statements.
'use strict';
const assert = require('node:assert/strict');
const http = require('node:http');
const { consoleUrl } = require('./console_harness.js');
const { answered, eventually, settled, subnet, test } = require('./harness.js');
const { alertText, dropFile, editorText, gridRows, nameAndConfirm, openAs, run, showTab, sqlAs, stored } = require('./sql_harness.js');

const kMarkup = '<img src=x onerror=alert(1)>';
const quoted = (name) => `"${name.replaceAll('"', '""')}"`;

test('markup in names, values, comments, errors and file names stays text', async (session) => {
  sqlAs('ann', `CREATE SCHEMA "${kMarkup}"; CREATE TABLE "${kMarkup}"."${kMarkup}" AS SELECT '${kMarkup}' AS "${kMarkup}", 1 AS n;
    COMMENT ON TABLE "${kMarkup}"."${kMarkup}" IS '${kMarkup}'`);
  const page = await openAs(session, 'ann', `/tables?${new URLSearchParams({ schema: kMarkup, name: kMarkup })}`);
  const check = async () => {
    await settled(page);
    assert.equal(await page.locator('main img, dialog img').count(), 0);
  };
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), `${kMarkup}.${kMarkup}`);
  await check();
  await dropFile(page, `${kMarkup}.csv`, `${kMarkup},n\n${kMarkup},1\n`);
  assert.deepEqual(await gridRows(page, 'First rows'), [[kMarkup, '1']]);
  await check();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Query in the editor' }).click();
  await page.locator('.CodeMirror').waitFor();
  await run(page);
  assert.deepEqual(await gridRows(page), [[kMarkup, '1']]);
  await page.keyboard.press('Control+s');
  await nameAndConfirm(page, kMarkup, 'Save');
  for (const opener of [page.getByRole('grid'), page.getByRole('button', { name: `Close ${kMarkup}` })]) {
    await opener.press('Enter');
    assert.ok((await page.getByRole('dialog').textContent()).includes(kMarkup));
    await check();
    await page.keyboard.press('Escape');
    await answered(page);
  }
  await page.getByLabel('Filter the rows').fill(kMarkup);
  await page.getByRole('button', { name: 'Summary' }).click();
  for (const tab of ['Result', 'Chart', 'Profile', 'Messages', 'History', 'Saved']) {
    await showTab(page, tab);
    await check();
  }
  await run(page, `SELECT '${kMarkup}'::integer`);
  assert.ok((await alertText(page)).includes(kMarkup));
  await check();
});

test('the statement for a table with an odd name reads that table and no other', async (session) => {
  const names = ['select', 'Mixed', 'mixed', 'a.b', 'x"; DROP TABLE mixed; --', "it's 100% \u00fc & #?+", ' space ', 'constructor'];
  sqlAs('ann', `CREATE SCHEMA "Odd";${names.map((name, at) => `CREATE TABLE "Odd".${quoted(name)} AS SELECT ${at} AS n;`).join('')}`);
  const page = await openAs(session, 'ann', '/tables');
  for (const [at, name] of names.entries()) {
    await page.goto(`${consoleUrl}/tables?${new URLSearchParams({ schema: 'Odd', name })}`);
    await showTab(page, 'Sample');
    assert.deepEqual(await gridRows(page, 'Sample rows'), [[String(at)]], name);
    await page.getByRole('button', { name: 'Query in the editor' }).click();
    await page.locator('.CodeMirror').waitFor();
    assert.equal(await run(page), 'done', name);
    assert.deepEqual(await gridRows(page), [[String(at)]], name);
  }
});

test('a page of another site cannot make the browser of a user who is logged in run or store a statement', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  const [request] = await Promise.all([page.waitForRequest(/\/run$/), run(page, 'CREATE TABLE visited (n int)')]);
  await page.keyboard.press('Control+s');
  await nameAndConfirm(page, 'Visited', 'Save');
  await stored(page);
  const documents = () => page.evaluate(() => Promise.all(['tabs', 'queries'].map(async (name) => [name, (await (await fetch(`/api/sql/${name}`)).json())[name]])));
  const before = await documents();
  // The other site is given the session's address, which it could not find out.
  const target = request.url(), statement = 'INSERT INTO visited VALUES (1)', body = JSON.stringify({ sql: statement });
  const server = http.createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(`<link rel="icon" href="data:,">
    <form method="post" enctype="text/plain" action="${target}"><input name='{"sql": "${statement} --' value='"}'><button>Send</button></form>`));
  await new Promise((resolve) => server.listen(0, `${subnet}.200`, resolve));
  try {
    const other = await page.context().newPage();
    const visit = () => other.goto(`http://${subnet}.200:${server.address().port}/`);
    const statusOf = async (send) => (await Promise.all([other.waitForResponse(target), send()]))[0].status();
    await visit();
    const fetched = (options, address = target) => other.evaluate(([url, init]) => fetch(url, init).then(({ type }) => type, () => 'refused'),
      [address, { method: 'POST', credentials: 'include', body, ...options }]);
    assert.equal(await fetched({ headers: { 'Content-Type': 'application/json' } }), 'refused');
    await fetched({ mode: 'no-cors' });
    for (const [collection, [{ id, ...fields }]] of before) {
      const replaces = [fields.revision];
      for (const [action, sent] of [['save', { ...fields, sql: statement, replaces }], ['delete', { replaces }]]) {
        await fetched({ mode: 'no-cors', body: JSON.stringify(sent) }, `${consoleUrl}/api/sql/${collection}/${id}/${action}`);
      }
    }
    assert.deepEqual(await documents(), before);
    assert.equal(await statusOf(() => other.getByRole('button').click()), 403);
    await visit();
    const query = new URLSearchParams({ sql: statement, run: 1 });
    await other.evaluate((url) => { location.href = url; }, `${consoleUrl}/sql?${query}#${query}`);
    await other.locator('.CodeMirror').waitFor();
    assert.equal(await editorText(other), 'CREATE TABLE visited (n int)');
  } finally {
    server.close();
  }
  assert.equal(await run(page, 'SELECT count(*) FROM visited'), 'done');
  assert.deepEqual(await gridRows(page), [['0']]);
  // The same request is obeyed when the console's own page sends it.
  await page.evaluate(([url, text]) => fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: text }), [target, body]);
  await eventually('the row is there', () => sqlAs('ann', 'SELECT count(*) FROM visited') === '1');
});
