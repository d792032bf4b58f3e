// One path: what is known of it, and of a file its blocks and a look inside.
import { bytes, count, h, many, time } from './page.js';
import { consoleUser } from './console_link.js';
import { sentence } from './dialog.js';
import { erasureText, policyText } from './policy.js';
import { bytesOf, get, modeText } from './webhdfs.js';

const kPreviewBytes = 32 << 10;
const kHexBytes = 2 << 10;

// A list of names and values; null values are left out.
function pairs(rows) {
  return h('table', { class: 'pairs' }, h('tbody', null, rows.filter(([, value]) => value !== null).map(([name, value]) =>
    h('tr', null, h('th', { scope: 'row' }, name), h('td', null, value)))));
}

// Some of it may be hidden from this user: then the rest is shown, and why.
async function orReason(promise, show) {
  try {
    return show(await promise);
  } catch (error) {
    return h('span', { class: 'muted' }, sentence(error.message));
  }
}

export async function properties(path, status) {
  const isFile = status.type === 'FILE';
  const lines = (texts) => (texts.length > 0 ? texts.map((text) => h('div', null, h('code', null, text))) : null);
  const [acl, xattrs, summary, policy, erasure] = await Promise.all([
    status.aclBit ? orReason(get(path, 'GETACLSTATUS'), ({ AclStatus }) => lines(AclStatus.entries)) : null,
    orReason(get(path, 'GETXATTRS', { encoding: 'text' }), ({ XAttrs }) => lines(XAttrs.map(({ name, value }) => (value === '' ? name : `${name} = ${value}`)))),
    isFile ? null : orReason(get(path, 'GETCONTENTSUMMARY'), ({ ContentSummary }) => ContentSummary),
    orReason(get(path, 'GETSTORAGEPOLICY'), ({ BlockStoragePolicy }) => policyText(BlockStoragePolicy)),
    orReason(get(path, 'GETERASUREPOLICY'), ({ ErasurePolicy }) => erasureText(ErasurePolicy, path)),
  ]);
  return pairs([
    ['Size', isFile ? `${bytes(status.length)} (${many(status.length, 'byte')})` : null],
    ['Holds', summary && (summary instanceof Node ? summary
      : `${many(summary.fileCount, 'file')} in ${many(summary.directoryCount, 'folder')}, ${bytes(summary.length)}; ${bytes(summary.spaceConsumed)} with all replicas`)],
    ['Limits', quota(summary)],
    ['Modified', time(status.modificationTime)],
    ['Read last', isFile && status.accessTime > 0 ? time(status.accessTime) : null],
    ['Owner', `${status.owner}:${status.group}`],
    ['Permissions', h('code', null, `${status.permission} ${modeText(status)}`)],
    ['Access list', acl],
    ['Attributes', xattrs],
    ['Replicas', isFile ? `${status.replication} of each block of up to ${bytes(status.blockSize)}` : null],
    ['Storage policy', policy],
    ['Erasure coding', erasure],
  ]);
}

function quota(summary) {
  if (!summary || summary instanceof Node) return null;
  const limits = [];
  if (summary.quota > 0) limits.push(`${many(summary.quota, 'name')}`);
  if (summary.spaceQuota > 0) limits.push(`${bytes(summary.spaceQuota)} with all replicas`);
  return limits.length > 0 ? limits.join(', ') : null;
}

