// The SQL gateway: the statements and sessions of all its clients.
import { bar, count, h, many } from './page.js';
import { figures, live, millis, moment, note, notes, show, statusOf, table } from './live_view.js';
import { rateCharts } from './rate_charts.js';

const statement = ['Statement', (one) => h('code', null, one.query), 'text'];
const user = ['User', (one) => one.user];
// The gateway counts in thousandths.
const progress = (one) => one.progress > 0 && bar(`${Math.floor(one.progress / 10)}%`, [one.progress / 1000, 'used']);

async function load() {
  const status = await statusOf('sqlgateway');
  const busy = status.workers.filter((worker) => worker.state === 'serving').length;
  return [
    notes(note('good', `It takes PostgreSQL's clients at ${status.address}.`),
      status.waiting_sessions > 0 && note('warn', `${many(status.waiting_sessions, 'session waits', 'sessions wait')} for a worker.`),
      status.workers_invalidated > 0 && note('warn', `${many(status.workers_invalidated, 'worker was', 'workers were')} replaced after an internal error.`,
        ['The last was at ', moment(status.last_worker_invalidated_ms), '. The log of the gateway has the error.']),
      status.failing_views.map((view) => note('bad', `The continuous view ${view.name} fails.`, view.error || 'Its owner can see the error.')),
      status.subscriptions.length > 0 && note('advice', `It has ${many(status.subscriptions.length, 'subscription')}.`,
        [h('a', { href: '/streams' }, 'Streams'), ' shows their state and lag.'])),
    figures(['sessions', status.sessions], ['running statements', status.statements.length], ['busy workers', `${busy} of ${status.workers.length}`]),
    table('Running statements', [statement, user, ['Progress', progress, 'room'], ['Rows', (one) => count(one.rows), 'n'],
      ['Running for', (one) => millis(one.running_ms), 'n'], ['Session', (one) => one.session, 'n']], status.statements, 'No statement runs.'),
    table('Sessions', [['Session', (one) => one.session], user, ['Database', (one) => one.database],
      ['Application', (one) => one.application], ['Client', (one) => one.client],
      ['State', (one) => one.state], ['Since', (one) => one.since_ms > 0 && moment(one.since_ms)]], status.open_sessions, 'No client is connected.'),
    table('Workers', [['Process', (one) => one.process], ['State', (one) => one.state], ['Session', (one) => one.session || '', 'n']],
      status.workers, 'No worker runs.'),
  ];
}

async function past() {
  const status = await statusOf('sqlgateway').catch(() => null);
  return status && table('Recent statements', [statement, user, ['Started', (one) => moment(one.start_ms)], ['Took', (one) => millis(one.took_ms), 'n']],
    status.past_statements, 'The gateway has run no statement since its start.');
}

show('SQL gateway', live(load), rateCharts('sql_statements', 'sql_failures', 'sql_sessions'), live(past));
