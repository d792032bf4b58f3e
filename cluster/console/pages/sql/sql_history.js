// The user's past runs as a table, for the editor and for the list of queries.
import { h, time } from './page.js';
import { get, post } from './sql_api.js';
import { elapsed, nothing, problem, stateLabel, table } from './sql_parts.js';

// `edit` gets the script and the dialect that the user wants in the editor.
export async function historyTable(edit) {
  const { history, warning } = await get('/history');
  const empty = () => nothing('The scripts that you run appear here.');
  const failure = history.find((run) => run.store_failure)?.store_failure;
  const caveats = [warning, failure && `Some runs are kept only until the console stops: ${failure}`].filter(Boolean).map((text) => h('p', { class: 'sql-caveats' }, text));
  if (history.length === 0) return caveats[0] ?? empty();
  const clear = () => post('/history/clear').then(() => element.replaceChildren(empty()), (error) => element.prepend(problem(error)));
  const element = h('div', { class: 'sql-history' }, caveats,
    table('History', ['Script', 'State', ['Started', 'n rest'], ['Time', 'n rest'], ['Editor', 'n']], history.map((run) => [
      [run.has_details ? h('a', { class: 'script', href: `/queries/${run.run}`, title: 'Show the profile' }, run.sql.slice(0, 400))
        : h('span', { class: 'script' }, run.sql.slice(0, 400)),
        run.state === 'failed' && h('small', { class: 'bad' }, run.error?.message ?? run.error)],
      stateLabel(run.state), time(run.started_ms), elapsed(run.elapsed_ms),
      // A script that was cut could do something else than the whole, as a DELETE without its WHERE does.
      run.is_complete ? h('button', { class: 'plain', onclick: () => edit(run.sql, run.dialect) }, 'Edit') : h('small', null, 'not kept in full'),
    ])), h('button', { class: 'plain', onclick: clear }, 'Clear the history'));
  return element;
}
