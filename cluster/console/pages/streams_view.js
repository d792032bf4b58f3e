// What runs without end: streams, subscriptions to other databases, and the rates of continuous views.
import { bytes, count, h } from './page.js';
import { colored, getJson, live, moment, show, statusOf, table, tabs } from './live_view.js';
import { rateCharts, seconds } from './rate_charts.js';

const kStates = { flowing: ['good', 'flowing'], stuck: ['warn', 'held up'], silent: ['warn', 'no answer'], hidden: ['muted', 'running'] };

async function streams() {
  const { streams: all } = await getJson('/daemons/jobtracker/streams.json');
  return table('Running streams', [
    ['Stream', ({ id, name, state }) => [state === 'hidden' ? name : h('a', { href: `/jobs/${id}` }, name), h('small', null, id)]],
    ['User', (stream) => stream.user],
    ['State', (stream) => colored(...kStates[stream.state])],
    ['Details', (stream) => stream.detail ?? 'Only its owner and administrators may see more.', 'text'],
    ['Records', (stream) => stream.records !== undefined && count(stream.records), 'n'],
    ['Watermark lag', (stream) => stream.lag_ms !== undefined && seconds(stream.lag_ms / 1000), 'n'],
    ['Submitted', (stream) => moment(stream.submitted_ms)],
    ['Action', ({ id, name, state }) => state !== 'hidden'
      && h('button', { class: 'away console-only', 'aria-label': `Kill ${id}`, 'data-action': 'jobs/kill', 'data-job': id, 'data-name': name }, 'Kill')],
  ], all, 'No stream runs. `tusk stream submit` starts one, and those that have ended are under Jobs.');
}

async function subscriptions() {
  const gateway = await statusOf('sqlgateway').catch((error) => (error.status === 404 ? null : Promise.reject(error)));
  if (!gateway?.subscriptions.length) return null;
  const level = ({ state }) => ({ failing: 'bad', silent: 'bad', disabled: 'muted' }[state] ?? 'good');
  return table('Subscriptions', [
    ['Subscription', (one) => one.name],
    ['State', (one) => colored(level(one), one.state)],
    ['Problems', (one) => [one.error, one.stopped_tables.map((stopped) => h('div', null, `${stopped.table} has stopped: ${stopped.error}`))], 'text'],
    ['Lag', (one) => one.state === 'running' && seconds(one.lag_ms / 1000), 'n'],
    ['Retained log', (one) => one.retained_log_bytes !== undefined && bytes(one.retained_log_bytes), 'n'],
  ], gateway.subscriptions, '');
}

show('Streams', tabs(['/streams', 'Streams'], ['/ingest', 'Ingest']), live(streams), live(subscriptions),
  rateCharts('stream_records', 'stream_lag', 'view_batches', 'view_lag', 'subscription_lag'));
