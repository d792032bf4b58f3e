// The grid's order, filter, selection and summary, and the rows of data files in the file explorer.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { consoleUrl } = require('./console_harness.js');
const { dfs, test } = require('./harness.js');
const { alertText, editorText, gridRows, openAs, run, showTab, sqlAs, write } = require('./sql_harness.js');

const kValues = `SELECT letter, big, span::interval, note FROM (VALUES ('a', 9007199254740993, '2 days', '=1+1'), ('b', NULL, '10 days', E'x\\ty'),
  ('c', 9007199254740992, '3 hours', ''), ('d', 95, NULL, NULL)) AS t (letter, big, span, note) ORDER BY 1`;
const letters = async (page) => (await gridRows(page)).map(([letter]) => letter).join('');
const cell = (page, name) => page.getByRole('gridcell', { name, exact: true });

async function copied(page) {
  await page.keyboard.press('Control+c');
  await write(page, '');
  await page.keyboard.press('Control+v');
  return editorText(page);
}

test('the grid sorts, filters and summarizes by the types of its columns, without rounding', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, kValues);
  for (const [name, order] of [['big', 'dcab'], ['big', 'acdb'], ['big', 'abcd'], ['span', 'cabd']]) {
    await page.getByRole('columnheader', { name }).click();
    assert.equal(await letters(page), order);
  }
  await page.getByRole('button', { name: 'Summary' }).click();
  const summary = () => page.getByRole('row', { name: /^big/ }).getByRole('cell').allTextContents();
  assert.deepEqual(await summary(), ['big', 'bigint', '1', '3', '95', '9007199254740993', '18014398509482080', '6004799503160693.3333']);
  await page.getByLabel('Filter the rows').fill('DAYS');
  assert.deepEqual((await summary()).slice(2, 4), ['1', '1']);
  await page.getByRole('button', { name: 'Summary' }).click();
  assert.equal(await letters(page), 'ab');
  await page.getByLabel('Column to filter').selectOption('big');
  await page.getByText('0 of 4 rows.').waitFor();
  await page.getByLabel('Condition').selectOption('>');
  await page.getByLabel('Filter the rows').fill('100');
  for (const tab of ['Messages', 'Result']) await showTab(page, tab);
  assert.equal(await letters(page), 'ca');
  await page.getByLabel('Condition').selectOption('is NULL');
  assert.equal(await letters(page), 'b');
});

test("the grid reads a filter's time in the session's zone, and says when it is no time", async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  await run(page, `SET TimeZone = 'Europe/Berlin';
    SELECT * FROM (VALUES ('a', '2026-01-05 02:30'::timestamptz), ('b', '1800-01-01')) AS t (letter, moment)`);
  await page.getByLabel('Column to filter').selectOption('moment');
  for (const [condition, text, found] of [['=', '2026-01-05 02:30', 'a'], ['<', '2026-01-05 01:30+00', 'b']]) {
    await page.getByLabel('Condition').selectOption(condition);
    await page.getByLabel('Filter the rows').fill(text);
    assert.equal(await letters(page), found);
  }
  await page.getByLabel('Filter the rows').fill('2026-1-5');
  await page.getByText('Write a date or time').waitFor();
});

test('the grid copies a range in the order shown, and opens a whole value', async (session) => {
  const page = await openAs(session, 'bob', '/sql');
  await run(page, kValues);
  await cell(page, 'a').click();
  for (const key of ['s', 's']) await page.keyboard.press(key);
  await cell(page, 'b').dragTo(cell(page, '95'));
  assert.equal(await copied(page), 'd\t95\nc\t9007199254740992\nb\t');
  await cell(page, '=1+1').click();
  for (const key of ['Shift+ArrowUp', 'Shift+ArrowUp']) await page.keyboard.press(key);
  assert.equal(await copied(page), '""\n"x\ty"\n\'=1+1');
  await page.getByRole('grid').press('Control+a');
  assert.match(await copied(page), /^letter\tbig\tspan\tnote\nd\t95\t\t\n.*\n.*\na\t.*$/);
  await run(page, "SELECT repeat(E'line\\n', 300) AS text");
  await page.getByRole('gridcell').dblclick();
  assert.equal(await page.getByRole('dialog', { name: 'text, row 1' }).locator('pre').textContent(), 'line\n'.repeat(300));
});

