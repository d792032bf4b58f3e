// Daily work in the editor: the statement at the cursor, tabs, saved queries, sessions and Hive's dialect.
'use strict';
const assert = require('node:assert/strict');
const { answered, dfs, settled, test } = require('./harness.js');
const {
  alertText, editorText, ended, gridRows, nameAndConfirm, openAs, reopenAs, run, showTab, sqlAs, stored, treeItem, write,
} = require('./sql_harness.js');

const tabNames = (page) => page.locator('.sql-tab-bar .name').allTextContents();
const button = (page, name) => page.getByRole('button', { name, exact: true });

async function visitCatalog(page) {
  await page.getByRole('link', { name: 'Tables', exact: true }).click();
  await page.getByRole('heading', { name: 'Tables' }).waitFor();
  await page.getByRole('link', { name: 'SQL', exact: true }).click();
  await page.locator('.CodeMirror').waitFor();
  await settled(page);
}

test('Ctrl+Enter runs only the statement at the cursor, with the rights of each user', async (session) => {
  sqlAs('ann', 'CREATE TABLE tally (n int); GRANT SELECT ON tally TO bob');
  for (const [user, outcome] of [['bob', 'failed'], ['ann', 'done']]) {
    const page = await openAs(session, user, '/sql', { allowed: /status of 400/ });
    await write(page, "INSERT INTO tally VALUES (1);\n-- SELECT 2;\nSELECT count(*), '\u{1f418};' FROM tally;");
    assert.equal(await run(page), 'done');
    assert.deepEqual(await gridRows(page), [['0', '\u{1f418};']]);
    assert.deepEqual(await page.locator('.sql-run-line .CodeMirror-linenumber').allTextContents(), ['3']);
    await page.keyboard.press('ArrowUp');
    assert.equal(await run(page), 'failed');
    assert.match(await alertText(page), /no statement at the cursor/);
    await button(page, 'Run all').click();
    assert.equal(await ended(page), outcome);
  }
  assert.equal(sqlAs('ann', 'SELECT count(*) FROM tally'), '1');
});

test('tabs, saved queries and the history outlive the browser, and belong to one user', async (session) => {
  let page = await openAs(session, 'dee', '/sql');
  await run(page, "SELECT 'kept'");
  await page.keyboard.press('Control+s');
  await nameAndConfirm(page, 'Report', 'Save');
  await button(page, 'New tab').click();
  await write(page, 'SHOW TABLES');
  await page.getByLabel('Dialect').selectOption('hive');
  await button(page, 'Rename\u2026').click();
  await nameAndConfirm(page, 'Draft', 'Rename');
  await session.close();

  const other = await reopenAs(session, 'eli', '/sql');
  assert.deepEqual(await tabNames(other), ['Query 1']);
  for (const tab of ['Saved', 'History']) {
    await showTab(other, tab);
    await other.getByText(/that you (save|run) appear here/).waitFor();
  }

  page = await reopenAs(session, 'dee', '/sql');
  assert.deepEqual(await tabNames(page), ['Report', 'Draft']);
  assert.deepEqual([await editorText(page), await page.getByLabel('Dialect').inputValue()], ['SHOW TABLES', 'hive']);
  await button(page, 'Close Report').click();
  await button(page, 'Close the tab').click();
  await answered(page);
  await page.reload();
  await settled(page);
  assert.deepEqual(await tabNames(page), ['Draft']);
  await showTab(page, 'History');
  await page.getByRole('link', { name: "SELECT 'kept'" }).waitFor();
  await showTab(page, 'Saved');
  await button(page, 'Open Report').click();
  assert.deepEqual([await editorText(page), await page.getByLabel('Dialect').inputValue()], ["SELECT 'kept'", 'postgres']);

  await write(page, "SELECT 'newer'");
  await button(page, 'Save query\u2026').click();
  await button(page, 'Save').click();
  await page.getByRole('dialog').getByText("SELECT 'kept'").waitFor();
  await nameAndConfirm(page, 'Report', 'Save');
  await showTab(page, 'Saved');
  assert.deepEqual(await page.locator('.sql-saved .script').allTextContents(), ["SELECT 'newer'"]);
  await button(page, 'Delete Report').click();
  await button(page, 'Delete').click();
  await page.getByText('No query is found.').waitFor();
});

