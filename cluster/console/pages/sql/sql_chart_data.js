// Decides what a chart of a result shows, and says in notes everything that it does not show.
import { count, many } from './page.js';

export const kMaxSeries = 6;
const kMaxBars = 200;

const isTime = (type) => /^(date|timestamp[^[]*)$/.test(type);

// Returns null for NULL, NaN, the infinities, and numbers too large for a double.
function finite(text) {
  const number = text === null || text.trim() === '' ? NaN : Number(text);
  return Number.isFinite(number) ? number : null;
}

// Milliseconds since 1970 of a date or timestamp in ISO style, or null. A time without an offset is placed as if it were in UTC.
function instant(text) {
  const parts = /^(\d{4}-\d\d-\d\d)(?: (\d\d:\d\d:\d\d(?:\.\d+)?)([+-]\d\d)?(:\d\d)?)?$/.exec(text ?? '');
  const ms = parts ? Date.parse(`${parts[1]}T${parts[2] ?? '00:00:00'}${parts[3] ?? '+00'}${parts[4] ?? ':00'}`) : NaN;
  return Number.isNaN(ms) ? null : ms;
}

export const numberColumns = (columns) => [...columns.keys()].filter((at) => columns[at].is_number);

// The first choice for a result, as {kind, x, ys}. An `x` of -1 stands for the row's number.
export function defaultChoice({ columns, rows }) {
  const numbers = numberColumns(columns);
  let x = columns.findIndex((column) => !column.is_number);
  if (x < 0 && numbers.length > 1) x = 0;
  const continuous = x < 0 || columns[x].is_number ? rows.length > 50 : isTime(columns[x].type);
  return { kind: continuous ? 'line' : 'bar', x, ys: numbers.filter((at) => at !== x).slice(0, 1) };
}

export const labelOf = (text) => (text === null ? '(NULL)' : text === '' ? '(empty)' : text);

// Returns {axis, points: [{x, label, row}], series: [{column, values}], notes}. `axis` is 'category', 'number' or 'time'.
// A value that cannot be drawn is null, which leaves a gap.
export function chartData({ columns, rows, row_count: total }, { kind, x, ys }) {
  const notes = [];
  if (total > rows.length) notes.push(`This chart is incomplete: the page has only the first ${count(rows.length)} of ${count(total)} rows.`);
  const axis = kind === 'bar' ? 'category' : x < 0 || columns[x].is_number ? 'number' : isTime(columns[x].type) && rows.some((row) => instant(row[x]) !== null) ? 'time' : 'category';
  let points = rows.map((row, at) => {
    const text = x < 0 ? String(at + 1) : row[x];
    return { x: axis === 'number' ? finite(text) : axis === 'time' ? instant(text) : at, text, row };
  });
  if (axis === 'category' && points.length > kMaxBars) {
    notes.push(`Only the first ${kMaxBars} of ${count(points.length)} rows are drawn.`);
    points = points.slice(0, kMaxBars);
  }
  const unplaced = points.filter((point) => point.x === null).length;
  if (unplaced > 0) notes.push(`Not drawn: ${many(unplaced, 'row')} whose ${columns[x].name} is NULL or has no place on the axis.`);
  points = points.filter((point) => point.x !== null).sort((a, b) => a.x - b.x);
  if (kind !== 'scatter' && new Set(points.map((point) => point.text)).size < points.length) {
    notes.push(`Several rows have the same ${columns[x].name}. Each is drawn by itself; use GROUP BY to add them up.`);
  }
  const series = ys.map((column) => {
    const values = points.map(({ row }) => finite(row[column]));
    const nulls = points.filter(({ row }) => row[column] === null).length;
    const others = values.filter((value) => value === null).length - nulls;
    if (nulls > 0) notes.push(`Not drawn: ${many(nulls, 'row')} whose ${columns[column].name} is NULL.`);
    if (others > 0) notes.push(`Not drawn: ${many(others, 'row')} whose ${columns[column].name} is not a finite number.`);
    return { column, values };
  });
  return { axis, points: points.map(({ text, ...point }) => ({ ...point, label: labelOf(text) })), series, notes };
}
