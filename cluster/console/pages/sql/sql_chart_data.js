// Decides what a chart of a result shows, and says in notes everything that it does not show.
import { count, many } from './page.js';
import { instant, isTime } from './sql_values.js';

export const kMaxSeries = 6;
const kMaxBars = 200;

// Returns null for NULL, NaN, the infinities, and numbers too large for a double.
function finite(text) {
  const number = text === null || text.trim() === '' ? NaN : Number(text);
  return Number.isFinite(number) ? number : null;
}

export const numberColumns = (columns) => [...columns.keys()].filter((at) => columns[at].is_number);

// The first choice for a result, as {kind, x, ys, by}. An `x` of -1 stands for the row's number. Each value of the column `by` has a
// series of its own, unless that is -1.
export function defaultChoice({ columns, rows }) {
  const numbers = numberColumns(columns), others = [...columns.keys()].filter((at) => !columns[at].is_number);
  const distinct = (...places) => new Set(rows.map((row) => JSON.stringify(places.map((at) => row[at])))).size;
  const x = others.find((at) => isTime(columns[at].type)) ?? others[0] ?? (numbers.length > 1 ? 0 : -1);
  const continuous = x < 0 || columns[x].is_number ? rows.length > 50 : isTime(columns[x].type);
  // This finds the second column of a GROUP BY.
  const by = distinct(x) < rows.length ? others.find((at) => distinct(at) <= kMaxSeries && distinct(x, at) === rows.length) : undefined;
  return { kind: continuous ? 'line' : 'bar', x, ys: numbers.filter((at) => at !== x).slice(0, 1), by: by ?? -1 };
}

export const hasBars = (kind) => kind === 'bar' || kind === 'stacked';

export const labelOf = (text) => (text === null ? '(NULL)' : text === '' ? '(empty)' : text);

function axisOf({ columns, rows }, { kind, x }) {
  if (hasBars(kind)) return 'category';
  if (x < 0 || columns[x].is_number) return 'number';
  return isTime(columns[x].type) && rows.some((row) => instant(row[x]) !== null) ? 'time' : 'category';
}

// Gives each point the index of its label as `x`, and returns the labels. Groups share a label, but two rows of one group never do.
function placeAtLabels(points) {
  const labels = [], places = new Map(), repeats = new Map();
  for (const point of points) {
    const own = JSON.stringify([point.text, point.group]);
    repeats.set(own, (repeats.get(own) ?? 0) + 1);
    const key = JSON.stringify([point.text, repeats.get(own)]);
    if (!places.has(key)) places.set(key, labels.push(labelOf(point.text)) - 1);
    point.x = places.get(key);
  }
  return labels;
}

function missingValueNotes(points, { name }, column) {
  const nulls = points.filter(({ row }) => row[column] === null).length;
  const others = points.filter(({ row }) => finite(row[column]) === null).length - nulls;
  return [nulls > 0 && `Not drawn: ${many(nulls, 'row')} whose ${name} is NULL.`,
    others > 0 && `Not drawn: ${many(others, 'row')} whose ${name} is not a finite number.`].filter(Boolean);
}

// Returns {axis, labels, points: [{x, text, row}], series: [{label, column, points, values}], notes}. `axis` is 'category', 'number' or
// 'time'. A value that cannot be drawn is null, which leaves a gap. A series has an undefined point for a label that it lacks.
export function chartData(result, { kind, x, ys, by }) {
  const { columns, rows, row_count: total } = result, axis = axisOf(result, { kind, x }), notes = [];
  if (total > rows.length) notes.push(`This chart is incomplete: the page has only the first ${count(rows.length)} of ${count(total)} rows.`);
  const allGroups = [...new Set(rows.map((row) => row[by]))], groups = allGroups.slice(0, Math.floor(kMaxSeries / Math.max(1, ys.length)));
  if (groups.length < allGroups.length) notes.push(`Only the first ${groups.length} of ${count(allGroups.length)} values of ${columns[by].name} are drawn.`);
  let points = rows.map((row, at) => {
    const text = x < 0 ? String(at + 1) : row[x];
    return { x: axis === 'time' ? instant(text) : finite(text), text, row, group: row[by] };
  }).filter(({ group }) => groups.includes(group));
  const labels = axis === 'category' ? placeAtLabels(points) : undefined;
  if (labels?.length > kMaxBars) {
    notes.push(`Only the first ${kMaxBars} of ${count(labels.length)} ${by < 0 ? 'rows' : 'labels'} are drawn.`);
    labels.length = kMaxBars;
    points = points.filter((point) => point.x < kMaxBars);
  }
  const unplaced = points.filter((point) => point.x === null).length;
  if (unplaced > 0) notes.push(`Not drawn: ${many(unplaced, 'row')} whose ${columns[x].name} is NULL or has no place on the axis.`);
  points = points.filter((point) => point.x !== null).sort((a, b) => a.x - b.x);
  if (kind !== 'scatter' && new Set(points.map(({ text, group }) => JSON.stringify([text, group]))).size < points.length) {
    notes.push(`Several rows have the same ${columns[x].name}${by < 0 ? '' : ` and ${columns[by].name}`}. Each is drawn by itself; use GROUP BY to add them up.`);
  }
  notes.push(...ys.flatMap((column) => missingValueNotes(points, columns[column], column)));
  const series = groups.flatMap((group) => {
    const members = points.filter((point) => point.group === group);
    const own = labels?.map((_, at) => members.find((point) => point.x === at)) ?? members;
    return ys.map((column) => ({
      label: by < 0 ? columns[column].name : labelOf(group) + (ys.length > 1 ? `: ${columns[column].name}` : ''),
      column, points: own, values: own.map((point) => (point ? finite(point.row[column]) : null)),
    }));
  });
  return { axis, labels, points, series, notes };
}
