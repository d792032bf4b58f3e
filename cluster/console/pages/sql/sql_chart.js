// A chart of a result, drawn by Chart.js, with the fields that choose its kind and its columns.
import './chart.min.js';
import { h, many } from './page.js';
import { chartData, defaultChoice, hasBars, kMaxSeries, labelOf, numberColumns } from './sql_chart_data.js';

const kDayMs = 86_400_000;
const kKinds = [['bar', 'Bars'], ['stacked', 'Stacked bars'], ['line', 'Line'], ['scatter', 'Points']];
const darkTheme = matchMedia('(prefers-color-scheme: dark)');
const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();
const shortened = (text) => (text.length > 24 ? `${text.slice(0, 23)}\u2026` : text);

// Without a mark, a missing bar would look like a bar of height zero.
const missingBars = (data) => ({
  id: 'missingBars',
  afterDatasetsDraw(chart) {
    const { ctx } = chart;
    ctx.save();
    Object.assign(ctx, { fillStyle: colour('--warn'), font: 'italic 11px system-ui, sans-serif', textAlign: 'center', textBaseline: 'bottom' });
    data.series.forEach(({ column, points, values }, at) => values.forEach((value, row) => {
      if (value !== null || !points[row] || !chart.isDatasetVisible(at)) return;
      const { x, width } = chart.getDatasetMeta(at).data[row];
      const text = points[row].row[column] ?? 'NULL';
      ctx.fillText(ctx.measureText(text).width < width ? text : '\u00d7', x, Math.max(chart.chartArea.top + 16, chart.scales.y.getPixelForValue(0)) - 3);
    }));
    ctx.restore();
  },
});

// Chart.js would put the ticks of a time axis at round numbers of milliseconds, which are no round times.
function timeAxis(points) {
  const [min, max] = [points[0]?.x, points.at(-1)?.x];
  const days = points.every(({ x }) => x % kDayMs === 0);
  const steps = [1000, 10_000, 60_000, 600_000, 3_600_000, 21_600_000].filter(() => !days);
  const step = steps.find((ms) => (max - min) / ms <= 12) ?? kDayMs * Math.max(1, Math.ceil((max - min) / kDayMs / 12));
  const afterBuildTicks = (scale) => {
    scale.ticks = [];
    for (let value = min + (step - ((min % step) + step) % step) % Math.min(step, kDayMs); value <= max; value += step) scale.ticks.push({ value });
  };
  const callback = (ms) => new Date(ms).toISOString().slice(0, step >= kDayMs ? 10 : step >= 60_000 ? 16 : 19).replace('T', ' ');
  return { type: 'linear', min, max, afterBuildTicks, ticks: { callback, maxRotation: 0, autoSkipPadding: 24 } };
}

function configuration({ columns }, { kind, x, ys, by }, data) {
  const { axis, labels, points, series } = data, stacked = kind === 'stacked';
  const ink = colour('--muted'), grid = { color: colour('--line'), borderColor: colour('--line') };
  const datasets = series.map(({ label, points: own, values }, at) => ({
    label, data: axis === 'category' ? values : values.map((y, row) => ({ x: own[row].x, y })),
    backgroundColor: colour(`--series-${at + 1}`), borderColor: colour(`--series-${at + 1}`), borderWidth: kind === 'line' ? 2 : 0,
    borderRadius: 3, maxBarThickness: 64, showLine: kind === 'line', spanGaps: false, clip: 8,
    // A value between two gaps has no line, so it always needs its point.
    pointRadius: values.map((value, row) => (kind === 'scatter' || values.length <= 60 || (values[row - 1] ?? values[row + 1] ?? null) === null ? 3 : 0)),
  }));
  const scale = axis === 'time' ? timeAxis(points) : axis === 'number' ? { type: 'linear', ticks: {} }
    : { type: 'category', offset: true, ticks: { callback: (at) => shortened(labels[at]) } };
  const zone = axis === 'time' && /tz|with time/.test(columns[x].type) ? ' (UTC)' : '';
  const pointOf = ({ datasetIndex, dataIndex }) => series[datasetIndex].points[dataIndex];
  const title = (text) => ({ display: true, text, color: ink });
  return {
    type: hasBars(kind) ? 'bar' : 'line',
    data: { labels, datasets },
    plugins: kind === 'bar' ? [missingBars(data)] : [],
    options: {
      animation: false, maintainAspectRatio: false, locale: 'en', interaction: { mode: 'nearest', intersect: false, axis: kind === 'bar' ? 'x' : 'xy' },
      scales: {
        x: { ...scale, stacked, ticks: { ...scale.ticks, color: ink }, grid: { ...grid, display: axis !== 'category' }, title: title(x < 0 ? 'row' : columns[x].name + zone) },
        y: { beginAtZero: hasBars(kind), stacked, ticks: { color: ink }, grid, title: title(ys.map((at) => columns[at].name).join(', ')) },
      },
      plugins: {
        legend: { display: series.length > 1 || by >= 0, labels: { color: ink, boxWidth: 12 } },
        // The tip shows the value as the server wrote it, since a double rounds long numbers.
        tooltip: { filter: pointOf, callbacks: {
          title: ([item]) => item && labelOf(pointOf(item).text),
          label: (item) => `${item.dataset.label}: ${pointOf(item).row[series[item.datasetIndex].column] ?? 'NULL'}`,
        } },
      },
    },
  };
}

