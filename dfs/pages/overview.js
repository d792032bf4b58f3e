// The NameNode's front page: /status.json in pictures and sentences, asked for again every few seconds.
import { bar, bytes, count, duration, h, many, morph, time } from './page.js';
import { daemonPage } from './console_link.js';
import { findings } from './health.js';

const kEveryMs = 3000;
const view = document.getElementById('view');
view.before(h('h1', null, 'NameNode'));

function notes(list) {
  // Commands stand between backquotes.
  const text = (todo) => todo.split('`').map((part, at) => (at % 2 === 1 ? h('code', null, part) : part));
  return h('ul', { class: 'notes', 'aria-label': 'Health' }, list.map(({ level, what, todo }) =>
    h('li', { class: level }, h('strong', null, what), h('p', null, text(todo)))));
}

// Shares of a capacity: blocks, other files on the same disks, free.
function shares({ capacityBytes, usedBytes, remainingBytes }) {
  const capacity = Math.max(capacityBytes, 1);
  const other = Math.max(0, capacity - usedBytes - remainingBytes);
  return { used: usedBytes / capacity, other: other / capacity, otherBytes: capacityBytes > 0 ? other : 0 };
}

function space(status) {
  const { used, other, otherBytes } = shares(status);
  const free = `${bytes(status.remainingBytes)} free`;
  const entry = (kind, text) => h('li', null, bar('', [1, kind]), text);
  return [
    h('p', { class: 'space' }, h('b', null, free), h('span', { class: 'muted' }, `of ${bytes(status.capacityBytes)} on live nodes`)),
    h('div', { class: 'picture' }, bar(`${bytes(status.usedBytes)} in blocks, ${bytes(otherBytes)} in other files, ${free}`, [used, 'used'], [other, 'other'])),
    h('ul', { class: 'legend' }, entry('used', `Blocks ${bytes(status.usedBytes)}`), entry('other', `Other files ${bytes(otherBytes)}`), entry('free', `Free ${bytes(status.remainingBytes)}`)),
  ];
}

function figures(status) {
  const figure = (name, value) => h('div', null, h('dt', null, name), h('dd', null, count(value)));
  return h('dl', { class: 'figures' },
    figure('files', status.files), figure('folders', status.directories), figure('blocks', status.blocks),
    figure('files being written', status.filesBeingWritten), figure('live nodes', status.liveNodes), figure('dead nodes', status.deadNodes));
}

function erasureCoding(coding) {
  if (!coding || (coding.policies === 0 && coding.stripes === 0)) return null;
  const figure = (name, text) => h('div', null, h('dt', null, name), h('dd', null, text));
  return [
    h('h2', null, 'Erasure coding'),
    h('dl', { class: 'figures' },
      figure('encoded', bytes(coding.data_bytes)), figure(coding.saved_bytes < 0 ? 'more than replicated' : 'saved', bytes(Math.abs(coding.saved_bytes))),
      figure('waiting', bytes(coding.waiting_bytes)), figure('stripes', count(coding.stripes)),
      coding.stripes > 0 && figure('more failures survived', coding.margin < 0 ? 'none' : count(coding.margin))),
  ];
}

function stateOf(node) {
  if (!node.live) return ['bad', 'dead'];
  if (node.silent) return ['warn', 'silent'];
  if (node.admin !== 'in service') return ['warn', node.blocking > 0 ? `${node.admin}, ${many(node.blocking, 'block')} to go` : node.admin];
  if (node.slow) return ['warn', 'slow'];
  return ['good', 'live'];
}

function nodeRow(node) {
  const [kind, state] = stateOf(node);
  const { used, other } = shares(node);
  const full = used + other > 0.9 ? 'full' : 'used';
  const text = `${bytes(node.usedBytes)} used, ${bytes(node.remainingBytes)} free`;
  return h('tr', null,
    h('th', { scope: 'row' }, h('a', { href: daemonPage(`${node.host}:${node.httpPort}`) }, node.name), h('small', null, `${node.rack} ${node.host}`)),
    h('td', { class: kind }, state),
    h('td', { class: 'room' }, bar(text, [used, full], [other, 'other']), h('small', null, text)),
    h('td', { class: 'n' }, count(node.blocks)),
    h('td', { class: 'n' }, node.lastContactMs < 2000 ? 'just now' : `${duration(node.lastContactMs)} ago`),
    h('td', null, node.version || 'unknown'));
}