test('two windows that change one tab keep both texts, and a reload makes no copy', async (session) => {
  const first = await openAs(session, 'ann', '/sql', { allowed: /status of 409/ });
  await write(first, 'SELECT 0');
  await first.reload();
  await stored(first);
  const second = await reopenAs(session, 'ann', '/sql', { allowed: /status of 409/ });
  for (const [page, text] of [[first, 'SELECT 1'], [second, 'SELECT 2']]) {
    await write(page, text);
    await stored(page);
  }
  await first.reload();
  await settled(first);
  assert.deepEqual(await tabNames(first), ['Query 1', 'Query 1 (copy)']);
  assert.equal(await editorText(first), 'SELECT 1');
  await button(first, 'Query 1 (copy)').click();
  assert.equal(await editorText(first), 'SELECT 2');
});

test('a tab that cannot be stored says so, keeps its text, and is stored later', async (session) => {
  const page = await openAs(session, 'fay', '/sql', { allowed: /status of 503/ });
  dfs('-chmod', '500', '/user/fay');
  assert.equal(await run(page, 'SELECT 1'), 'done');
  await page.getByText(/kept only until this browser tab is closed.*\/user\/fay/).waitFor();
  await showTab(page, 'History');
  await page.getByText(/kept only until the console stops/).waitFor();
  await visitCatalog(page);
  assert.equal(await editorText(page), 'SELECT 1');
  dfs('-chmod', '700', '/user/fay');
  await stored(page);
  assert.equal(await editorText(await reopenAs(session, 'fay', '/sql')), 'SELECT 1');
});

test('a tab keeps its temporary tables and its result while the user looks at the catalog', async (session) => {
  for (const user of ['ann', 'bob']) {
    const page = await openAs(session, user, '/sql');
    await run(page, 'CREATE TEMPORARY TABLE scratch AS SELECT current_user::text AS who; SELECT 7');
    await visitCatalog(page);
    assert.deepEqual(await gridRows(page), [['7']]);
    await button(page, 'New tab').click();
    assert.equal(await run(page, 'TABLE scratch'), 'failed');
    await button(page, 'Query 1').click();
    assert.deepEqual(await gridRows(page), [['7']]);
    assert.equal(await run(page, 'TABLE scratch'), 'done');
    assert.deepEqual(await gridRows(page), [[user]]);
  }
});

test("a tab in Hive's dialect splits, quotes and runs as Hive does", async (session) => {
  sqlAs('ann', "CREATE TABLE bees AS SELECT 'a,b' AS names; REVOKE ALL ON bees FROM PUBLIC");
  const script = String.raw`SELECT 'it\'s;', name FROM bees LATERAL VIEW explode(split(names, ",")) t AS name ORDER BY name;`;
  const bob = await openAs(session, 'bob', '/sql');
  await run(bob, 'SET tusk.dialect = hive');
  assert.equal(await bob.getByLabel('Dialect').inputValue(), 'hive');
  assert.equal(await run(bob, script), 'failed');
  assert.match(await alertText(bob), /SQLSTATE 42501/);
  const ann = await openAs(session, 'ann', '/sql');
  await ann.getByLabel('Dialect').selectOption('hive');
  await run(ann, script);
  assert.deepEqual(await gridRows(ann), [["it's;", 'a'], ["it's;", 'b']]);
  await write(ann, 'SELECT 7 / 2 FROM ');
  await treeItem(ann, 'bees').dblclick();
  assert.equal(await editorText(ann), 'SELECT 7 / 2 FROM `public`.`bees`');
  await run(ann);
  assert.deepEqual(await gridRows(ann), [['3.5']]);
  await ann.getByLabel('Dialect').selectOption('postgres');
  await run(ann, 'SELECT 7 / 2');
  assert.deepEqual(await gridRows(ann), [['3']]);
});

test('a large script is run and stored over HTTPS, and a large result comes back', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  const script = `${`-- ${'x'.repeat(96)}\n`.repeat(8000)}SELECT n, repeat('y', 6000) FROM generate_series(1, 1000) AS t (n) ORDER BY n`;
  await page.evaluate((text) => document.querySelector('.CodeMirror').CodeMirror.setValue(text), script);
  await button(page, 'Run all').click();
  assert.equal(await ended(page), 'done');
  await gridRows(page);
  await page.getByRole('grid').press('Control+End');
  assert.equal(await page.locator('.sql-value').textContent(), `repeat, row 1,000${'y'.repeat(6000)}`);
  await stored(page);
  assert.ok(await editorText(await reopenAs(session, 'ann', '/sql')) === script);
});
