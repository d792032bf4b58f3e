// What the tests of the console's actions and browsers share: users' commands, flows, jobs, znodes and buttons.
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const net = require('node:net');
const path = require('node:path');
const { program } = require('./console_harness.js');
const { eventually, settled, subnet } = require('./harness.js');
const { reopenAs, tokenFile } = require('./sql_harness.js');

const kMarkup = '"><img src=x>&amp;';

const environmentOf = (user) => ({ ...process.env, TUSK_SECURITY_TOKEN_FILE: tokenFile(user) });
const tuskAs = (user, ...words) => execFileSync(process.env.TUSK, words, { encoding: 'utf8', stdio: 'pipe', env: environmentOf(user) });

// The browser is in neither UTC nor the flows' zone.
const visitAs = (session, user, where) => reopenAs(session, user, where, { timezoneId: 'America/Lima', allowed: /status of (40[0349]|503)/ });

const statusOf = (page, method, address) => page.evaluate(async ([url, init]) => (await fetch(url, init)).status, [address, { method }]);
const button = (within, name) => within.getByRole('button', { name, exact: true });

// Clicks something that loads a page, and waits until that is drawn.
async function follow(control) {
  await Promise.all([control.page().waitForEvent('load'), control.click()]);
  await settled(control.page());
}

async function confirm(page, name, verb) {
  await button(page, name).click();
  await follow(button(page.getByRole('dialog'), verb));
}

function addFlow(user, name, text) {
  const file = path.join(process.env.WORK, `${name}.toml`);
  fs.writeFileSync(file, text);
  tuskAs(user, 'flow', 'add', file);
}

// This is faster than the page's own updates.
const reloadUntil = (page, locator) => eventually(`the page has ${locator}`, async () => {
  await page.reload();
  await settled(page);
  return locator.isVisible();
});

// Returns the id of a job that never ends.
function startStream(user, name) {
  tuskAs(user, 'dfs', '-mkdir', `/user/${user}/${name}-in`);
  return JSON.parse(tuskAs(user, 'stream', 'submit', program('log_alerts'), `/user/${user}/${name}-in`, `/user/${user}/${name}-out`,
    '--name', name, '--parallelism', '1', '--json')).job;
}

// Takes [path, data, scheme, id] for each znode, and speaks ZooKeeper's protocol, because `tusk coord` sets no ACLs.
async function createZnodes(znodes) {
  const int = (number) => Buffer.from([number >> 24, number >> 16, number >> 8, number]);
  const sized = (bytes) => Buffer.concat([int(Buffer.byteLength(bytes)), Buffer.from(bytes)]);
  const frame = (...parts) => sized(Buffer.concat(parts));
  const kCreate = 1, kAllPermissions = 31;
  const requests = znodes.map(([name, data = '', scheme = 'world', id = 'anyone'], at) =>
    frame(int(at + 1), int(kCreate), sized(name), sized(data), int(1), int(kAllPermissions), sized(scheme), sized(id), int(0)));
  const socket = net.connect(2181, `${subnet}.253`);
  socket.write(frame(Buffer.alloc(12), int(40_000), Buffer.alloc(8), sized(Buffer.alloc(16))));
  let unread = Buffer.alloc(0), replies = 0;
  for await (const piece of socket) {
    unread = Buffer.concat([unread, piece]);
    for (; unread.length >= 4 && unread.length >= 4 + unread.readInt32BE(); unread = unread.subarray(4 + unread.readInt32BE())) {
      if (replies++ === 0) socket.write(Buffer.concat(requests));
      else assert.equal(unread.readInt32BE(16), 0, `the error code for ${znodes[replies - 2][0]}`);
    }
    if (replies > znodes.length) return;
  }
  assert.fail('the coordinator has closed the connection');
}

module.exports = { addFlow, button, confirm, createZnodes, environmentOf, follow, kMarkup, reloadUntil, startStream, statusOf, tuskAs, visitAs };