test('the grid of a wide result keeps few elements, and says when it has only some of the rows', async (session) => {
  const page = await openAs(session, 'bob', '/sql');
  await run(page, `SELECT ${Array.from({ length: 400 }, (_, at) => `n + ${at} AS c${at}`).join(', ')} FROM generate_series(1, 2000) AS t (n) ORDER BY n`);
  await page.getByText(/Order, filter and summary cover only \d+ rows/).waitFor();
  for (const [keys, value] of [[['End'], '400'], [['Control+End', 'Control+Home', ...Array(30).fill('ArrowDown')], '31']]) {
    for (const key of keys) await page.getByRole('grid').press(key);
    const selected = page.getByRole('gridcell', { selected: true });
    assert.equal(await selected.textContent(), value);
    await page.waitForFunction(() => {
      const box = document.querySelector('.sql-grid .active')?.getBoundingClientRect();
      return box && document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)?.closest('.active');
    });
    assert.ok(await page.getByRole('gridcell').count() < 2000);
  }
});

test('Parquet, Avro, ORC and CSV files show as rows to those who may read them, with a button that queries them', async (session) => {
  const markup = '<img src=x>', directory = '/user/ann/data', odd = `it's [a] *${'o'.repeat(70)}.csv`;
  sqlAs('ann', ['parquet', 'avro', 'csv'].map((format) => `COPY (SELECT '${markup}' AS word, 1 AS n) TO 'dfs://${directory}/a.${format}'${format === 'csv' ? ' (HEADER)' : ''};`).join(''));
  dfs('-mv', `${directory}/a.parquet`, `${directory}/000000_0`);
  const local = path.join(process.env.WORK, 'odd');
  fs.mkdirSync(local);
  for (const name of [odd, odd.replace('*', 'x'), odd.replace('[a] *', 'a ')]) fs.writeFileSync(path.join(local, name), `word,n\n${markup},1\n`);
  fs.writeFileSync(path.join(local, 'cut.parquet'), 'PAR1\0\0\0\0');
  fs.copyFileSync(path.join(__dirname, '../../../fuzz/corpus/sql_typed_file/types.orc'), path.join(local, 'types.orc'));
  dfs('-put', local, directory);
  const ann = await openAs(session, 'ann', `/explorer${directory}/odd/cut.parquet`, { allowed: /status of 400/ });
  assert.match(await alertText(ann), /cannot be shown as rows/);
  for (const name of ['000000_0', 'a.avro', 'a.csv', `odd/${encodeURIComponent(odd)}`, 'odd/types.orc']) {
    await ann.goto(`${consoleUrl}/explorer${directory}/${name}`);
    await ann.getByRole('grid').or(ann.getByRole('alert')).waitFor();
    const alerts = await ann.getByRole('alert').allTextContents();
    // The library for ORC is optional.
    if (alerts[0]?.includes('cluster/orc')) continue;
    assert.deepEqual(alerts, [], name);
    const rows = await gridRows(ann, 'Rows of the file');
    if (!name.endsWith('.orc')) assert.deepEqual(rows, [[markup, '1']], name);
    await ann.getByRole('button', { name: 'Query in the editor' }).click();
    await ann.locator('.CodeMirror').waitFor();
    assert.equal(await run(ann), 'done');
    assert.deepEqual((await gridRows(ann))[0], rows[0], name);
  }
  dfs('-chmod', '600', `${directory}/a.csv`);
  const bob = await openAs(session, 'bob', `/explorer${directory}/a.csv`, { allowed: /status of 40[03]/ });
  assert.match(await alertText(bob), /Cannot read it/);
  const answer = await bob.evaluate(async (file) => (await fetch(`/api/sql/catalog/file?path=${file}`)).json(), `${directory}/a.csv`);
  assert.equal(answer.error.code, '42501');
});
