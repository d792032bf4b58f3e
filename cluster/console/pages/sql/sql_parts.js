// Small parts that several SQL views show in the same way.
import { count, h } from './page.js';

export const kDialects = { postgres: 'PostgreSQL', hive: 'Hive' };

export function elapsed(ms) {
  if (ms < 1000) return `${ms < 10 ? ms.toFixed(ms < 1 ? 2 : 1) : Math.floor(ms)} ms`;
  return ms < 120_000 ? `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 1)} s` : `${count(Math.floor(ms / 60_000))} min ${Math.floor(ms / 1000) % 60} s`;
}

// An error of the interface or of a statement. `more` is added below it.
export function problem({ message, code, detail, hint }, ...more) {
  return h('div', { class: 'sql-problem', role: 'alert' }, h('p', null, h('strong', null, message), code && [' ', h('small', null, `SQLSTATE ${code}`)]),
    detail && h('p', null, detail), hint && h('p', null, `Hint: ${hint}`), more);
}

export const nothing = (...text) => h('p', { class: 'sql-empty' }, text);

export const stateLabel = (state) => h('span', { class: `sql-state ${state}` }, state);

// `heads` are texts, or [text, class] for a column whose cells have a class.
export function table(label, heads, rows) {
  const columns = heads.map((head) => [head].flat());
  return h('div', { class: 'sql-table', role: 'region', 'aria-label': label, tabindex: '0' }, h('table', null,
    h('thead', null, h('tr', null, columns.map(([text, kind]) => h('th', { scope: 'col', class: kind }, text)))),
    h('tbody', null, rows.map((row) => h('tr', null, row.map((cell, at) => h('td', { class: columns[at][1] }, cell)))))));
}

// Pairs of a label and a value. Those without a value are left out.
export const facts = (pairs) => h('dl', { class: 'sql-facts' }, pairs.filter(([, value]) => value !== undefined && value !== null && value !== false)
  .map(([label, value]) => h('div', null, h('dt', null, label), h('dd', null, value))));
