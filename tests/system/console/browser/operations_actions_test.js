// The buttons that change flows and jobs, and the search for jobs.
'use strict';
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const http = require('node:http');
const { assertReadable, consoleUrl, program } = require('./console_harness.js');
const { subnet, test } = require('./harness.js');
const { addFlow, button, confirm, environmentOf, follow, kMarkup, reloadUntil, startStream, statusOf, tuskAs, visitAs } = require('./operations_harness.js');

const kFlowActions = ['run', 'pause', 'resume', 'rerun', 'rerun-failed', 'kill'];
const heading = (page, name) => page.getByRole('heading', { level: 1, name });

test('the owner of a flow runs, reruns, pauses and kills it, and another user cannot', async (session) => {
  addFlow('ann', 'report', 'zone = "Asia/Seoul"\nstep.first = { run = "true" }\nstep.second = { run = "false", after = "first" }\n');
  const page = await visitAs(session, 'ann', '/flows');
  await page.getByLabel('Name').fill('epor');
  await follow(button(page, 'Search'));
  await follow(page.getByRole('link', { name: 'report', exact: true }));
  await confirm(page, 'Run now', 'Run');
  const run = page.url();
  await reloadUntil(page, heading(page, /failed/));
  await confirm(page, 'Rerun failed steps', 'Rerun');
  await reloadUntil(page, heading(page, /failed/));
  await page.getByRole('row', { name: /^first succeeded \(kept\)/ }).waitFor();
  await assertReadable(page, 'run');
  await confirm(page, 'Rerun', 'Rerun');
  await reloadUntil(page, heading(page, /failed/));
  await page.getByRole('row', { name: /^first succeeded 1/ }).waitFor();

  await page.goto(`${consoleUrl}/flows/report`);
  await follow(button(page, 'Pause'));
  await heading(page, /paused/).waitFor();
  await page.goto(run);
  await confirm(page, 'Rerun', 'Rerun');
  const query = `flow=report&time_s=${await button(page, 'Kill').getAttribute('data-time')}`;
  const bob = await visitAs(session, 'bob', '/flows/report');
  await bob.getByText('there is no flow report that you may see').waitFor();
  for (const action of kFlowActions) assert.equal(await statusOf(bob, 'POST', `/api/flows/${action}?${query}`), 403, action);
  assert.equal(await statusOf(page, 'POST', '/api/flows/kill?flow=report'), 400);
  await button(page, 'Kill').click();
  await button(page, 'Cancel').click();
  await confirm(page, 'Kill', 'Kill');
  await heading(page, /killed/).waitFor();
  assert.equal(await statusOf(page, 'POST', `/api/flows/kill?${query}`), 409);
  await page.goto(`${consoleUrl}/flows/report`);
  await follow(button(page, 'Resume'));
  await button(page, 'Pause').waitFor();
});

test('a button is hidden until its script runs, follows the updates of its page, and shows a failure', async (session) => {
  addFlow('ann', 'changing', 'step.only = { run = "true" }\n');
  const page = await visitAs(session, 'ann', '/flows/changing');
  tuskAs('ann', 'flow', 'pause', 'changing');
  await follow(button(page, 'Resume'));
  const early = await page.context().newPage();
  await early.route('**/console_actions.js', (route) => route.abort());
  await early.goto(page.url());
  await early.getByText('Run now').waitFor({ state: 'attached' });
  assert.equal(await early.getByText('Run now').isVisible(), false);
  tuskAs('ann', 'flow', 'remove', 'changing');
  await button(page, 'Pause').click();
  await page.getByRole('dialog').getByRole('alert').getByText(/changing/).waitFor();
});

test('users search all jobs, and kill only their own jobs and streams', async (session) => {
  // The stream has the only slot, so the job waits.
  const stream = startStream('bob', 'alerts');
  tuskAs('ann', 'dfs', '-put', __filename, '/user/ann/words');
  const bob = await visitAs(session, 'bob', '/jobs');
  await reloadUntil(bob, bob.getByRole('row', { name: /alerts.* 1 attempts/ }));
  const client = spawn(program('wordcount'), ['/user/ann/words', '/user/ann/counts', '--name', kMarkup], { stdio: 'ignore', env: environmentOf('ann') });
  session.beforeClose.push(() => client.kill('SIGKILL'));
  const page = await visitAs(session, 'ann', '/jobs');
  const listed = page.getByRole('rowheader', { name: kMarkup }).locator('small');
  await reloadUntil(page, listed);
  const job = await listed.textContent();
  assert.equal(await button(page, `Kill ${stream}`).count(), 0);
  assert.equal(await statusOf(page, 'POST', `/api/jobs/kill?job=${stream}`), 403);
  assert.equal(await statusOf(bob, 'POST', `/api/jobs/kill?job=${job}`), 403);
  await assertReadable(page, 'job-search');
  const search = async (text, user, state) => {
    await page.getByLabel('Name or id').fill(text);
    await page.getByLabel('User').fill(user);
    await page.getByLabel('State').selectOption(state);
    await follow(button(page, 'Search'));
    assert.equal(await page.getByLabel('Name or id').inputValue(), text);
    return page.locator('.jobs th small').allTextContents();
  };
  assert.deepEqual(await search('', 'bob', 'running'), [stream]);
  assert.deepEqual(await search(job, '', 'killed'), []);
  assert.deepEqual(await search(kMarkup.toUpperCase(), '', ''), [job]);
  await button(page, `Kill ${job}`).click();
  assert.equal(await page.getByRole('dialog').getByRole('heading').textContent(), `Kill ${kMarkup}?`);
  await follow(button(page, 'Kill'));
  assert.deepEqual(await search(job, '', 'killed'), [job]);
  await bob.goto(`${consoleUrl}/jobs/${stream}`);
  await confirm(bob, `Kill ${stream}`, 'Kill');
  assert.deepEqual(await search('alerts', 'bob', 'killed'), [stream]);
});

test('a page of another site can neither press a button nor read rows and znodes', async (session) => {
  addFlow('ann', 'target', 'step.only = { run = "true" }\n');
  const job = startStream('ann', 'target');
  const page = await visitAs(session, 'ann', '/flows/target');
  const changes = [...kFlowActions.map((action) => `/api/flows/${action}?flow=target&time_s=0`), `/api/jobs/kill?job=${job}`];
  const reads = ['/api/znodes?path=/', '/api/sorted-tables/rows?table=any'];
  const markup = [...changes.map((address) => `<form method=post action="${consoleUrl}${address}"><button>${address}</button></form>`),
    ...reads.map((address) => `<a href="${consoleUrl}${address}">${address}</a>`)].join('').replaceAll('&', '&amp;');
  const server = http.createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(markup));
  await new Promise((resolve) => server.listen(0, `${subnet}.200`, resolve));
  try {
    const other = await page.context().newPage();
    for (const address of [...changes, ...reads]) {
      await other.goto(`http://${subnet}.200:${server.address().port}/`);
      await Promise.all([other.waitForEvent('load'), other.getByText(address, { exact: true }).click()]);
      await other.getByText('a page of another site may not send this request').waitFor();
    }
  } finally {
    server.close();
  }
  for (const address of changes) assert.ok(await statusOf(page, 'GET', address) >= 400, address);
  await page.reload();
  await page.getByText('There are none.').waitFor();
  await button(page, 'Pause').waitFor();
  await page.goto(`${consoleUrl}/jobs/${job}`);
  await confirm(page, `Kill ${job}`, 'Kill');
});
