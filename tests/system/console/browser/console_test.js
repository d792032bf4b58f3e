// The console of a cluster that is not secured: its navigation, health, nodes, files and jobs, and what it refuses.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const crypto = require('node:crypto');
const fs = require('node:fs');
const http = require('node:http');
const { base, dfs, eventually, me, settled, subnet, test, tusk } = require('./harness.js');
const { assertReadable, consoleUrl, kSections, navigation, program, sumOfSamples } = require('./console_harness.js');

// Serves one page at an address of the test's subnet, and counts the requests.
async function withOtherSite(use) {
  const site = { requests: 0 };
  const server = http.createServer((_, response) => {
    ++site.requests;
    response.setHeader('Content-Type', 'text/html').end(`<link rel=icon href=data:,><a href="${consoleUrl}/nodes">the cluster</a>`);
  });
  await new Promise((resolve) => server.listen(0, `${subnet}.200`, resolve));
  site.address = `${subnet}.200:${server.address().port}`;
  try {
    await use(site);
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

test('the health view shows what erasure coding saves once there are stripes', async (session) => {
  const page = await session.open(`${consoleUrl}/`, { allowed: /status of 404/ });
  await page.getByText('stored, with replicas').waitFor();
  assert.equal(await page.getByText('erasure coded').count(), 0);
  // Three nodes are too few for a stripe, so the figures are added to the NameNode's answer.
  await page.route(/namenode.*status\.json/, async (route) => {
    const json = await (await route.fetch()).json();
    Object.assign(json.erasure_coding, { stripes: 7, data_bytes: 2 ** 31, saved_bytes: 3 * 2 ** 30 });
    await route.fulfill({ json });
  });
  assert.match(await page.locator('.figures div', { hasText: 'saved by that' }).locator('dd').textContent(), /^3(\.0+)?\sG/);
  await page.unrouteAll({ behavior: 'wait' });
});

test("the console is reached from a daemon's page, and each of its views by the keyboard", async (session) => {
  // A build may lack some services.
  const page = await session.open(`${base}/`, { allowed: /status of 404/ });
  await page.getByRole('link', { name: 'Console' }).click();
  await page.getByRole('heading', { name: 'Health' }).waitFor();
  for (const [at, section] of kSections.entries()) {
    await page.goto(`${consoleUrl}/coordination`);
    for (let tab = 0; tab <= at; ++tab) await page.keyboard.press('Tab');
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
    await settled(page);
    assert.equal(new URL(page.url()).origin, consoleUrl);
    assert.equal(await navigation(page).locator('[aria-current]').textContent(), section);
  }
});

test('the console stores and downloads files as the user in its header', async (session) => {
  dfs('-mkdir', '-p', '/console/closed', '/console/ann');
  dfs('-chown', 'ann', '/console/ann');
  const page = await session.open(`${consoleUrl}/explorer/console/ann`, { allowed: /403|ERR_CONNECTION/ });
  await page.getByRole('button', { name: `You are ${me}` }).press('Enter');
  await page.getByLabel('User name').fill('ann');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'You are ann' }).waitFor();
  await settled(page);
  const files = [['a b?#%+&ü.bin', crypto.randomBytes(5 << 20)], ['empty', Buffer.alloc(0)], ['page.html', Buffer.from('<!doctype html><h1>mine')]];
  await page.getByLabel('Files to upload').setInputFiles(files.map(([name, buffer]) => ({ name, mimeType: 'text/html', buffer })));
  for (const [name] of files) await page.getByRole('link', { name, exact: true }).waitFor();
  assert.equal(dfs('-stat', '%u', '/console/ann/empty').trim(), 'ann');
  await assertReadable(page, 'files');
  for (const [name, buffer] of files) {
    await page.goto(`${consoleUrl}/explorer/console/ann/${encodeURIComponent(name)}`);
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download' }).click()]);
    assert.ok(fs.readFileSync(await download.path()).equals(buffer), name);
  }
  const opened = await page.request.get(`${consoleUrl}/webhdfs/v1/console/ann/page.html?op=OPEN`);
  assert.equal(opened.headers()['content-type'], 'application/octet-stream');
  const refused = await page.request.put(`${consoleUrl}/webhdfs/v1/console/closed/x?op=CREATE&data=true&user.name=${me}`, { data: 'x' });
  assert.equal(refused.status(), 403);
  assert.match(await refused.text(), /ann/);
  await eventually('the writes are in their chart', () => sumOfSamples(page, 'dfs_written'));
});

