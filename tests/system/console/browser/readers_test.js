// Readers differ: keyboards, narrow screens, dark rooms, screen readers.
'use strict';
const assert = require('node:assert/strict');
const { answered, assertAccessible, base, dfs, settled, subnet, testAfter } = require('./harness.js');
const { books, hugeFolder, oddNames } = require('./files.js');

const kDataNode = `http://${subnet}.1:9864/`;
const kJobTracker = `http://${subnet}.252:50030/`;
const kTaskTracker = `http://${subnet}.1:50060/`;

const test = testAfter(books);
const focused = (page) => page.evaluate(() => document.activeElement.textContent || document.activeElement.getAttribute('aria-label') || document.activeElement.name);
async function tabTo(page, text) {
  for (let steps = 0; steps < 60; ++steps) {
    await page.keyboard.press('Tab');
    if ((await focused(page)) === text) return;
  }
  throw new Error(`60 times Tab do not lead to ${text}`);
}

test('all is done by keyboard: walk, make a folder, delete it, give up', async (session) => {
  const page = await session.open('/explorer/');
  await tabTo(page, 'books/');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: '/books' }).waitFor();
  await tabTo(page, 'New folder');
  await page.keyboard.press('Enter');
  await page.keyboard.type('typed');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'typed/' }).waitFor();
  await answered(page);
  await tabTo(page, 'GPL-3');
  await page.keyboard.press('ArrowDown');
  assert.equal(await focused(page), 'blocks');
  await page.keyboard.press('ArrowUp');
  assert.equal(await focused(page), 'GPL-3');
  await tabTo(page, 'typed/');
  await page.keyboard.press('Enter');
  await page.getByText('This folder is empty').waitFor();
  await tabTo(page, 'About this folder');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Delete' }).waitFor();
  await tabTo(page, 'Delete');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  assert.equal(await focused(page), 'Delete', 'the focus returns to where it was');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor();
  await tabTo(page, 'Delete');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'GPL-3' }).waitFor();
  assert.doesNotMatch(dfs('-ls', '/books'), /typed/);
});

test('on a screen of 360 pixels no page is wider than the screen', async (session) => {
  oddNames();
  const page = await session.open('/', { viewport: { width: 360, height: 700 } });
  for (const where of ['/', '/explorer/', '/explorer/books', '/explorer/books/GPL-3', '/explorer/odd', kDataNode, kJobTracker]) {
    await page.goto(new URL(where, base).href);
    await settled(page);
    const [wide, screen] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
    assert.ok(wide <= screen, `${where} is ${wide} pixels wide`);
  }
});

test('pages are dark where the reader wants them dark', async (session) => {
  const brightness = (page) => page.evaluate(() => {
    const sum = (colour) => colour.match(/\d+/g).slice(0, 3).reduce((all, one) => all + Number(one), 0);
    const style = getComputedStyle(document.body);
    return { paper: sum(style.backgroundColor), ink: sum(style.color) };
  });
  for (const where of ['/', '/explorer/', kDataNode]) {
    const dark = await brightness(await session.open(where, { colorScheme: 'dark' }));
    const light = await brightness(await session.open(where, { colorScheme: 'light' }));
    assert.ok(dark.paper < 150 && dark.ink > 600, where);
    assert.ok(light.paper > 700 && light.ink < 150, where);
  }
});

for (const colorScheme of ['light', 'dark']) {
  test(`axe finds no violation on any page (${colorScheme})`, async (session) => {
    oddNames();
    await hugeFolder();
    const page = await session.open('/', { colorScheme, allowed: /404/ });
    for (const where of ['/', '/explorer/', '/explorer/books', '/explorer/huge?after=part-4990', '/explorer/odd', '/explorer/books/old', '/explorer/books/GPL-3', '/explorer/books/bytes', '/explorer/none', kDataNode, kJobTracker, kTaskTracker]) {
      await page.goto(new URL(where, base).href);
      await settled(page);
      await assertAccessible(page, where);
    }
  });

  test(`axe finds no violation in any state of the explorer (${colorScheme})`, async (session) => {
    const page = await session.open('/explorer/books', { colorScheme, allowed: /40\d/ });
    await page.getByLabel('Select GPL-3').check();
    await page.getByRole('button', { name: 'Modified' }).click();
    await assertAccessible(page, 'selected and sorted');
    await page.getByText('About this folder').click();
    await page.getByRole('row', { name: /^Holds/ }).waitFor();
    await assertAccessible(page, 'with what is known of the folder');
    await page.getByRole('button', { name: 'Delete 1 entry' }).click();
    await page.getByRole('dialog').getByText('That is 1 file').waitFor();
    await assertAccessible(page, 'with a question');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'New folder' }).click();
    await page.getByLabel('Name', { exact: true }).fill('x'.repeat(300));
    await page.getByRole('button', { name: 'Make folder' }).click();
    await page.waitForFunction(() => document.querySelector('dialog [role=alert]').textContent !== '');
    await assertAccessible(page, 'with a refusal');
    await page.keyboard.press('Escape');
    await page.getByLabel('Files to upload').setInputFiles({ name: 'GPL-3', mimeType: 'text/plain', buffer: Buffer.from('x') });
    await page.getByRole('button', { name: 'Replace it' }).waitFor();
    await assertAccessible(page, 'with a notice');
  });
}
