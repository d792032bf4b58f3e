// Small charts of the rates and the lag that the console has sampled (cluster/console/rates).
import './chart.min.js';
import { bar, bytes, duration, h, morph, time } from './page.js';
import { getJson, repeat } from './live_view.js';

const kMaxLines = 6;
const kShortestSpanMs = 120_000;

const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });
const number = (value) => compact.format(value);
const perSecond = (value) => `${number(value)}/s`;
const perMinute = (value) => `${number(value)}/min`;
const bytesPerSecond = (value) => `${bytes(value)}/s`;
export const seconds = (value) => (value < 120 ? `${number(value)} s` : duration(value * 1000));

// The title, the text of a value, and the factor by which a sample is multiplied.
const kCharts = {
  dfs_read: ['DFS reads from DataNodes', bytesPerSecond],
  dfs_written: ['DFS writes, with replicas', bytesPerSecond],
  jobs_running: ['Running jobs and streams', number],
  jobs_ended: ['Ended jobs', perMinute, 60],
  sql_statements: ['SQL statements', perMinute, 60],
  sql_failures: ['Failed statements', perMinute, 60],
  sql_sessions: ['SQL sessions', number],
  ingest_rows: ['Ingested rows', perSecond],
  ingest_bytes: ['Ingested bytes', bytesPerSecond],
  ingest_backlog: ['Not yet flushed to Parquet', bytes],
  stream_records: ['Records of streams', perSecond],
  stream_lag: ['Watermark lag of streams', seconds],
  view_batches: ['Micro-batches of continuous views', perMinute, 60],
  view_lag: ['Watermark lag of continuous views', seconds],
  subscription_lag: ['Lag of subscriptions', seconds],
  tablet_reads: ['Rows read', perSecond],
  tablet_changes: ['Rows changed', perSecond],
  coordination_requests: ['Requests of clients', perSecond],
};

const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

class RateChart {
  constructor(name) {
    [this.title, this.format, this.factor = 1] = kCharts[name];
    this.latest = h('b');
    this.canvas = h('canvas', { role: 'img' });
    this.legend = h('ul', { class: 'legend' });
    this.element = h('figure', { hidden: true, 'data-chart': name },
      h('figcaption', null, this.title, this.latest), h('div', { class: 'plot' }, this.canvas), this.legend);
  }

  text(value) {
    return value === null ? 'no sample' : this.format(value * this.factor);
  }

  draw(times, series) {
    this.element.hidden = series.length === 0;
    if (series.length === 0) return;
    const lines = [...series].sort((a, b) => (b.values.at(-1) ?? -1) - (a.values.at(-1) ?? -1)).slice(0, kMaxLines)
      .sort((a, b) => a.label.localeCompare(b.label));
    const isTotal = series[0].label === '';
    const highest = Math.max(...lines.flatMap((line) => line.values));
    this.latest.textContent = isTotal ? this.text(series[0].values.at(-1)) : '';
    this.canvas.setAttribute('aria-label', `${this.title} since ${time(times[0])}: at most ${this.text(highest)}`);
    this.legend.hidden = isTotal;
    morph(this.legend, h('ul', null,
      !isTotal && lines.map((line, at) => h('li', null, bar('', [1, `line${at}`]), `${line.label}: ${this.text(line.values.at(-1))}`)),
      series.length > lines.length && h('li', null, `These are the ${lines.length} highest of ${series.length}.`)));
    const data = { datasets: lines.map((line, at) => this.dataset(times, line, color(`line${at}`))) };
    const options = this.options(times, highest);
    if (!this.chart) this.chart = new globalThis.Chart(this.canvas, { type: 'line', data, options });
    else Object.assign(this.chart, { data, options }).update();
  }

  dataset(times, { label, values }, stroke) {
    const isAlone = (at) => (values[at - 1] ?? null) === null && (values[at + 1] ?? null) === null;
    return {
      label,
      data: values.map((value, at) => ({ x: times[at], y: value === null ? null : value * this.factor })),
      borderColor: stroke,
      backgroundColor: stroke,
      borderWidth: 1.5,
      pointRadius: values.map((_, at) => (isAlone(at) ? 2 : 0)),
      clip: 3,
    };
  }

  options(times, highest) {
    const [max, min] = [times.at(-1), Math.min(times[0], times.at(-1) - kShortestSpanMs)];
    const ticks = { color: color('muted'), font: { size: 11 }, maxRotation: 0 };
    return {
      animation: false,
      maintainAspectRatio: false,
      interaction: { mode: 'index', intersect: false },
      plugins: {
        legend: { display: false },
        tooltip: { callbacks: {
          title: ([item]) => time(item.parsed.x),
          label: (item) => `${item.dataset.label} ${item.parsed.y === null ? 'no sample' : this.format(item.parsed.y)}`.trim(),
        } },
      },
      scales: {
        x: { type: 'linear', min, max, grid: { display: false, borderColor: color('line') },
          afterBuildTicks: (axis) => { axis.ticks = [min, (min + max) / 2, max].map((value) => ({ value })); },
          ticks: { ...ticks, align: 'inner', callback: (ms) => time(ms).slice(11, 16) } },
        y: { min: 0, suggestedMax: highest > 0 ? undefined : 1, grid: { color: color('line'), drawBorder: false },
          ticks: { ...ticks, maxTicksLimit: 2, callback: (value) => this.format(value) } },
      },
    };
  }
}

// Returns a section with those of the named charts that have samples.
export function rateCharts(...names) {
  const charts = names.map((name) => new RateChart(name));
  const remark = h('p', { class: 'muted' });
  const section = h('section', { 'aria-label': 'Recent rates', 'aria-busy': 'true' },
    h('h2', null, 'Recent rates'), remark, h('div', { class: 'charts' }, charts.map((chart) => chart.element)));
  const draw = async () => {
    try {
      const rates = await getJson(`/api/rates?${new URLSearchParams(names.map((name) => ['chart', name]))}`);
      charts.forEach((chart, at) => chart.draw(rates.times_ms, rates.series.filter((one) => one.chart === names[at])));
      remark.textContent = rates.series.length === 0 ? 'There are no samples yet.'
        : rates.is_full ? 'The cluster has more streams, views and subscriptions than the console keeps charts for.' : '';
    } catch (error) {
      remark.textContent = `The charts are not up to date. ${error.message}`;
    }
    section.removeAttribute('aria-busy');
  };
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', draw);
  repeat(draw);
  return section;
}
