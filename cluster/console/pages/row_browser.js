// The rows of the sorted table that the address names, or all versions of one row's cells.
import { count, h, time } from './page.js';
import { addressOf, field, loadOnce, pager, query, searchForm } from './browsing.js';
import { getJson, show } from './live_view.js';

const kYear10000Ms = Date.UTC(10000, 0);

// The server has escaped all but printable ASCII. A space at either end would be invisible.
const escaped = (text) => h('code', null, text.replace(/^ | $/g, '\\x20'));

function cellColumns(cell, maxBytes) {
  const truncation = (size) => size > maxBytes && h('small', null, `first ${count(maxBytes)} of ${count(size)} bytes`);
  const ms = Number(cell.timestamp_us) / 1000;
  return [
    h('td', null, escaped(`${cell.family}:${cell.qualifier}`), truncation(cell.qualifier_bytes)),
    h('td', { class: 'value' }, cell.value_bytes === 0 ? h('i', { class: 'muted' }, 'empty') : escaped(cell.value), truncation(cell.value_bytes)),
    h('td', { class: 'n' }, ms < kYear10000Ms && time(ms), (query.row || ms >= kYear10000Ms) && h('small', null, `${cell.timestamp_us} \u00b5s`)),
  ];
}

function rowGroup(row, maxBytes) {
  const key = h('th', { scope: 'rowgroup', rowspan: row.cells.length },
    h('a', { href: addressOf({ table: query.table, row: row.key }) }, escaped(row.key)),
    row.has_more_cells && !query.row && h('small', null, `first ${row.cells.length} columns`));
  return h('tbody', null, row.cells.map((cell, at) => h('tr', null, at === 0 && key, cellColumns(cell, maxBytes))));
}

async function load() {
  const { rows, next_start: next, max_shown_bytes: maxBytes } = await getJson(`/api/sorted-tables/rows${addressOf(query)}`);
  return [
    rows.length === 0 ? h('p', null, query.row || query.prefix || query.start ? 'No row matches.' : 'The table has no rows.')
      : h('div', { class: 'wide', role: 'region', tabindex: '0', 'aria-label': 'Rows' }, h('table', { class: 'listed cells' },
        h('thead', null, h('tr', null, ['Row key', 'Column', 'Value'].map((name) => h('th', { scope: 'col' }, name)),
          h('th', { scope: 'col', class: 'n' }, 'Timestamp'))),
        rows.map((row) => rowGroup(row, maxBytes)))),
    query.row ? pager('offset', rows[0]?.has_more_cells && Number(query.offset ?? 0) + rows[0].cells.length) : pager('start', next),
  ];
}

export function showRows() {
  show(query.table,
    searchForm('Rows', 'Scan', h('input', { type: 'hidden', name: 'table', value: query.table }), field('Prefix', 'prefix'), field('Start key', 'start')),
    h('p', { class: 'muted' }, h('code', null, '\\xNN'), ' stands for a byte. ', query.row
      ? ['These are all versions of one row. ', h('a', { href: addressOf({ table: query.table }) }, 'All rows')]
      : "These are the newest versions; a row's key leads to all of them."),
    loadOnce('The rows cannot be read.', load));
}
