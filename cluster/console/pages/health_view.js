// The console's front page: the findings of `tusk doctor`, the size of the cluster, and its rates.
import { bytes, h, many } from './page.js';
import { figures, getJson, live, note, notes, show, statusOf, tabs } from './live_view.js';
import { rateCharts } from './rate_charts.js';

const kLevels = { critical: 'bad', warning: 'warn', advice: 'advice' };

const findingNote = ({ weight, subject, problem, cause, command }) => note(kLevels[weight],
  `${weight[0].toUpperCase()}${weight.slice(1)}: ${subject} ${problem}`, cause, command && h('code', null, command));

async function findings() {
  const { findings: all, hidden_findings: hidden, daemons } = await getJson('/api/health');
  const answering = daemons.filter((daemon) => daemon.state !== 'down').length;
  const isWell = hidden === 0 && all.every((finding) => finding.weight === 'advice');
  return notes(
    isWell && note('good', 'Nothing is wrong.', `${answering} of ${many(daemons.length, 'daemon')} answered.`),
    hidden > 0 && note('warn', `The doctor has ${many(hidden, 'finding')} that only administrators may see.`,
      ['Run ', h('code', null, 'tusk doctor'), ' to check the cluster with your own rights.']),
    all.map(findingNote));
}

// If the NameNode does not answer, the findings say so.
async function size() {
  const status = await statusOf('namenode').catch(() => null);
  const coding = status?.erasure_coding;
  const encoded = coding?.stripes > 0 ? [['erasure coded', bytes(coding.data_bytes)], ['saved by that', bytes(Math.max(0, coding.saved_bytes))]] : [];
  return status && figures(['live nodes', status.live_nodes], ['files', status.files], ['stored, with replicas', bytes(status.used_bytes)],
    ['free', bytes(status.remaining_bytes)], ...encoded);
}

show('Health', tabs(['/', 'Health'], ['/backups', 'Backups']), live(findings), live(size), rateCharts(
  'dfs_read', 'dfs_written', 'jobs_running', 'jobs_ended', 'sql_statements',
  'ingest_rows', 'stream_records', 'stream_lag', 'view_lag', 'subscription_lag'));
