// The user's saved queries: the dialog that saves one, and their list.
import { h } from './page.js';
import { get, post } from './sql_api.js';
import { ask, askName } from './sql_dialog.js';
import { newId } from './sql_document.js';
import { kDialects, nothing, table } from './sql_parts.js';

// `saved` gets the name. A query of the same name is replaced only after the user has seen its text.
export function saveQuery({ name: proposed, sql, dialect }, saved) {
  const warning = h('div', { role: 'status' });
  let shownRevision;
  const act = async (name) => {
    const old = (await get('/queries')).queries.find((query) => query.name === name);
    if (old && old.revision !== shownRevision) {
      shownRevision = old.revision;
      warning.replaceChildren(h('p', { class: 'warn' }, `A query is already saved as ${name}. Save again to replace it:`), h('pre', { class: 'sql-text', tabindex: '0' }, old.sql));
      return false;
    }
    await post(`/queries/${old?.id ?? newId()}/save`, { name, sql, dialect, revision: newId(), replaces: old ? [old.revision] : [] });
    saved(name);
    return true;
  };
  askName({ title: 'Save the query', verb: 'Save', name: proposed, act }, warning);
}

// `open` gets a query that the user wants in the editor.
export async function savedTable(open) {
  let queries = (await get('/queries')).queries.sort((a, b) => a.name.localeCompare(b.name));
  if (queries.length === 0) return nothing('The queries that you save appear here.');
  const list = h('div');
  const search = h('input', { type: 'search', 'aria-label': 'Search the saved queries', placeholder: 'Search', oninput: draw });
  const remove = (query) => ask({ title: `Delete ${query.name}?`, verb: 'Delete', kind: 'danger', closed: () => search.focus(), act: async () => {
    await post(`/queries/${query.id}/delete`, { replaces: [query.revision] });
    queries = queries.filter((other) => other !== query);
    draw();
  } }, h('p', null, 'A saved query does not go to the trash.'));
  function draw() {
    const found = queries.filter(({ name, sql }) => `${name}\n${sql}`.toLowerCase().includes(search.value.toLowerCase()));
    list.replaceChildren(found.length === 0 ? nothing('No query is found.') : table('Saved queries', ['Name', 'Script', ['Dialect', 'rest'], ['Delete', 'n']],
      found.map((query) => [
        h('button', { class: 'plain name', 'aria-label': `Open ${query.name}`, onclick: () => open(query) }, query.name),
        h('span', { class: 'script' }, query.sql.slice(0, 400)), kDialects[query.dialect],
        h('button', { class: 'plain away', 'aria-label': `Delete ${query.name}`, onclick: () => remove(query) }, 'Delete')])));
  }
  draw();
  return h('div', { class: 'sql-saved' }, search, list);
}