export class ResultChart {
  // The choices of the `previous` chart are kept if its result had the same columns.
  constructor(result, previous) {
    this.result = result;
    const { columns } = result;
    const numbers = numberColumns(columns);
    if (numbers.length === 0 || result.rows.length === 0) {
      this.element = h('p', { class: 'sql-empty' }, numbers.length === 0
        ? 'A chart needs a column of a number type. If a text column holds numbers, cast it, as in amount::numeric.' : 'There are no rows to draw.');
      return;
    }
    const same = JSON.stringify(previous?.result.columns) === JSON.stringify(columns);
    this.choice = (same && previous.choice) || defaultChoice(result);
    const select = (label, options, value, set) => h('label', null, `${label} `,
      h('select', { onchange: ({ target }) => { set(target.value); this.draw(); } },
        options.map(([key, text]) => h('option', { value: key, selected: key === value }, text))));
    this.boxes = numbers.map((at) => h('input', { type: 'checkbox', value: at, checked: this.choice.ys.includes(at), onchange: () => this.draw() }));
    this.notes = h('ul', { class: 'sql-caveats', 'aria-label': 'What the chart leaves out' });
    this.canvas = h('canvas', { role: 'img' });
    this.element = h('div', { class: 'sql-chart' },
      h('div', { class: 'sql-tools' },
        select('Kind', kKinds, this.choice.kind, (kind) => { this.choice.kind = kind; }),
        select('X axis', [[-1, '(row number)'], ...columns.map(({ name }, at) => [at, name])], this.choice.x, (x) => { this.choice.x = Number(x); }),
        select('Series', [[-1, '(one for each Y)'], ...columns.map(({ name }, at) => [at, name])], this.choice.by, (by) => { this.choice.by = Number(by); }),
        h('div', { role: 'group', 'aria-label': 'Y axis', class: 'choices' }, h('span', null, 'Y axis'),
          this.boxes.map((box) => h('label', null, box, columns[box.value].name)))),
      this.notes, h('div', { class: 'canvas' }, this.canvas));
    this.redraw = () => this.draw();
    darkTheme.addEventListener('change', this.redraw);
    this.draw();
  }

  draw() {
    const { result, choice } = this;
    choice.ys = this.boxes.filter((box) => box.checked).map((box) => Number(box.value));
    for (const box of this.boxes) box.disabled = !box.checked && choice.ys.length === kMaxSeries;
    const data = chartData(result, choice);
    this.notes.replaceChildren(...data.notes.map((note) => h('li', null, note)));
    this.notes.hidden = data.notes.length === 0;
    const names = choice.ys.map((at) => result.columns[at].name).join(', ');
    const groups = choice.by < 0 ? '' : ` and ${result.columns[choice.by].name}`;
    this.canvas.setAttribute('aria-label', `Chart of ${names} by ${result.columns[choice.x]?.name ?? 'row'}${groups}, ${many(data.points.length, 'row')}`);
    this.chart?.destroy();
    this.chart = new globalThis.Chart(this.canvas, configuration(result, choice, data));
  }

  // Chart.js keeps every chart until it is destroyed.
  close() {
    this.chart?.destroy();
    darkTheme.removeEventListener('change', this.redraw);
  }
}