test('an upload through the console that breaks off leaves no file', async () => {
  dfs('-mkdir', '-p', '/console-broken');
  const request = http.request(`${consoleUrl}/webhdfs/v1/console-broken/half?op=CREATE&data=true`, { method: 'PUT', headers: { 'Content-Length': 8 << 20 } });
  request.on('error', () => {}).write(Buffer.alloc(4 << 20));
  await eventually('the upload has begun', () => dfs('-ls', '/console-broken') !== '');
  request.destroy();
  await eventually('nothing is left of it', () => dfs('-ls', '/console-broken') === '');
});

test("the console shows a job and its tasks' logs, and names stay text", async (session) => {
  dfs('-put', '/usr/share/common-licenses/GPL-3', '/console-input');
  const name = '</header><a href="http://x/">';
  execFileSync(program('wordcount'), ['/console-input', '/console-output', '--name', name], { stdio: 'pipe' });
  const page = await session.open(`${consoleUrl}/jobs`);
  await assertReadable(page, 'jobs');
  await page.getByRole('link', { name, exact: true }).click();
  await page.getByText('Succeeded after').waitFor();
  await assertReadable(page, 'job');
  const log = await page.getByRole('link', { name: /^stderr of attempt_.*_m_000000_0$/ }).getAttribute('href');
  assert.match(log, /^\/daemons\/[\d.]+:50060\/logs\/attempt_/);
  const [through, direct] = await Promise.all([consoleUrl + log, log.replace('/daemons/', 'http://')].map((url) => page.request.get(url)));
  assert.deepEqual([through.status(), await through.text()], [direct.status(), await direct.text()]);
  assert.match(through.headers()['content-type'], /^text\/plain/);
  await eventually('the job is in its chart', () => sumOfSamples(page, 'jobs_ended'));
});

test('the console names a daemon that is down, and the command that starts it', async (session) => {
  const health = await session.open(consoleUrl);
  await health.locator('[data-chart=dfs_written] canvas').waitFor();
  await assertReadable(health, 'health');
  const nodes = await session.open(`${consoleUrl}/nodes`);
  await assertReadable(nodes, 'nodes');
  tusk('cluster', 'kill', 'jobtracker');
  try {
    const jobs = await session.open(`${consoleUrl}/jobs`, { allowed: /503/ });
    await jobs.locator('code', { hasText: 'tusk cluster restart jobtracker' }).waitFor();
    await health.getByRole('listitem').filter({ hasText: 'Critical: jobtracker does not answer' }).getByText('tusk cluster restart jobtracker').waitFor();
    await nodes.getByRole('row', { name: /^jobtracker down .*tusk cluster restart jobtracker/ }).waitFor();
    await assertReadable(health, 'health-down');
  } finally {
    tusk('cluster', 'restart', 'down');
  }
  await nodes.getByRole('row', { name: /^jobtracker ready/ }).waitFor();
  session.faults = session.faults.filter((fault) => !/503 .*jobtracker/.test(fault));
  await nodes.getByRole('link', { name: 'namenode', exact: true }).click();
  await nodes.getByRole('link', { name: 'node2' }).click();
  await nodes.getByRole('heading', { name: /DataNode/ }).waitFor();
  assert.equal(nodes.url(), `${consoleUrl}/daemons/${subnet}.2:9864/`);
});

test('another site can link to the console, but cannot use it', (session) => withOtherSite(async (site) => {
  const page = await session.open(`http://${site.address}/`, { allowed: /403|ERR_|favicon/ });
  dfs('-put', '-f', '/dev/null', '/console-foreign');
  const append = `${consoleUrl}/webhdfs/v1/console-foreign?op=APPEND&data=true`;
  await page.evaluate((url) => fetch(url, { method: 'POST', body: 'more', mode: 'no-cors' }).catch(() => {}), append);
  for (const [method, action] of [['POST', append], ['GET', `${consoleUrl}/api/health`]]) {
    await page.evaluate((fields) => document.body.appendChild(Object.assign(document.createElement('form'), fields)).submit(), { method, action });
    await page.getByText('a page of another site may not send this request').waitFor();
    await page.goto(`http://${site.address}/`);
  }
  assert.equal(dfs('-cat', '/console-foreign'), '');
  const renamed = await page.request.get(`${consoleUrl}/api/health`, { headers: { Host: 'other.example:8888', 'Accept-Language': 'en' } });
  assert.match(await renamed.text(), /console\.host_names/);
  await page.getByRole('link', { name: 'the cluster' }).click();
  await page.getByRole('heading', { name: /^Services/ }).waitFor();
}));

test('the console forwards only to the pages of its own daemons', () => withOtherSite(async (site) => {
  for (const target of [`/daemons/${site.address}/`, `/daemons/${site.address}/status.json`, `/daemons/${subnet}.251:8020/metrics`,
    '/daemons/namenode/network/reach.json', '/daemons', '/nowhere']) {
    assert.equal((await fetch(consoleUrl + target)).status, 404, target);
  }
  assert.equal(site.requests, 0);
}));
