// A grid with the fields that filter its rows, and a summary of its columns.
import { count, h, many } from './page.js';
import { Grid } from './sql_grid.js';
import { table } from './sql_parts.js';
import { expectedForm, filterOf, kConditions, summarize } from './sql_values.js';

const shortValue = (value) => value !== undefined && h('code', null, value === '' ? '(empty)' : value.length > 60 ? `${value.slice(0, 59)}\u2026` : value);

const summaryTable = (columns, rows) => table('Summary of the columns',
  ['Column', 'Type', ['NULLs', 'n'], ['Distinct', 'n'], ['Minimum', 'n'], ['Maximum', 'n'], ['Sum', 'n'], ['Mean', 'n']], columns.map((column, at) => {
    const { nulls, distinct, min, max, sum, mean } = summarize(column, rows.map((row) => row[at]));
    return [h('b', { class: 'name' }, column.name), h('span', { class: 'type' }, column.type), count(nulls), count(distinct), ...[min, max, sum, mean].map(shortValue)];
  }));

// `isPartial` says that the source may have more rows than these.
export function gridWithTools(label, columns, rows, isPartial) {
  const grid = new Grid(label, columns, rows);
  if (rows.length === 0) return grid.element;
  const column = h('select', { 'aria-label': 'Column to filter', onchange: draw }, h('option', { value: '' }, 'Any column'),
    columns.map(({ name }, at) => h('option', { value: at }, name)));
  const condition = h('select', { 'aria-label': 'Condition', onchange: draw }, kConditions.map((name) => h('option', null, name)));
  const text = h('input', { 'aria-label': 'Filter the rows', placeholder: 'Filter', autocomplete: 'off', oninput: draw });
  const note = h('small', { role: 'status' });
  let showsSummary = false;
  const summary = h('button', { class: 'end', onclick: () => { showsSummary = !showsSummary; draw(); } }, 'Summary');
  const body = h('div', { class: 'sql-rows' });

  function draw() {
    text.disabled = condition.value.startsWith('is');
    const filters = text.disabled || text.value !== '';
    const tests = (column.value === '' ? [...columns.keys()] : [Number(column.value)]).map((at) => [at, filterOf(columns[at], condition.value, text.value)]);
    const passing = new Set(filters ? rows.filter((row) => tests.some(([at, test]) => test(row[at]))) : rows);
    grid.filter((row) => passing.has(row));
    const form = filters && column.value !== '' && expectedForm(columns[column.value], condition.value, text.value);
    note.textContent = [filters && `${count(passing.size)} of ${many(rows.length, 'row')}.`, form && `Write ${form}.`,
      isPartial && `Order, filter and summary cover only ${many(rows.length, 'row')}.`].filter(Boolean).join(' ');
    summary.setAttribute('aria-pressed', showsSummary);
    if (showsSummary) body.replaceChildren(summaryTable(columns, [...passing]));
    else if (body.firstChild !== grid.element) body.replaceChildren(grid.element);
  }
  draw();
  return h('div', { class: 'sql-rows' }, h('div', { class: 'sql-tools sql-filter' }, column, condition, text, note, summary), body);
}
