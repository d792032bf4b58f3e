// The SQL editor: running, errors, transactions, canceling, the grid, downloads, completion and the history.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { eventually, settled, test } = require('./harness.js');
const { alertText, downloadedCsv, editorText, ended, gridRows, openAs, run, showTab, sqlAs, treeItem, write } = require('./sql_harness.js');

const transactionState = (page) => page.locator('.transaction').textContent();

test('the grid tells NULL from empty text, and shows values as the server wrote them', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, "SELECT NULL::text, '', 'NULL', 9007199254740993, 1.10::numeric, E'a\\nb', repeat('x', 5000)");
  assert.deepEqual((await gridRows(page))[0].slice(0, 6), [null, '', 'NULL', '9007199254740993', '1.10', 'a\u21b5b']);
  const value = page.getByRole('region', { name: 'Value of the selected cell' });
  await page.getByRole('gridcell').nth(1).click();
  assert.match(await value.textContent(), /empty text$/);
  await page.keyboard.press('End');
  assert.equal(await value.locator('pre').textContent(), 'x'.repeat(5000));
  for (const key of ['ArrowLeft', 'Control+c']) await page.keyboard.press(key);
  await write(page, '');
  await page.keyboard.press('Control+v');
  assert.equal(await editorText(page), 'a\nb');
});

test('a large result says what is left out, keeps few elements, and is downloaded in full', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await page.getByLabel('Rows to show').selectOption('10000');
  await run(page, `SELECT ${Array.from({ length: 20 }, (_, at) => `n + ${at} AS c${at}`).join(', ')} FROM generate_series(1, 12000) AS t (n) ORDER BY n`);
  await page.getByText(/first 10,?000 of 12,?000 rows/).waitFor();
  await page.getByRole('grid').focus();
  await page.keyboard.press('Control+End');
  assert.equal(await page.getByRole('gridcell', { selected: true }).textContent(), '10019');
  assert.ok(await page.getByRole('gridcell').count() < 1000);
  const lines = (await downloadedCsv(page)).trimEnd().split(/\r?\n/);
  assert.equal(lines.length, 12001);
  assert.match(lines.at(-1), /^12000,12001,.*,12019$/);
});

test('a download is of the chosen statement, runs nothing again, and keeps formulas text', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, `CREATE TABLE cells (a text, b text, c text, d integer);
    INSERT INTO cells VALUES (NULL, '', '=1+1', -5), ('x,"y"', '\u00fc', 'z', 0) RETURNING *; SELECT 1 AS last;`);
  assert.deepEqual(await gridRows(page), [['1']]);
  await page.getByRole('combobox', { name: 'Statement' }).selectOption('1');
  assert.match(await downloadedCsv(page), /^\ufeff?a,b,c,d\r?\n,"","?'=1\+1"?,-5\r?\n"x,""y""",\u00fc,z,0\r?\n$/);
  assert.equal(sqlAs('ann', 'SELECT count(*) FROM cells'), '2');
});

test('an error is marked where it is, also in a selection, and later statements do not run', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  assert.equal(await run(page, "SELECT '\u{1f418}';\nSELECT '\u{1f418}', missing FROM generate_series(1, 2);\nCREATE TABLE never (n int);"), 'failed');
  assert.match(await alertText(page), /"missing" does not exist.*42703.*Line 2, column 14.*Statement 2 of 3 failed. Those after it were not run/s);
  assert.equal(await page.locator('.sql-error-mark').textContent(), 'missing');
  assert.equal(sqlAs('ann', "SELECT to_regclass('never') IS NULL"), 't');
  await write(page, 'SELECT 1 / 0;\nSELECT 1 FORM t');
  assert.equal(await page.locator('.sql-error-mark').count(), 0);
  await page.keyboard.press('Shift+Home');
  await page.getByRole('button', { name: 'Run selection' }).click();
  assert.equal(await ended(page), 'failed');
  assert.match(await alertText(page), /syntax error.*Line 2, column 15/s);
  assert.equal(await page.locator('.sql-error-mark').textContent(), 't');
});

test('notices and the state of the transaction are shown, and the buttons end it', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, 'DROP TABLE IF EXISTS ledger');
  await page.getByText(/NOTICE: table "ledger" does not exist/).waitFor();
  await run(page, 'CREATE TABLE ledger (n int); BEGIN; INSERT INTO ledger VALUES (1)');
  assert.equal(await transactionState(page), 'Transaction open');
  assert.equal(sqlAs('ann', 'SELECT count(*) FROM ledger'), '0');
  await page.getByRole('button', { name: 'Commit' }).click();
  await ended(page);
  assert.equal(await transactionState(page), 'Autocommit');
  await run(page, 'BEGIN; INSERT INTO ledger VALUES (2); SELECT 1 / 0');
  assert.equal(await transactionState(page), 'Transaction failed');
  assert.equal(await page.getByRole('button', { name: 'Commit' }).count(), 0);
  await page.getByRole('button', { name: 'Roll back' }).click();
  await ended(page);
  assert.equal(await transactionState(page), 'Autocommit');
  assert.equal(sqlAs('ann', 'TABLE ledger'), '1');
});

test('a script is not run in a new session when its own has ended in a transaction', async (session) => {
  sqlAs('ann', 'CREATE TABLE guarded AS SELECT 1 AS n');
  const page = await openAs(session, 'ann', '/sql', { allowed: /status of 404/ });
  await run(page, 'BEGIN; SELECT pg_backend_pid()');
  sqlAs('ann', `SELECT pg_terminate_backend(${(await gridRows(page))[0][0]})`);
  assert.equal(await run(page, 'DELETE FROM guarded'), 'failed');
  assert.equal(await transactionState(page), 'Session ended');
  assert.equal(await run(page, 'TABLE guarded'), 'done');
  assert.deepEqual(await gridRows(page), [['1']]);
});

