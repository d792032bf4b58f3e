// The ingest server: what it has taken, for which tables, and what holds a table up.
import { bytes, count, h, many } from './page.js';
import { figures, live, note, notes, show, statusOf, table, tabs } from './live_view.js';
import { rateCharts } from './rate_charts.js';

// The server names a table by its directory in the warehouse.
const nameOf = (entry) => entry.table.split('/').slice(-2).join('.');

async function load() {
  const status = await statusOf('ingest');
  const failing = status.tables.filter((entry) => entry.problem);
  return [
    notes(note(failing.length === 0 ? 'good' : 'advice', `It takes rows at ${status.address}.`, `${many(status.connections, 'connection is', 'connections are')} open.`),
      failing.map((entry) => note('bad', `${nameOf(entry)} has a problem.`, entry.problem))),
    figures(['rows since its start', status.rows], ['written', bytes(status.written_bytes)], ['not yet flushed', bytes(status.backlog_bytes)],
      ['dead letters', status.dead_letters], ['refused appends', status.refused_appends]),
    table('Tables', [
      ['Table', (entry) => [nameOf(entry), h('small', null, entry.table)], 'text'],
      ['Write streams', (entry) => count(entry.streams), 'n'],
      ['Rows', (entry) => count(entry.rows), 'n'],
      ['Dead letters', (entry) => count(entry.dead_letters), 'n'],
      ['Not yet flushed', (entry) => bytes(entry.backlog_bytes), 'n'],
    ], status.tables, 'No table has received rows lately. `tusk ingest load` and `tusk collect` send some.'),
  ];
}

show('Ingest', tabs(['/streams', 'Streams'], ['/ingest', 'Ingest']), live(load), rateCharts('ingest_rows', 'ingest_bytes', 'ingest_backlog'));
