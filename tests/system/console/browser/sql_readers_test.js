// The SQL views by keyboard alone, in both themes, and on a narrow screen.
'use strict';
const assert = require('node:assert/strict');
const { answered, assertAccessible, settled, test } = require('./harness.js');
const { dropFile, editorText, ended, gridRows, nameAndConfirm, openAs, run, showTab, sqlAs, treeItem } = require('./sql_harness.js');

const hasFocus = (locator) => locator.evaluate((element) => element === document.activeElement);

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

async function tabTo(page, locator, key = 'Tab') {
  for (let steps = 0; steps < 40; ++steps) {
    await page.keyboard.press(key);
    if (await hasFocus(locator)) return;
  }
  throw new Error(`40 times ${key} do not lead to ${locator}`);
}

test('the keyboard alone imports a file, queries it, and reads its rows, chart and profile', async (session) => {
  const page = await openAs(session, 'ann', '/sql');
  // Playwright takes a moment before it catches file choosers.
  const chooser = page.waitForEvent('filechooser');
  const field = page.getByRole('textbox', { name: 'SQL' });
  assert.ok(await hasFocus(field));
  await press(page, 'Tab');
  assert.ok(await hasFocus(page.getByRole('button', { name: 'Run', exact: true })), 'Tab leaves the editor');
  await tabTo(page, page.getByRole('button', { name: 'Import CSV' }), 'Shift+Tab');
  await press(page, 'Enter');
  await (await chooser).setFiles({ name: 'typed.csv', mimeType: 'text/csv', buffer: Buffer.from('letter,strokes\nA,3\nL,2\n') });
  await page.getByRole('grid', { name: 'First rows' }).waitFor();
  await press(page, 'Enter');
  await answered(page);

  await press(page, 'Control+a');
  await page.keyboard.type('TABLE ');
  await tabTo(page, page.getByRole('searchbox'), 'Shift+Tab');
  await page.keyboard.type('typed');
  await settled(page);
  await press(page, 'ArrowDown', 'ArrowRight');
  await treeItem(page, 'strokes bigint').waitFor();
  await press(page, 'Enter');
  assert.equal(await editorText(page), 'TABLE public.typed');
  await press(page, 'Control+Enter');
  assert.equal(await ended(page), 'done');
  await tabTo(page, page.getByRole('grid'));
  await press(page, 'ArrowDown', 'ArrowRight');
  assert.equal(await page.getByRole('gridcell', { selected: true }).textContent(), '2');
  await press(page, 'Tab');
  assert.ok(await hasFocus(page.getByRole('region', { name: 'Value of the selected cell' })), 'Tab leaves the grid');
  await tabTo(page, page.getByRole('tab', { name: 'Result' }), 'Shift+Tab');
  await press(page, 'ArrowRight');
  await page.getByRole('img', { name: 'Chart of strokes by letter, 2 rows' }).waitFor();
  await press(page, 'ArrowRight');
  await tabTo(page, page.locator('.node[aria-current]'));
  await press(page, 'ArrowDown', 'ArrowDown', 'ArrowDown');
  assert.match(await page.locator('.node:focus').textContent(), /Scan.*typed/);
});

for (const [name, options] of [
  ['in the light', { colorScheme: 'light' }], ['in the dark', { colorScheme: 'dark' }], ['at 360 pixels', { viewport: { width: 360, height: 740 } }],
]) {
  test(`every SQL view is accessible and fits the screen ${name}`, async (session) => {
    sqlAs('ann', 'CREATE TABLE IF NOT EXISTS a_table_with_a_name_that_is_too_long_for_a_narrow_screen AS SELECT n, NULL::text AS note FROM generate_series(1, 9) AS t (n)');
    const page = await openAs(session, 'ann', '/sql', options);
    const check = async (state) => {
      await settled(page);
      await assertAccessible(page, state);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth), `${state} is too wide`);
      if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${state} ${name}.png`.replace(/ (?=[^/]*$)/g, '-'), fullPage: true });
    };
    await run(page, "BEGIN; -- a comment\nSELECT 'text', 1::integer, missing");
    await check('an error');
    await run(page, 'ROLLBACK;\nSELECT a.note, a.n, nullif(b.n, 3) AS m\nFROM a_table_with_a_name_that_is_too_long_for_a_narrow_screen a JOIN generate_series(1, 5) AS b (n) USING (n)');
    await page.getByRole('button', { name: 'Summary' }).click();
    await check('a summary');
    await page.getByRole('button', { name: 'Summary' }).click();
    await page.getByRole('button', { name: 'Save query' }).click();
    await check('saving');
    await nameAndConfirm(page, `A join ${name}`, 'Save');
    await page.getByRole('button', { name: 'New tab' }).click();
    await run(page, "SELECT 'week ' || 10 + n / 3 AS week, 'shop ' || n % 3 AS shop, 10 + n * 7 % 23 AS sold\nFROM generate_series(0, 59) AS t (n) ORDER BY n");
    await page.getByRole('columnheader', { name: 'sold' }).click();
    await check('many rows');
    for (const key of ['ArrowDown', 'Shift+ArrowDown', 'Shift+ArrowRight']) await page.getByRole('grid').press(key);
    await check('a range');
    await showTab(page, 'Chart');
    await page.getByLabel('Kind').selectOption('stacked');
    await check('series');
    await page.getByRole('button', { name: `A join ${name}`, exact: true }).click();
    for (const tab of ['Result', 'Chart', 'Profile', 'Messages', 'Saved', 'History']) {
      await showTab(page, tab);
      await check(tab);
    }
    await page.getByRole('link', { name: /^ROLLBACK/ }).first().click();
    await page.getByRole('heading', { name: 'Query profile' }).waitFor();
    await check('a run');
    await page.getByRole('link', { name: 'Tables', exact: true }).click();
    await page.getByRole('heading', { name: 'Tables' }).waitFor();
    await check('the catalog');
    await page.getByRole('treeitem', { name: /^a_table/ }).click();
    for (const tab of ['Columns', 'Sample', 'Versions', 'Privileges']) {
      await showTab(page, tab);
      await check(tab);
    }
    await dropFile(page, 'prices.csv', 'article,price\nbolt,0.25\nnut,\n');
    await check('an import');
    const file = `/user/ann/${name.replaceAll(' ', '-')}.parquet`;
    sqlAs('ann', `COPY (SELECT n, md5(n::text) FROM generate_series(1, 200) AS t (n)) TO 'dfs://${file}'`);
    await page.goto(new URL(`/explorer${file}`, page.url()).href);
    await gridRows(page, 'Rows of the file');
    await check('a file');
  });
}
