// The view /sql: the editor's tabs beside the tree of tables.
import { h } from './page.js';
import { get } from './sql_api.js';
import { take } from './sql_draft.js';
import { EditorTabs } from './sql_editor_tabs.js';
import { qualifiedName, quoteName, selectFrom } from './sql_names.js';
import { problem } from './sql_parts.js';
import { workspace } from './sql_sidebar.js';
import { CatalogTree } from './sql_tree.js';

const kMaxCompletedTables = 20_000;

// What completion and the tree know of the catalog, until a statement may have changed it.
const known = new Map();
function cached(path, query) {
  const key = JSON.stringify([path, query]);
  if (!known.has(key)) known.set(key, get(path, query).catch((error) => { known.delete(key); throw error; }));
  return known.get(key);
}
const columnsOf = async ({ schema, name }) => (await cached('/catalog/table', { schema, name })).columns;
// Completion offers less if the catalog cannot be read. The tree says why.
const catalog = {
  tables: () => cached('/catalog/tables', { limit: kMaxCompletedTables }).then(({ tables }) => tables, () => []),
  columns: (table) => columnsOf(table).catch(() => []),
};

function catalogChanged() {
  known.clear();
  tree.reload();
}

function insertName({ table, column }) {
  const { pane, script: { dialect } } = tabs.current;
  pane.code.insert(table ? qualifiedName(table, dialect) : quoteName(column.name, dialect));
}

function created(table) {
  const { dialect } = tabs.current.script;
  catalogChanged();
  tabs.edit(selectFrom(table, dialect), dialect);
}

const tabs = new EditorTabs({ catalog, catalogChanged });
const tree = new CatalogTree({ columns: columnsOf, choose: insertName });
tree.reload();
// Nothing is drawn before the tabs are here, so that no key or click is lost.
const { tabs: stored = null, error } = await get('/tabs').catch((failure) => ({ error: failure }));
const view = document.querySelector('#view');
view.append(workspace({ tree, created, hint: 'Enter or a double click inserts a name.' }, h('h1', { class: 'sql-unseen' }, 'SQL editor'),
  error && problem({ message: 'Your stored tabs cannot be read.', detail: error.message }), tabs.elements).element);
tabs.start(stored);
// A page that comes back from the browser's cache may have handed its sessions to a later one.
addEventListener('pageshow', ({ persisted }) => { if (persisted) location.reload(); });
const handed = take('handed');
if (handed) tabs.edit(handed.sql, handed.dialect);
view.removeAttribute('aria-busy');
