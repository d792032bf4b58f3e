// What the browser's tests share: the list of tests, the browser, the cluster's own tool, and waiting for what must become true.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { chromium } = require('playwright-core');

const kPatienceMs = 60_000;  // against hangs; how fast a page is decides no test
const subnet = process.env.SUBNET;
const base = `http://${subnet}.251:9870`;
const axe = fs.readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');
const me = os.userInfo().username;  // started the NameNode, and so may do everything
const tests = [];
const test = (sentence, run) => tests.push({ sentence, run });

// Returns a `test` whose tests begin with this step, which gets their session. No test may rely on another one.
const testAfter = (setUp) => (sentence, run) => test(sentence, async (session) => {
  await setUp(session);
  await run(session);
});

// Makes a step that only its first caller runs. Later callers get the same result.
function once(step) {
  let done;
  return () => (done ??= { result: step() }).result;
}

const tusk = (...words) => execFileSync(process.env.TUSK, words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
const dfs = (...words) => tusk('dfs', ...words);

function findChromium() {
  for (const folder of process.env.PATH.split(':')) {
    const file = path.join(folder, 'chromium');
    if (fs.existsSync(file)) return file;
  }
  throw new Error('there is no chromium on PATH; cluster/setup --browser installs it');
}

// A test that acts on a view before it is drawn fails now and then; with late answers it fails each time.
async function delayAnswers(page, latency) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', { offline: false, latency, downloadThroughput: -1, uploadThroughput: -1 });
}

// A page of a new browser profile. What no test allows is noted: errors on the console, and requests to other hosts.
class Session {
  constructor(browser) {
    this.browser = browser;
    this.contexts = [];
    this.faults = [];
    this.beforeClose = [];
    this.cleanUps = [];  // run when the test has ended and its pages are closed, the last one first
  }

  // `allowed`: console errors that the test provokes, as a refusal that the browser reports too.
  async open(where = '/explorer/', { allowed = null, user = me, ...options } = {}) {
    const context = await this.browser.newContext({ viewport: { width: 1200, height: 900 }, ...options });
    context.setDefaultTimeout(kPatienceMs);
    this.contexts.push(context);
    await context.addInitScript((name) => { try { localStorage['tusk.user'] ??= name; } catch { /* a page without an origin */ } }, user);
    context.on('request', (request) => {
      const { protocol, hostname } = new URL(request.url());
      if (protocol.startsWith('http') && !hostname.startsWith(`${subnet}.`)) this.faults.push(`a request to another host: ${request.url()}`);
    });
    const page = await context.newPage();
    if (process.env.LATENCY) await delayAnswers(page, Number(process.env.LATENCY));
    page.on('pageerror', (error) => this.faults.push(`an error in a script: ${error.message}`));
    page.on('console', (message) => {
      const text = `${message.text()} ${message.location().url}`;
      if (message.type() === 'error' && !allowed?.test(text)) this.faults.push(`an error on the console: ${text}`);
    });
    await page.goto(where.startsWith('http') ? where : base + where);
    await settled(page);
    return page;
  }

  async close() {
    await Promise.allSettled(this.beforeClose.splice(0).map((step) => step()));
    for (const context of this.contexts) await context.close();
    this.contexts = [];
  }
}

// The page has drawn what it asked for.
const settled = (page) => page.waitForFunction(() => !document.querySelector('[aria-busy]'));

// A question closes while the view is still being drawn anew, and what is clicked in the old view is lost.
async function answered(page) {
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await settled(page);
}

async function eventually(what, condition) {
  const deadline = Date.now() + kPatienceMs;
  let found;
  do {
    found = await condition();
    if (found) return found;
    await new Promise((resolve) => setTimeout(resolve, 50));
  } while (Date.now() < deadline);
  throw new Error(`waited in vain until ${what}`);
}

async function assertAccessible(page, state) {
  await page.evaluate(axe);
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  const found = violations.map(({ id, help, nodes }) => `${id} (${help}): ${nodes.slice(0, 3).map((node) => node.html.slice(0, 200)).join(' | ')}`);
  assert.deepEqual(found, [], state);
}

const names = (page) => page.locator('.listing tbody th a').allTextContents();

const launchBrowser = () => chromium.launch({
  executablePath: findChromium(),
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
});

async function runAll() {
  const browser = await launchBrowser();
  const filter = new RegExp(process.env.FILTER);
  if (process.env.REVERSE) tests.reverse();
  let passed = 0, failed = 0;
  for (const { sentence, run } of tests.filter((one) => filter.test(one.sentence))) {
    const session = new Session(browser);
    const begin = Date.now();
    try {
      await run(session);
      assert.deepEqual(session.faults, []);
      ++passed;
      console.log(`ok      ${sentence} (${((Date.now() - begin) / 1000).toFixed(1)} s)`);
    } catch (error) {
      ++failed;
      console.log(`FAILED  ${sentence}\n        ${error.message.replaceAll('\n', '\n        ')}`);
      if (session.faults.length > 0) console.log(`        ${session.faults.join('\n        ')}`);
    }
    await session.close();
    try {
      for (const cleanUp of session.cleanUps.reverse()) cleanUp();
    } catch (error) {
      ++failed;
      console.log(`FAILED  cleaning up after: ${sentence}\n        ${error.message}`);
    }
  }
  await browser.close();
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
}

module.exports = { answered, assertAccessible, base, dfs, eventually, launchBrowser, me, names, once, runAll, settled, subnet, test, testAfter, tusk };
