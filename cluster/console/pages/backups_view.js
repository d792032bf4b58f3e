// The backups in the repositories of console.backup_repositories. A listing may cost many requests to S3, so it is read once.
import { duration, h } from './page.js';
import { colored, failureNote, getJson, moment, note, notes, show, table, tabs, withCommands } from './live_view.js';

const kLevels = { complete: 'good', partial: 'warn', unfinished: 'warn', damaged: 'bad' };

function verdict({ name, backups, error }) {
  if (error) return note('bad', `No backup of ${name} can be listed.`, error);
  const newest = backups.findLast((backup) => backup.state === 'complete');
  if (!newest) return note('bad', `${name} has no complete backup.`);
  const { state } = backups.at(-1);
  return note(kLevels[state], `The newest complete backup in ${name} is ${duration(Math.max(Date.now() - newest.begun_ms, 0))} old.`,
    state !== 'complete' && `A later one is ${state}.`);
}

const backupTable = ({ name, backups }) => backups && table(name, [
  ['Backup', (backup) => h('span', { class: 'word' }, backup.id)],
  ['Begun', (backup) => moment(backup.begun_ms)],
  ['State', (backup) => colored(kLevels[backup.state], backup.state)],
  ['Contents', (backup) => backup.summary, 'text'],
], [...backups].reverse(), 'All backups have expired.');

async function load() {
  const { repositories } = await getJson('/api/backups');
  if (repositories.length > 0) return [notes(repositories.map(verdict)), repositories.map(backupTable)];
  return notes(note('advice', 'The console knows no repository.',
    withCommands('Name the one that `tusk backups create` writes to in the setting `console.backup_repositories`, and restart the console.')));
}

const refusal = (error) => notes(error.status === 403 ? note('advice', error.message) : failureNote(error));
show('Backups', tabs(['/', 'Health'], ['/backups', 'Backups']), h('div', { class: 'backups' }, await load().catch(refusal)));