export async function blocks(path) {
  const { BlockLocations } = await get(path, 'GETFILEBLOCKLOCATIONS');
  const list = BlockLocations.BlockLocation;
  if (list.length === 0) return h('p', { class: 'muted' }, 'An empty file has no blocks.');
  const head = (text, kind) => h('th', { scope: 'col', class: kind }, text);
  const where = ({ topologyPaths, corrupt, stripe }) => {
    const left = stripe && (stripe.margin < 0 ? 'cannot be decoded' : `survives ${many(stripe.margin, 'more failure')}`);
    const coding = stripe && h('span', { class: 'muted' }, ` in a stripe of ${stripe.policy} that ${left}`);
    if (stripe?.decoded) return [h('strong', { class: 'warn' }, 'Read by decoding'), coding];
    if (topologyPaths.length === 0) return h('strong', { class: 'bad' }, 'No live node has it');
    return [topologyPaths.join(', '), corrupt && h('strong', { class: 'bad' }, ' corrupt'), coding];
  };
  return h('div', { class: 'wide', role: 'region', 'aria-label': 'Blocks', tabindex: '0' }, h('table', null,
    h('thead', null, h('tr', null, head('Block', 'n'), head('From byte', 'n'), head('Size', 'n'), head('Nodes'))),
    h('tbody', null, list.map((block, at) => h('tr', null,
      h('td', { class: 'n' }, count(at + 1)), h('td', { class: 'n' }, count(block.offset)), h('td', { class: 'n' }, bytes(block.length)),
      h('td', null, where(block)))))));
}

// Text as far as it is UTF-8 without control characters, else null. A piece from the middle may begin and end inside a character.
export function asText(piece, fromStart) {
  let begin = 0;
  while (!fromStart && begin < 3 && (piece[begin] & 0xc0) === 0x80) ++begin;
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(piece.subarray(begin), { stream: true });
    return /[\x00-\x08\x0e-\x1a\x1c-\x1f]/.test(text) ? null : text;
  } catch {
    return null;
  }
}

export function asHex(piece, offset) {
  const rows = [];
  for (let at = 0; at < piece.length; at += 16) {
    const row = [...piece.subarray(at, at + 16)];
    const hex = row.map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
    const letters = row.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    rows.push(`${(offset + at).toString(16).padStart(8, '0')}  ${hex.padEnd(47)}  ${letters}`);
  }
  return rows.join('\n');
}

// Parquet, Avro and ORC files are known by their first bytes, and CSV files by their names.
function hasRows(path, head) {
  return /\.[ct]sv(\.(gz|bz2|zst))?$/i.test(path) || (asText(head, true) === null && /^(PAR1|Obj\x01|ORC)/.test(String.fromCharCode(...head.subarray(0, 4))));
}

// Only the console can ask the SQL gateway, so the script is the console's.
async function showRows(path, element) {
  element.replaceChildren(h('p', { class: 'muted', 'aria-busy': 'true' }, 'Reading the rows\u2026'));
  element.replaceChildren(await orReason(import('./sql_file.js'), ({ fileRows }) => fileRows(path)));
}

// The beginning of a file; with a choice of its end where there is more than is shown.
export function preview(path, length) {
  const shown = h('div', { 'aria-live': 'polite' }), rows = h('div');
  const show = async (end) => {
    try {
      const offset = end ? Math.max(0, length - kPreviewBytes) : 0;
      const piece = await bytesOf(path, offset, Math.min(length, kPreviewBytes));
      if (consoleUser && offset === 0 && !rows.hasChildNodes() && hasRows(path, piece)) showRows(path, rows);
      const text = asText(piece, offset === 0);
      const cut = end ? Math.max(0, piece.length - kHexBytes) & ~15 : 0;
      const hex = () => asHex(piece.subarray(cut, end ? undefined : kHexBytes), offset + cut);
      const kind = text === null ? 'hex' : 'text';
      shown.replaceChildren(h('pre', { class: kind, tabindex: '0', role: 'region', 'aria-label': end ? 'End of the file' : 'Beginning of the file' }, text ?? hex()));
    } catch (error) {
      shown.replaceChildren(h('p', { class: 'bad', role: 'alert' }, `Cannot read it. ${sentence(error.message)}`));
    }
  };
  if (length === 0) return h('p', { class: 'muted' }, 'The file is empty.');
  const choose = (end) => (event) => {
    for (const button of event.target.parentNode.children) button.setAttribute('aria-pressed', String(button === event.target));
    show(end);
  };
  show(false);
  return [rows, h('div', { class: 'preview' },
    length > kPreviewBytes && h('div', { class: 'tools' },
      h('button', { 'aria-pressed': 'true', onclick: choose(false) }, 'Beginning'), h('button', { 'aria-pressed': 'false', onclick: choose(true) }, 'End')),
    shown)];
}
