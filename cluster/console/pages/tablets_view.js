// The sorted tables that the user may read, put together from the status of all tablet servers.
import { bytes, count, h, many } from './page.js';
import { addressOf, field, query, searchForm } from './browsing.js';
import { colored, getJson, live, note, notes, show, statusOf, table } from './live_view.js';
import { rateCharts } from './rate_charts.js';
import { showRows } from './row_browser.js';

const sum = (list, field) => list.reduce((total, one) => total + one[field], 0);

function problems(servers) {
  return servers.flatMap(({ name, status, error }) => (error ? note('warn', `${name} does not answer.`, 'The sizes and rates below lack its tablets.')
    : [status.problem, status.maintenance_problem, ...status.failing_tablets.map((tablet) => `Tablet ${tablet.id}: ${tablet.problem}`)]
      .filter(Boolean).map((problem) => note('bad', `${name} has a problem.`, problem))));
}

async function load() {
  // Each server knows all tables, but only its own tablets.
  const [any, { daemons }] = await Promise.all([statusOf('tabletserver'), getJson('/api/health')]);
  const servers = await Promise.all(daemons.filter((daemon) => daemon.role === 'tabletserver').map(async (daemon) => {
    if (daemon.state === 'down') return { ...daemon, error: true };
    return statusOf(daemon.address).then((status) => ({ ...daemon, status }), () => ({ ...daemon, error: true }));
  }));
  const fromAll = (field) => servers.flatMap(({ name, status }) => (status?.[field] ?? []).map((one) => ({ ...one, server: name })));
  const tabletsOf = new Map(any.tables.map((one) => [one.table, []]));
  for (const tablet of fromAll('tablets')) tabletsOf.get(tablet.table)?.push(tablet);
  const found = problems(servers);
  if (any.unassigned_tablets > 0) found.push(note('warn', `${many(any.unassigned_tablets, 'tablet has', 'tablets have')} no server.`));
  const hot = fromAll('hot_tablets');
  return [
    notes(found.length > 0 ? found : note('good', 'All tablets are served.')),
    table('Tables', [
      ['Table', (one) => h('a', { href: addressOf({ table: one.table }) }, one.table)],
      ['Owner', (one) => one.owner],
      ['Tablets', (one) => [count(one.tablets), one.unassigned > 0 && h('small', { class: 'warn' }, `${one.unassigned} without a server`)], 'n'],
      ['Size', (one) => bytes(sum(tabletsOf.get(one.table), 'bytes')), 'n'],
      ['Requests a second', (one) => count(sum(tabletsOf.get(one.table), 'requests_per_second')), 'n'],
    ], any.tables.filter((one) => one.table.includes(query.q ?? '')),
    query.q ? 'No table that you may read matches.' : 'There is no table that you may read. `tusk tablets create` makes one.'),
    hot.length > 0 && table('Hot tablets', [['Table', (one) => one.table], ['First key', (one) => one.start, 'text'], ['Hot row', (one) => one.hot_row, 'text'],
      ['Server', (one) => one.server], ['Requests a second', (one) => count(one.requests_per_second), 'n']], hot, ''),
    table('Servers', [
      ['Server', (one) => h('a', { href: `/daemons/${one.address}/` }, one.name)],
      ['State', (one) => (one.error ? [colored('bad', 'down'), h('small', null, h('code', null, one.command))] : colored(one.state === 'ready' ? 'good' : 'warn', one.state))],
      ['Tablets', (one) => one.status && count(one.status.open_tablets), 'n'],
    ], servers, ''),
  ];
}

if (query.table) showRows();
else show('Sorted tables', searchForm('Tables', 'Search', field('Name', 'q')), live(load), rateCharts('tablet_reads', 'tablet_changes'));
