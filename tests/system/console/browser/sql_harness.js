// What the tests of the console's SQL views share: users of the secured cluster, and the steps that a user takes in the editor.
'use strict';
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const { consoleUrl } = require('./console_harness.js');
const { answered, dfs, settled, tusk } = require('./harness.js');

// The first call for a user makes the token and the home directory.
function tokenFile(user) {
  const file = path.join(process.env.WORK, `${user}.token`);
  if (!fs.existsSync(file)) {
    tusk('security', 'token', user, '--file', file);
    dfs('-mkdir', '-p', `/user/${user}`);
    dfs('-chown', user, `/user/${user}`);
  }
  return file;
}

// Runs a script without the console, and returns its rows as lines.
const sqlAs = (user, script) => execFileSync(process.env.TUSK, ['sql', '-qAt', '-v', 'ON_ERROR_STOP=1'], {
  input: script, encoding: 'utf8', stdio: 'pipe', env: { ...process.env, TUSK_SECURITY_TOKEN_FILE: tokenFile(user) },
}).trimEnd();

// A new browser, which finds the tabs that the user has stored. It is not closed while it stores one, which could reach the next test.
async function reopenAs(session, user, where, options = {}) {
  const page = await session.open(consoleUrl + where, {
    ignoreHTTPSErrors: true, httpCredentials: { username: user, password: fs.readFileSync(tokenFile(user), 'utf8').trim() }, ...options,
  });
  session.beforeClose.push(() => page.getByText('Storing\u2026').waitFor({ state: 'detached' }));
  return page;
}

function openAs(session, user, where, options) {
  dfs('-rm', '-r', '-f', '-skipTrash', `/user/${user}/.console/tabs`);
  return reopenAs(session, user, where, options);
}

const stored = (page) => page.getByText('Stored', { exact: true }).waitFor();

async function nameAndConfirm(page, name, verb) {
  await page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill(name);
  await page.getByRole('dialog').getByRole('button', { name: verb }).click();
  await answered(page);
}

const editorText = (page) => page.evaluate(() => document.querySelector('.CodeMirror').CodeMirror.getValue());

async function write(page, script) {
  await page.getByRole('textbox', { name: 'SQL' }).focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Delete');
  await page.keyboard.insertText(script);
  await page.waitForFunction((text) => document.querySelector('.CodeMirror').CodeMirror.getValue() === text, script);
}

// Waits for the run that has been started, and returns its state.
async function ended(page) {
  const state = await page.locator('.sql-editor .status .sql-state').filter({ hasText: /done|failed|canceled/ }).textContent();
  await settled(page);
  return state;
}

// Runs all of a new script, or without one the selection or the statement at the cursor.
async function run(page, script) {
  if (script !== undefined) await write(page, script);
  await page.keyboard.press(script === undefined ? 'Control+Enter' : 'Control+Shift+Enter');
  return ended(page);
}

async function showTab(page, name) {
  await page.getByRole('tab', { name }).click();
  await settled(page);
}

// The rows that a grid has in view, with null for a cell that is shown as NULL.
async function gridRows(page, name = 'Result') {
  const grid = page.getByRole('grid', { name });
  await grid.getByRole('gridcell').first().waitFor();
  return grid.evaluate((element) => [...element.querySelectorAll('.tabulator-row')].map((row) => (
    [...row.querySelectorAll('[role=gridcell]')].map((cell) => (cell.querySelector('.null') ? null : cell.textContent)))));
}

// What Chart.js has been given to draw.
const chartOf = (page) => page.locator('canvas').evaluate((canvas) => {
  const { config, data } = globalThis.Chart.getChart(canvas);
  return { type: config.type, labels: data.labels, series: Object.fromEntries(data.datasets.map(({ label, data: values }) => [label, values])) };
});

async function dropFile(page, name, content) {
  const dataTransfer = await page.evaluateHandle(([fileName, values]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([new Uint8Array(values)], fileName));
    return transfer;
  }, [name, [...Buffer.from(content)]]);
  for (const type of ['dragover', 'drop']) await page.dispatchEvent('main', type, { dataTransfer });
  await page.getByRole('dialog').waitFor();
  await settled(page);
}

async function downloadedCsv(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download CSV' }).click()]);
  return fs.readFileSync(await download.path(), 'utf8');
}

const treeItem = (page, name) => page.getByRole('treeitem', { name, exact: true });
const alertText = (page) => page.getByRole('alert').first().textContent();

module.exports = {
  alertText, chartOf, downloadedCsv, dropFile, editorText, ended, gridRows, nameAndConfirm, openAs, reopenAs, run, showTab, sqlAs, stored,
  tokenFile, treeItem, write,
};
