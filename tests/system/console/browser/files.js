// The files that the tests of the pages start from.
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const { promisify } = require('node:util');
const { dfs, once } = require('./harness.js');

const execFile = promisify(require('node:child_process').execFile);
const kLicence = '/usr/share/common-licenses/GPL-3';
const kOddNames = ['<img src=x onerror="alert(1)">', '"><script>alert(1)</script>'.replaceAll('/', '\u2215'), '%2e%2e', 'a?b#c&d=e', "it's 100% \u{1f418} \\ \u00fc", 'javascript%3Aalert(1)', '  spaces  ', 'constructor'];

// `entries` maps relative paths to contents, or to null for an empty folder. Returns the path of the new local folder.
function localFolder(name, entries) {
  const folder = path.join(fs.mkdtempSync(`${process.env.WORK}/local-`), name);
  fs.mkdirSync(folder);
  for (const [entry, content] of Object.entries(entries)) {
    const file = path.join(folder, entry);
    fs.mkdirSync(content === null ? file : path.dirname(file), { recursive: true });
    if (content !== null) fs.writeFileSync(file, content);
  }
  return folder;
}

const storeFolder = (folder, entries) => dfs('-put', localFolder(path.basename(folder), entries), path.dirname(folder));

// A folder for a test that changes files. It is removed when the test ends.
function ownFolder(session, folder, entries = {}) {
  storeFolder(folder, entries);
  session.cleanUps.push(() => dfs('-rm', '-r', '-skipTrash', folder));
}

// The tests share the folders below, and leave them as they are.
const books = once(() => {
  storeFolder('/books', {
    'GPL-3': fs.readFileSync(kLicence),
    blocks: Buffer.alloc((4 << 20) + 5, 7),
    bytes: Buffer.from([0, 1, 2, 0xff, 0x41, 0x42]),
    long: `first line\n${'filling\n'.repeat(20_000)}last \u20ac line\n`,
    old: null,
  });
  dfs('-setfacl', '-m', 'user:ann:rw-', '/books/GPL-3');
  dfs('-setfattr', '-n', 'user.origin', '-v', 'Debian <12>', '/books/GPL-3');
});

const oddNames = once(() => storeFolder('/odd', Object.fromEntries(kOddNames.map((name) => [name, 'odd']))));

const hugeFolder = once(() => {
  dfs('-mkdir', '/huge');
  // Several at a time share the syncs of the NameNode's log.
  const paths = Array.from({ length: 5000 }, (_, at) => `/huge/part-${String(at).padStart(4, '0')}`);
  return Promise.all(Array.from({ length: 20 }, (_, part) => execFile(process.env.TUSK, ['dfs', '-mkdir', ...paths.slice(250 * part, 250 * (part + 1))])));
});

module.exports = { books, hugeFolder, kLicence, kOddNames, localFolder, oddNames, ownFolder };
