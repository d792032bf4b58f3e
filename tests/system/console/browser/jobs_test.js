// The JobTracker's pages: a list of jobs and one job, with and without scripts.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync, spawn } = require('node:child_process');
const path = require('node:path');
const { assertAccessible, dfs, once, subnet, test, tusk } = require('./harness.js');

const jobs = `http://${subnet}.252:50030`;
const wordcount = path.join(path.dirname(process.env.TUSK), 'wordcount');

function countWords(name, folder) {
  dfs('-mkdir', folder);
  dfs('-put', '/usr/share/common-licenses/GPL-3', `${folder}/input`);
  execFileSync(wordcount, [`${folder}/input`, `${folder}/output`, '--reduces', '2', '--name', name], { stdio: 'pipe' });
  return /job_\d+_\d+/.exec(tusk('job', 'list', '--all').split('\n').find((line) => line.includes(name)))[0];
}

const finishedJob = once(() => countWords('<b>finished</b>', '/job-finished'));

test('the JobTracker lists jobs and TaskTrackers, and follows them', async (session) => {
  const page = await session.open(`${jobs}/`);
  assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), 'JobTracker');
  await page.getByText('3 TaskTrackers are alive.').waitFor();
  const id = countWords('count <b>words</b>', '/job-followed');
  const row = page.getByRole('row', { name: /count <b>words<\/b>.*SUCCEEDED.*1 of 1.*2 of 2/ });
  await row.waitFor();
  await assertAccessible(page, 'the list of jobs');
  await row.getByRole('link').click();
  await page.waitForURL(`${jobs}/jobs/${id}`);
});

test('the page of a job shows its stages, its timeline, its counters and what its attempts printed', async (session) => {
  const id = finishedJob();
  const page = await session.open(`${jobs}/jobs/${id}`);
  await page.getByText('Succeeded after').waitFor();
  assert.deepEqual(await page.locator('.stages h3').allTextContents(), ['maps', 'shuffle', 'reduces', 'output']);
  assert.ok(await page.locator('.timeline rect.map').count() === 1 && await page.locator('.timeline rect.reduce').count() === 2);
  const widths = await page.locator('.timeline svg.lanes').evaluateAll((pictures) => pictures.map((one) => one.getBoundingClientRect().width));
  assert.ok(widths.every((width) => width > 400), `${widths}`);
  await page.getByRole('row', { name: /^MAP_INPUT_RECORDS 674$/ }).waitFor();
  const log = page.getByRole('link', { name: /^stderr of attempt_.*_m_000000_0$/ });
  assert.match(await log.getAttribute('href'), /^http:.*\/logs\/attempt_.*\/stderr$/);
  await assertAccessible(page, 'a job');
  const record = await (await page.request.get(`${jobs}/jobs/${id}.json`)).json();
  assert.equal(record.tasks.length, 3);
});

test('the pages say why a job waits, and which TaskTrackers are drained', async (session) => {
  const nodes = ['node1', 'node2', 'node3'];
  dfs('-put', '/usr/share/common-licenses/GPL-3', '/job-waiting');
  tusk('job', 'drain', ...nodes);
  const client = spawn(wordcount, ['/job-waiting', '/job-waiting.out', '--name', 'patient'], { stdio: 'ignore' });
  const ended = new Promise((resolve) => { client.on('exit', resolve); });
  try {
    const page = await session.open(`${jobs}/`);
    const row = page.getByRole('row', { name: /patient.*waits.*no TaskTracker takes tasks; 3 TaskTrackers are drained/ });
    await row.waitFor();
    await page.getByRole('row', { name: /^node2 drained/ }).waitFor();
    await assertAccessible(page, 'a job that waits');
    await row.getByRole('link').click();
    await page.getByRole('list', { name: 'What is wrong' }).getByText('no TaskTracker takes tasks').waitFor();
  } finally {
    tusk('job', 'undrain', ...nodes);
  }
  assert.equal(await ended, 0);
});

test('job pages are readable in the dark and on a telephone', async (session) => {
  const id = finishedJob();
  for (const address of [`${jobs}/`, `${jobs}/jobs/${id}`]) {
    const page = await session.open(address, { colorScheme: 'dark', viewport: { width: 380, height: 800 } });
    await assertAccessible(page, address);
    const [inside, outside] = await page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.clientWidth]);
    assert.ok(inside <= outside, `${address} is ${inside} wide, the telephone ${outside}`);
  }
});

test('job pages need no script', async (session) => {
  const id = finishedJob();
  const page = await session.open(`${jobs}/jobs/${id}`, { javaScriptEnabled: false });
  await page.getByText('Succeeded after').waitFor();
  assert.equal(await page.locator('.stages li').count(), 4);
  assert.equal((await page.request.get(`${jobs}/jobs/job_1_0001`)).status(), 404);
});
