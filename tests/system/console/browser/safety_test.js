// What others may try: names and files that would like to be pages, and pages of other hosts.
'use strict';
const assert = require('node:assert/strict');
const http = require('node:http');
const { base, dfs, me, names, settled, subnet, test } = require('./harness.js');
const { kOddNames, ownFolder } = require('./files.js');

test('names that look like markup or addresses are text, and their pages open', async (session) => {
  ownFolder(session, '/safety');
  const page = await session.open('/explorer/safety');
  await page.getByLabel('Files to upload').setInputFiles(kOddNames.map((name, at) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(`content ${at}`) })));
  for (const name of kOddNames) await page.getByText(`${name} is stored`, { exact: false }).first().waitFor();
  await settled(page);  // a listing is drawn anew after each of them
  assert.deepEqual((await names(page)).sort(), [...kOddNames].sort());
  for (const [at, name] of kOddNames.entries()) {
    await page.locator('.listing tbody th a').filter({ hasText: name }).first().click();
    await page.getByText(`content ${at}`).waitFor();
    assert.equal(await page.locator('h1 b').textContent(), name);
    await page.goBack();
    await page.getByRole('searchbox').waitFor();
  }
  assert.equal(await page.locator('main img, main script').count(), 0);
});

test('what a file contains is never run, neither as a page nor as a script', async (session) => {
  ownFolder(session, '/safety');
  const page = await session.open('/explorer/safety', { allowed: /MIME|Refused|violates|ERR_/ });
  const evil = '<script>document.title = "owned"</script>';
  await page.getByLabel('Files to upload').setInputFiles([{ name: 'page.html', mimeType: 'text/html', buffer: Buffer.from(evil) }, { name: 'x.js', mimeType: 'text/javascript', buffer: Buffer.from('document.title = "owned"') }]);
  const link = (name) => page.getByRole('link', { name, exact: true });  // not the file that is still being copied
  for (const name of ['page.html', 'x.js']) await link(name).waitFor();
  await settled(page);
  await link('page.html').click();
  await page.getByText(evil).waitFor();
  assert.notEqual(await page.title(), 'owned');
  const answer = await page.request.get(`${base}/webhdfs/v1/safety/page.html?op=OPEN`);
  assert.equal(answer.headers()['x-content-type-options'], 'nosniff');
  assert.equal(answer.headers()['content-type'], 'application/octet-stream');
  assert.match(answer.headers()['content-security-policy'], /sandbox/);
  const ran = await page.evaluate(() => new Promise((resolve) => {
    const script = document.createElement('script');
    script.src = '/webhdfs/v1/safety/x.js?op=OPEN&data=true';
    script.onload = () => resolve('ran');
    script.onerror = () => resolve('refused');
    document.head.append(script);
  }));
  assert.equal(ran, 'refused');
});

// A server of somebody else, at another address.
async function elsewhere(session, html, options) {
  const server = http.createServer((request, response) => response.setHeader('Content-Type', 'text/html').end(html));
  await new Promise((resolve) => server.listen(0, `${subnet}.200`, resolve));
  const page = await session.open(`http://${subnet}.200:${server.address().port}/`, options);
  return { page, end: () => server.close() };
}

test('a page of another host cannot change files', async (session) => {
  ownFolder(session, '/safety', { text: 'to be kept whole', kept: '' });
  const { page, end } = await elsewhere(session, '<title>elsewhere</title><link rel="icon" href="data:,">', { allowed: /403|405|CORS|ERR_FAILED/ });
  const target = `${base}/webhdfs/v1/safety/text?op=TRUNCATE&newlength=0&user.name=${me}`;
  const before = dfs('-checksum', '/safety/text');
  const [answer] = await Promise.all([page.waitForResponse((one) => one.url() === target), page.evaluate((url) => fetch(url, { method: 'POST', mode: 'no-cors' }), target)]);
  assert.equal(answer.status(), 403);
  const erased = await page.evaluate((url) => fetch(url, { method: 'DELETE' }).then(() => 'sent', () => 'refused'), `${base}/webhdfs/v1/safety/kept?op=DELETE&user.name=${me}`);
  assert.equal(erased, 'refused');
  assert.equal(dfs('-checksum', '/safety/text'), before);
  dfs('-test', '-e', '/safety/kept');
  end();
});

test('the refusal has a body that says why, and programs that are no browsers are not asked', async (session) => {
  ownFolder(session, '/safety');
  const send = (headers) => new Promise((resolve, reject) => {
    const request = http.request(`${base}/webhdfs/v1/safety/made?op=MKDIRS&user.name=${me}`, { method: 'PUT', headers }, (response) => {
      let body = '';
      response.on('data', (piece) => { body += piece; }).on('end', () => resolve({ status: response.statusCode, body }));
    });
    request.on('error', reject).end();
  });
  const refused = await send({ Origin: 'http://evil.example' });
  assert.equal(refused.status, 403);
  assert.equal(JSON.parse(refused.body).RemoteException.exception, 'AccessControlException');
  assert.match(JSON.parse(refused.body).RemoteException.message, /page of another site/);
  assert.equal((await send({ Referer: 'http://evil.example/page' })).status, 403);
  assert.equal((await send({ 'Sec-Fetch-Site': 'cross-site' })).status, 403);
  assert.deepEqual(await send({}), { status: 200, body: '{"boolean":true}' });
  assert.equal((await send({ Origin: base })).status, 200);
});

test('no page of another host can show ours in a frame', async (session) => {
  const { page, end } = await elsewhere(session, `<title>elsewhere</title><link rel="icon" href="data:,"><iframe src="${base}/explorer/"></iframe>`, { allowed: /frame|ERR_BLOCKED/i });
  await page.waitForLoadState('load');
  assert.equal(await page.frameLocator('iframe').getByRole('heading', { level: 1 }).count(), 0);
  end();
});
