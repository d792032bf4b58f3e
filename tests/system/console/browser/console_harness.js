// What the tests of the console share.
'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { assertAccessible, settled, tusk } = require('./harness.js');

const consoleUrl = JSON.parse(tusk('cluster', 'status', '--json')).find((one) => one.name === 'console').url;
const kSections = ['Health', 'Nodes', 'Files', 'Jobs', 'Streams', 'Tables', 'SQL', 'Lineage', 'Workflows', 'Sorted tables', 'Coordination'];

const program = (name) => path.join(path.dirname(process.env.TUSK), name);
const isBuilt = (...names) => names.every((name) => fs.existsSync(program(name)));
const navigation = (page) => page.getByRole('navigation', { name: 'Console' });

// Returns the sum of the samples of a chart, as the user of the page may see them.
async function sumOfSamples(page, chart) {
  const { series } = await page.evaluate(async (name) => (await fetch(`/api/rates?chart=${name}`)).json(), chart);
  return series.flatMap((one) => one.values).reduce((sum, value) => sum + value, 0);
}

// Checks the open view in light on a wide screen, and in dark on a telephone.
async function assertReadable(page, name) {
  for (const [colorScheme, width] of [['light', 1200], ['dark', 380]]) {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await settled(page);
    await page.waitForFunction(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth);
    assert.deepEqual(await navigation(page).getByRole('link').allTextContents(), kSections);
    await assertAccessible(page, `${name} in ${colorScheme}`);
    if (process.env.PICTURES) await page.screenshot({ path: path.join(process.env.PICTURES, `console-${name}-${colorScheme}.png`), fullPage: true });
  }
  await page.setViewportSize({ width: 1200, height: 900 });
  await page.emulateMedia({ colorScheme: 'light' });
}

module.exports = { assertReadable, consoleUrl, isBuilt, kSections, navigation, program, sumOfSamples };
