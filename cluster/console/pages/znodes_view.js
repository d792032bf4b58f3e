// The znode that the address names: its children, data, stat and ACL.
import { count, h, many } from './page.js';
import { addressOf, field, loadOnce, pager, query, searchForm } from './browsing.js';
import { user } from './console.js';
import { getJson, moment, show, table, tabs } from './live_view.js';

// They are in the order of their bits.
const kPermissions = ['read', 'write', 'create', 'delete', 'admin'];
const kLoginKey = `tusk.znode-login.${user}`;

const names = (query.path ?? '').split('/').filter(Boolean);
const pathOf = (parts) => `/${parts.join('/')}`;
const link = (parts, text) => h('a', { href: addressOf({ path: pathOf(parts) }) }, text);
const login = sessionStorage.getItem(kLoginKey);

function loginForm() {
  const onsubmit = (event) => {
    event.preventDefault();
    const given = new FormData(event.target);
    if (login) sessionStorage.removeItem(kLoginKey);
    else sessionStorage.setItem(kLoginKey, `${given.get('name')}:${given.get('password')}`);
    location.reload();
  };
  return [h('h2', null, 'Digest login'),
    h('p', { class: 'muted' }, login ? `You read as ${login.split(':')[0]} until you close this tab.`
      : 'Znodes have logins of their own. Without one, you see what everybody may read.'),
    h('form', { class: 'tools', onsubmit }, !login && [field('Name', 'name', { value: user, required: true }), field('Password', 'password', { type: 'password', value: '' })],
      h('button', null, login ? 'Log out' : 'Log in'))];
}

// Returns null unless the bytes are UTF-8 without invisible characters.
function asText(data, isTruncated) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(data, { stream: isTruncated });
    return /[^\P{C}\n\t]/u.test(text) ? null : text;
  } catch {
    return null;
  }
}

const escapeByte = (byte) => (byte >= 0x20 && byte < 0x7f && byte !== 0x5c ? String.fromCharCode(byte) : `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`);

function dataOf({ data_hex: hex, data_error: error, stat }) {
  if (error) return h('p', { class: 'bad' }, error);
  if (!hex) return h('p', { class: 'muted' }, 'It has no data.');
  const data = Uint8Array.from(hex.match(/../g), (digits) => parseInt(digits, 16));
  const isTruncated = data.length < stat.data_bytes;
  const text = asText(data, isTruncated);
  return [h('p', { class: 'muted' }, isTruncated && `The first ${count(data.length)} of `, many(stat.data_bytes, 'byte'),
    text === null ? ', in which \\xNN stands for a byte:' : ' of UTF-8 text:'),
  h('pre', { role: 'region', tabindex: '0', 'aria-label': 'Data' }, text ?? Array.from(data, escapeByte).join(''))];
}

const statOf = (stat) => h('table', { class: 'pairs' }, [
  ['Created', moment(stat.created_ms)], ['Modified', moment(stat.modified_ms)], ['Data version', stat.version], ['Child version', stat.cversion],
  ['ACL version', stat.aversion], ['Ephemeral owner', stat.ephemeral_owner ?? 'none'], ['czxid', stat.czxid], ['mzxid', stat.mzxid], ['pzxid', stat.pzxid],
].map(([name, value]) => h('tr', null, h('th', { scope: 'row' }, name), h('td', null, value))));

async function load() {
  const znode = await getJson(`/api/znodes${addressOf({ ...query, path: pathOf(names) })}`, { headers: login ? { 'X-Znode-Login': encodeURIComponent(login) } : {} });
  return h('div', { class: 'znode' },
    h('div', null,
      h('h2', null, `Children (${query.filter ? `${count(znode.matching_children)} of ` : ''}${count(znode.stat.children)})`),
      znode.children.length === 0 ? h('p', { class: 'muted' }, znode.stat.children === 0 ? 'It has no children.' : 'No child matches.')
        : h('ul', { 'aria-label': 'Children' }, znode.children.map((name) => h('li', null, link([...names, name], name)))),
      pager('start', znode.next_start)),
    h('div', null, h('h2', null, 'Data'), dataOf(znode), h('h2', null, 'Stat'), statOf(znode.stat),
      table('ACL', [['Identity', ({ scheme, id }) => `${scheme}:${id}`],
        ['Permissions', ({ permissions }) => kPermissions.filter((_, bit) => permissions & (1 << bit)).join(', ')]], znode.acl, '')));
}

show([link([], 'Znodes'), names.map((name, at) => [' / ', at + 1 < names.length ? link(names.slice(0, at + 1), name) : name])],
  tabs(['/coordination', 'Service'], ['/znodes', 'Znodes']),
  searchForm('Znodes', 'Show', field('Path', 'path', { value: pathOf(names) }), field('Filter children', 'filter')),
  loadOnce('The znode cannot be read.', load), ...loginForm());
