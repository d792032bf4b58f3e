// The user's past runs as a table, for the editor and for the list of queries.
import { h, time } from './page.js';
import { get, post } from './sql_api.js';
import { elapsed, nothing, problem, stateLabel, table } from './sql_parts.js';

// `edit` gets a script that the user wants in the editor.
export async function historyTable(edit) {
  const { history } = await get('/history');
  const empty = () => nothing('The scripts that you run appear here.');
  if (history.length === 0) return empty();
  const clear = () => post('/history/clear').then(() => element.replaceChildren(empty()), (error) => element.prepend(problem(error)));
  const element = h('div', { class: 'sql-history' },
    table('History', ['Script', 'State', ['Started', 'n rest'], ['Time', 'n rest'], ['Editor', 'n']], history.map((run) => [
      [h('a', { class: 'script', href: `/queries/${run.run}`, title: 'Show the profile' }, run.sql.slice(0, 400)),
        run.state === 'failed' && h('small', { class: 'bad' }, run.error?.message ?? run.error)],
      stateLabel(run.state), time(run.started_ms), elapsed(run.elapsed_ms),
      // A script that was cut could do something else than the whole, as a DELETE without its WHERE does.
      run.is_complete ? h('button', { class: 'plain', onclick: () => edit(run.sql) }, 'Edit') : h('small', null, 'not kept in full'),
    ])), h('button', { class: 'plain', onclick: clear }, 'Clear the history'));
  return element;
}
