// The nodes with their space and slots, and the other daemons.
import { bar, bytes, count, h } from './page.js';
import { colored, getJson, live, show, statusOf, table } from './live_view.js';

const kLevels = { ready: 'good', 'not ready': 'warn', down: 'bad' };
const kViews = { sqlgateway: '/gateway', ingest: '/ingest', tabletserver: '/sorted-tables', coordinator: '/coordination',
  jobtracker: '/jobs', scheduler: '/flows', console: '/' };

const link = (daemon, text) => h('a', { href: kViews[daemon.role] ?? `/daemons/${daemon.address}/` }, text);
const isOfNode = (daemon) => daemon.role === 'datanode' || daemon.role === 'tasktracker';

function daemonOfNode(daemon) {
  if (!daemon) return '';
  if (daemon.state === 'down') return [colored('bad', 'down'), h('small', null, h('code', null, daemon.command))];
  return [h('a', { href: `/daemons/${daemon.address}/`, 'aria-label': `${daemon.name}: ${daemon.state}` }, colored(kLevels[daemon.state], daemon.state)),
    daemon.detail && h('small', null, daemon.detail)];
}

function space(storage) {
  if (!storage?.live) return '';
  const { capacity_bytes: capacity, used_bytes: used, remaining_bytes: free } = storage;
  const share = (part) => Math.max(part, 0) / Math.max(capacity, 1);
  return [bar('', [share(used), 'used'], [share(capacity - used - free), 'other']), h('small', null, `${bytes(used)} used, ${bytes(free)} free`)];
}

async function load() {
  const [{ daemons }, namenode, jobtracker] = await Promise.all(
    [getJson('/api/health'), ...['namenode', 'jobtracker'].map((role) => statusOf(role).catch(() => null))]);
  const byName = new Map();
  for (const daemon of daemons.filter(isOfNode)) byName.set(daemon.node, { name: daemon.node, ...byName.get(daemon.node), [daemon.role]: daemon });
  for (const storage of namenode?.nodes ?? []) Object.assign(byName.get(storage.name) ?? {}, { storage });
  for (const slots of jobtracker?.trackers ?? []) Object.assign(byName.get(slots.name) ?? {}, { slots });
  const isWell = (node) => [node.datanode, node.tasktracker].every((daemon) => !daemon || daemon.state === 'ready');
  const nodes = [...byName.values()].sort((a, b) => isWell(a) - isWell(b));
  const hasStandbys = (daemon) => ['namenode', 'jobtracker', 'scheduler'].includes(daemon.role) && daemon.name !== daemon.role;
  return [
    table('Storage and tasks', [
      ['Node', (node) => [node.name, h('small', null, (node.storage ?? node.slots)?.rack)]],
      ['DataNode', (node) => daemonOfNode(node.datanode)],
      ['Space', (node) => space(node.storage), 'room'],
      ['Blocks', (node) => node.storage && count(node.storage.blocks), 'n'],
      ['TaskTracker', (node) => daemonOfNode(node.tasktracker)],
      ['Maps', ({ slots }) => slots && `${slots.running_maps} of ${slots.map_slots}`, 'n'],
      ['Reduces', ({ slots }) => slots && `${slots.running_reduces} of ${slots.reduce_slots}`, 'n'],
    ], nodes, 'No master names a node. Start `tusk datanode` and `tusk tasktracker` on each machine.'),
    table('Services', [
      ['Daemon', (daemon) => link(daemon, daemon.name)],
      ['State', (daemon) => [colored(kLevels[daemon.state], daemon.state),
        hasStandbys(daemon) && daemon.state !== 'down' && (daemon.active ? ', active' : ', standby')]],
      ['Address', (daemon) => daemon.address],
      ['Details', (daemon) => [daemon.detail, daemon.state === 'down' && h('small', null, h('code', null, daemon.command))], 'text'],
    ], daemons.filter((daemon) => !isOfNode(daemon)), ''),
  ];
}

show('Nodes', live(load));