test('a running statement shows its progress, Cancel ends it on the server, and so does leaving the page', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  const sleeping = () => sqlAs('ann', "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'SELECT pg_sleep%'") === '1';
  const start = async () => {
    await write(page, 'SELECT 1;SELECT pg_sleep(3600);CREATE TABLE too_late (n int)');
    await page.keyboard.press('Control+Shift+Enter');
    await page.getByText(/statement 2 of 3/).waitFor();
    await eventually('the statement runs', sleeping);
  };
  await start();
  await page.getByRole('progressbar').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  assert.equal(await ended(page), 'canceled');
  assert.equal(sleeping(), false);
  await start();
  page.on('dialog', (question) => question.accept());
  await page.getByRole('link', { name: 'Tables', exact: true }).click();
  await eventually('the statement has ended', () => !sleeping());
  assert.equal(sqlAs('ann', "SELECT to_regclass('too_late') IS NULL"), 't');
});

test('completion offers keywords, functions, tables and columns, with quotes where they are needed', async (session) => {
  sqlAs('ann', 'CREATE SCHEMA "Zoo"; CREATE TABLE "Zoo"."Big Cats" ("Weight kg" int, "order" int, wild bool); CREATE TABLE keepers (wage int)');
  const page = await openAs(session, 'ann', '/sql');
  const offered = async (script) => {
    const [before, after] = script.split('^');
    await write(page, before + after);
    for (let left = 0; left < after.length; ++left) await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Control+Space');
    await page.getByRole('listbox').waitFor();
    await page.keyboard.press('Enter');
    return editorText(page);
  };
  for (const [script, completed] of [
    ['SELEC^', 'SELECT'], ['select date_tr^', 'select date_trunc('], ['SELECT 1 FROM kee^', 'SELECT 1 FROM keepers'],
    ['SELECT 1 FROM big^', 'SELECT 1 FROM "Zoo"."Big Cats"'], ['SELECT 1 FROM keepers, "Zoo".^', 'SELECT 1 FROM keepers, "Zoo"."Big Cats"'],
    ['SELECT c.we^ FROM "Zoo"."Big Cats" AS c', 'SELECT c."Weight kg" FROM "Zoo"."Big Cats" AS c'],
    ['SELECT ord^ FROM "Zoo"."Big Cats"', 'SELECT "order" FROM "Zoo"."Big Cats"'],
    ['TABLE "Zoo"."Big Cats"; SELECT \';\', w^ FROM keepers', 'TABLE "Zoo"."Big Cats"; SELECT \';\', wage FROM keepers'],
  ]) assert.equal(await offered(script), completed);
  await write(page, 'SELECT 1 AS ');
  await page.keyboard.type('co');
  await page.getByRole('listbox').waitFor();
  await page.keyboard.press('Enter');
  assert.equal(await editorText(page), 'SELECT 1 AS co\n', 'a list that opened by itself leaves Enter alone');
  assert.deepEqual(await page.locator('.cm-keyword').allTextContents(), ['SELECT', 'AS']);

  await write(page, 'TABLE ');
  await treeItem(page, 'Zoo').click();
  await treeItem(page, 'Big Cats').dblclick();
  assert.equal(await editorText(page), 'TABLE "Zoo"."Big Cats"');

  const reference = fs.readFileSync(path.join(__dirname, '../../../../docs/reference/sql-functions.md'), 'utf8');
  const functions = await page.evaluate(async () => (await import('/assets/sql_completion.js')).kFunctions);
  assert.deepEqual(functions.filter((name) => !reference.includes(`\`${name}\``)), ['coalesce'], 'only COALESCE is syntax');
});

test('the draft and the history outlast a reload, and a script from the history does not replace the draft', async (session) => {
  const page = await openAs(session, 'cyd', '/sql');
  await run(page, "SELECT 'first'");
  await write(page, 'SELECT 1 / 0 -- draft');
  await page.reload();
  await settled(page);
  await showTab(page, 'History');
  await page.getByRole('button', { name: 'Edit' }).click();
  assert.equal(await editorText(page), "SELECT 1 / 0 -- draft\n\nSELECT 'first'");
  assert.equal(await run(page), 'done');
  assert.deepEqual(await gridRows(page), [['first']]);
  await showTab(page, 'History');
  assert.equal(await page.getByRole('link', { name: "SELECT 'first'" }).count(), 2);
  await page.getByRole('button', { name: 'Clear the history' }).click();
  await page.getByText('The scripts that you run appear here.').waitFor();
});

test('a double click and a key that is held down run a statement once', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, 'CREATE TABLE clicked (n integer)');
  await write(page, 'INSERT INTO clicked VALUES (1)');
  const button = page.getByRole('button', { name: 'Run', exact: true });
  await button.click();
  await ended(page);
  await button.dispatchEvent('click', { detail: 2 });
  await ended(page);
  assert.equal(sqlAs('ann', 'SELECT count(*) FROM clicked'), '1');

  await page.getByRole('textbox', { name: 'SQL' }).focus();
  await page.keyboard.down('Control');
  for (let presses = 0; presses < 3; ++presses) {
    await page.keyboard.down('Enter');
    await ended(page);
  }
  for (const key of ['Enter', 'Control']) await page.keyboard.up(key);
  assert.equal(sqlAs('ann', 'SELECT count(*) FROM clicked'), '2');
});