function nodes(list) {
  if (list.length === 0) return null;
  const order = (node) => ['bad', 'warn', 'good'].indexOf(stateOf(node)[0]);
  const sorted = [...list].sort((a, b) => order(a) - order(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
  const head = (text, kind) => h('th', { scope: 'col', class: kind }, text);
  return [
    h('h2', { id: 'nodes' }, 'Nodes'),
    h('div', { class: 'wide', role: 'region', 'aria-labelledby': 'nodes', tabindex: '0' },
      h('table', { class: 'nodes' },
        h('thead', null, h('tr', null, head('Node'), head('State'), head('Space'), head('Blocks', 'n'), head('Heard', 'n'), head('Version'))),
        h('tbody', null, sorted.map(nodeRow)))),
  ];
}

function masters(group) {
  if (!group || group.members.length < 2) return null;
  const head = (text, kind) => h('th', { scope: 'col', class: kind }, text);
  // Only the active NameNode knows whether the others answer, and how far they are behind.
  const knows = group.role === 'active';
  const row = (member) => {
    const silent = knows && !member.leads && !member.answers;
    const state = silent ? 'does not answer' : member.leads ? 'active' : member.votes ? 'standby' : 'learner';
    const pages = daemonPage(`${member.address.replace(/:\d+$/, '')}:${member.http_address.split(':').pop()}`);
    return h('tr', null,
      h('th', { scope: 'row' }, member.http_address ? h('a', { href: pages }, member.address) : member.address, member.address === group.address && h('small', null, 'this one')),
      h('td', { class: silent ? 'bad' : member.votes ? 'good' : 'warn' }, state),
      h('td', { class: 'n' }, knows ? count(member.lag_entries) : ''));
  };
  return [
    h('h2', { id: 'masters' }, 'NameNodes'),
    h('p', null, group.leader ? `${group.leader} is active in term ${group.term}, since ${time(group.change_time_ms)}: ${group.change_reason}` : 'No NameNode is active.'),
    h('div', { class: 'wide', role: 'region', 'aria-labelledby': 'masters', tabindex: '0' },
      h('table', { class: 'masters' }, h('thead', null, h('tr', null, head('NameNode'), head('State'), head('Entries behind', 'n'))), h('tbody', null, group.members.map(row)))),
  ];
}

function events(list) {
  if (list.length === 0) return null;
  return [
    h('h2', null, 'Lately'),
    h('ul', { class: 'events' }, list.map((event) =>
      h('li', null, h('time', { datetime: new Date(event.ms).toISOString() }, time(event.ms)), h('span', null, event.text)))),
  ];
}

function draw(status, silentSince) {
  const found = findings(status);
  if (silentSince) {
    found.unshift({ level: 'bad', what: `The NameNode has not answered since ${time(silentSince)}.`, todo: 'The figures below are from then. Look at its log, and start it again if it has ended.' });
  }
  morph(view, h('div', null, notes(found), space(status), figures(status), erasureCoding(status.erasure_coding), masters(status.group), nodes(status.nodes), events(status.events),
    h('p', null, h('small', null, `Cluster ${status.cluster}, version ${status.version}, started ${time(status.startedMs)}.`))));
  const worst = found[0].level === 'good' ? '' : '! ';
  document.title = `${worst}Tusk NameNode`;
  view.removeAttribute('aria-busy');
}

let last = null;
let answered = Date.now();
async function refresh() {
  if (!document.hidden || !last) {
    try {
      const answer = await fetch('status.json', { cache: 'no-store' });
      if (!answer.ok) throw new Error(`status ${answer.status}`);
      last = await answer.json();
      answered = Date.now();
      draw(last, null);
    } catch (error) {
      if (last) draw(last, answered);
      else view.replaceChildren(h('p', { role: 'alert' }, `/status.json cannot be read: ${error.message}. This page tries again every few seconds.`));
    }
  }
  setTimeout(refresh, kEveryMs);
}
document.addEventListener('visibilitychange', () => { if (!document.hidden && last) draw(last, Date.now() - answered > 3 * kEveryMs ? answered : null); });
refresh();
