// The view /tables: the tree of tables, and the columns, sample rows, versions and privileges of the one that the address names.
import { bytes, count, h, time } from './page.js';
import { get } from './sql_api.js';
import { openInEditor } from './sql_draft.js';
import { gridWithTools } from './sql_grid_tools.js';
import { quoteName, selectFrom } from './sql_names.js';
import { facts, nothing, problem, table } from './sql_parts.js';
import { workspace } from './sql_sidebar.js';
import { Tabs } from './sql_tabs.js';
import { CatalogTree } from './sql_tree.js';

const view = document.querySelector('#view');
const content = h('div', { class: 'sql-relation' });
const tabs = new Tabs('About the table');
let draws = 0;

function addressedTable() {
  const query = new URLSearchParams(location.search);
  return query.has('name') ? { schema: query.get('schema') ?? 'public', name: query.get('name') } : null;
}

const columnList = ({ columns }) => table('Columns', ['Name', 'Type', 'Nullable', 'Default', 'Comment'], columns.map((column) => [
  h('b', { class: 'name' }, column.name), h('span', { class: 'type' }, column.type), column.nullable ? 'yes' : 'no',
  column.default && h('code', null, column.default), column.comment]));

const definitionOf = ({ definition }) => h('div', null, h('pre', null, definition.trim()),
  h('button', { onclick: () => openInEditor(definition.trim()) }, 'Open the definition in the editor'));

async function sampleRows(relation) {
  const { columns, rows } = await get('/catalog/sample', relation);
  return rows.length === 0 ? nothing('No rows.') : h('div', { class: 'sql-result' },
    h('p', { class: 'muted' }, h('small', null, 'Up to 100 rows, in no particular order.')), gridWithTools('Sample rows', columns, rows, rows.length === 100));
}

const statementCell = (statement) => h('details', { class: 'sql-statement' }, h('summary', null, statement.split(/\s+/, 2).join(' ')), h('pre', null, statement));

async function versionList(relation) {
  const { versions } = await get('/catalog/versions', relation);
  if (versions.length === 0) return nothing('Only tables with a Delta log have versions.');
  const query = (version) => openInEditor(selectFrom({ ...relation, name: `${relation.name}@${version}` }));
  return h('div', null, table('Versions', ['Version', 'Time', 'Operation', 'User', 'Statement', ['Editor', 'n']], versions.map(({ version, time_ms: ms, operation, user, statement }) => [
    version, ms && time(Number(ms)), operation, user, statement && statementCell(statement), h('button', { class: 'plain', 'aria-label': `Query version ${version}`, onclick: () => query(version) }, 'Query')])),
  Number(versions.at(-1).version) > 0 && nothing('Older versions are not listed.'));
}

function privilegeList({ privileges }) {
  const held = new Map();
  for (const { grantee, privilege, column } of privileges) {
    held.set(grantee, [...held.get(grantee) ?? [], column ? `${privilege} (${quoteName(column)})` : privilege]);
  }
  return table('Privileges', ['User', 'Privileges'], [...held].map(([grantee, names]) => [
    h('b', { class: 'name' }, grantee), names.map((name) => [h('code', null, name), ' '])]));
}

async function tableView(relation) {
  const about = await get('/catalog/table', relation);
  const figure = (value, format) => value !== undefined && value !== null && format(Number(value));
  const directory = about.location?.replace(/^dfs:\/\/[^/]*/, '');
  const isDirectory = directory?.startsWith('/') && !/[*?[]/.test(directory);
  const panels = [
    { name: 'Columns', badge: count(about.columns.length), make: () => columnList(about) }, { name: 'Sample', make: () => sampleRows(relation) },
    { name: 'Versions', make: () => versionList(relation) }, { name: 'Privileges', make: () => privilegeList(about) }];
  if (about.definition) panels.splice(1, 0, { name: 'Definition', make: () => definitionOf(about) });
  return { panels, elements: [
    about.comment && h('p', { class: 'comment' }, about.comment),
    facts([['Kind', about.kind], ['Owner', about.owner], ['Rows', figure(about.rows, count)], ['Size', figure(about.bytes, bytes)],
      ['Location', isDirectory ? h('a', { href: `/explorer${directory.split('/').map(encodeURIComponent).join('/')}` }, directory) : about.location]]),
    h('div', { class: 'sql-tabs' }, tabs.list), tabs.panel] };
}

async function draw() {
  const relation = addressedTable(), drawn = ++draws;
  tree.setCurrent(relation);
  document.title = `${relation ? `${relation.schema}.${relation.name}` : 'Tables'} - Tusk`;
  if (!relation) {
    content.removeAttribute('aria-busy');
    content.replaceChildren(h('h1', null, 'Tables'), h('p', { class: 'muted' }, 'Choose a table to see its columns, rows, versions and privileges.'),
      h('div', { class: 'sql-drop' }, h('b', null, 'Drop a CSV or .xlsx file here to make a table'),
        h('span', { class: 'muted' }, 'You can check and correct the detected form first.'),
        h('button', { class: 'main', onclick: layout.chooseFile }, 'Choose a file\u2026')));
    return;
  }
  content.setAttribute('aria-busy', 'true');
  const { panels, elements } = await tableView(relation).catch((error) => ({ elements: [problem(error)] }));
  if (drawn !== draws) return;
  const title = h('div', { class: 'sql-tools' }, h('h1', { tabindex: '-1' }, h('span', { class: 'muted' }, `${relation.schema}.`), relation.name),
    panels && h('a', { class: 'button end', href: `/lineage?${new URLSearchParams(relation)}` }, 'Show lineage'),
    panels && h('button', { class: 'main', onclick: () => openInEditor(selectFrom(relation)) }, 'Query in the editor'));
  content.replaceChildren(title, ...elements.filter(Boolean));
  if (panels) tabs.set(panels);
  content.removeAttribute('aria-busy');
}

async function open({ schema, name }) {
  history.pushState(null, '', `/tables?${new URLSearchParams({ schema, name })}`);
  layout.foldTree();
  await draw();
  if (!document.activeElement.checkVisibility() || document.activeElement === document.body) content.querySelector('h1').focus();
}

const tree = new CatalogTree({ choose: (node) => open(node.table), openSchema: addressedTable()?.schema });
const created = (relation) => {
  tree.reveal(relation.schema);
  open(relation);
};
const layout = workspace({ tree, created, needsTree: !addressedTable() }, content);
view.append(layout.element);
addEventListener('popstate', draw);
tree.reload();
draw();
view.removeAttribute('aria-busy');
