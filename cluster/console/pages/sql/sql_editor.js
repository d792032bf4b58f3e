// The view /sql: the editor, the buttons and the state of its session, and its results.
import { count, h, many } from './page.js';
import { get } from './sql_api.js';
import { CodeField } from './sql_code.js';
import { loadDraft, saveDraft, takeHandedStatement } from './sql_draft.js';
import { qualifiedName, quoteName, selectFrom } from './sql_names.js';
import { elapsed, problem, stateLabel } from './sql_parts.js';
import { Results } from './sql_results.js';
import { Session } from './sql_session.js';
import { workspace } from './sql_sidebar.js';
import { CatalogTree } from './sql_tree.js';

const kMaxCompletedTables = 20_000;
const kTransactions = { idle: 'Autocommit', open: 'Transaction open', failed: 'Transaction failed', lost: 'Session ended' };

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

const session = new Session();
const results = new Results((script) => code.append(script));
const tree = new CatalogTree({ columns: columnsOf, choose: ({ table, column }) => code.insert(table ? qualifiedName(table) : quoteName(column.name)) });
// These buttons are never disabled, which would take the focus from them.
// A quick statement has ended before the second click of a double click, or before a key that is held down repeats.
document.addEventListener('keydown', (event) => {
  if (!event.repeat || event.key !== 'Enter' || !(event.ctrlKey || event.metaKey || event.target === runButton)) return;
  event.preventDefault();
  event.stopPropagation();
}, true);
const runButton = h('button', { class: 'main', title: 'Ctrl+Enter', 'aria-keyshortcuts': 'Control+Enter',
  onclick: ({ detail: clicks }) => clicks <= 1 && run(code.script) });
const cancelButton = h('button', { onclick: cancel }, 'Cancel');
const maxRows = h('select', { 'aria-label': 'Rows to show' },
  [100, 1000, 10_000].map((rows) => h('option', { value: rows, selected: rows === 1000 }, `Show ${count(rows)} rows`)));
const status = h('span', { class: 'status', role: 'status' });
const progressText = h('span', { class: 'status' });
const progress = h('progress', { 'aria-label': 'Progress', max: 1 });
const transaction = h('span', { role: 'status' });
const commit = h('button', { onclick: () => endTransaction('COMMIT') }, 'Commit');
const rollback = h('button', { onclick: () => endTransaction('ROLLBACK') }, 'Roll back');
const errors = h('div');
const field = h('div', { class: 'sql-code' });

function drawButtons() {
  runButton.textContent = code.hasSelection ? 'Run selection' : 'Run';
  runButton.setAttribute('aria-disabled', session.running);
  cancelButton.setAttribute('aria-disabled', !session.running);
  progress.hidden = progressText.hidden = !session.running;
  transaction.className = `sql-state transaction ${session.transaction}`;
  if (transaction.textContent !== kTransactions[session.transaction]) transaction.textContent = kTransactions[session.transaction];
  commit.hidden = session.transaction !== 'open';
  rollback.hidden = !['open', 'failed'].includes(session.transaction);
}

function drawProgress({ progress: share, statements, statement_count: total, elapsed_ms: ms }) {
  if (share === null) progress.removeAttribute('value');
  else progress.value = share;
  const rows = statements.at(-1)?.row_count;
  progressText.textContent = [total > 1 && `statement ${statements.length} of ${total}`, share !== null && `${Math.floor(share * 100)}%`,
    rows > 0 && many(rows, 'row'), elapsed(ms)].filter(Boolean).join(' \u00b7 ');
}

// The place is marked only while the editor still has the text that was sent.
function drawError({ statements, statement_count: total }, script) {
  const statement = statements.at(-1);
  const unchanged = script.offset !== undefined && code.text.startsWith(script.text, script.offset);
  const hasPosition = statement.error.position !== undefined;
  const index = script.offset + (statement.error.position ?? statement.offset);
  const place = unchanged && (hasPosition || total > 1) && code.markError(index);
  errors.replaceChildren(problem(statement.error, h('p', null,
    place && [h('button', { class: 'plain', onclick: () => code.moveTo(place) }, `Line ${place.line + 1}${hasPosition ? `, column ${place.ch + 1}` : ''}`), ' '],
    total > 1 && `Statement ${statements.length} of ${total} failed.`, total > statements.length && ' Those after it were not run.')));
}

// `script` is {text, offset}, without an offset if the text is not from the editor.
async function run(script) {
  if (session.running || script.text.trim() === '') return;
  errors.replaceChildren();
  code.clearError();
  results.clear('Running\u2026');
  status.replaceChildren(stateLabel('running'));
  progressText.textContent = '';
  progress.removeAttribute('value');
  const running = session.run(script.text, Number(maxRows.value), drawProgress);
  drawButtons();
  try {
    const ended = await running;
    const { state, statements } = ended;
    status.replaceChildren(stateLabel(state), ` ${statements.length > 1 ? `${many(statements.length, 'statement')} in ` : ''}${elapsed(ended.elapsed_ms)}`);
    if (state === 'failed' && statements.at(-1)?.error) drawError(ended, script);
    results.show(ended);
    if (statements.some((statement) => statement.state === 'done' && !statement.columns)) catalogChanged();
  } catch (error) {
    status.replaceChildren(stateLabel('failed'));
    errors.replaceChildren(problem(error));
    results.clear('There is no result.');
  }
  drawButtons();
}

function cancel() {
  if (!session.running) return;
  status.replaceChildren(stateLabel('canceling'));
  session.cancel().catch((error) => errors.replaceChildren(problem(error)));
}

function endTransaction(text) {
  code.focus();
  run({ text });
}

const view = document.querySelector('#view');
const created = (table) => {
  catalogChanged();
  code.append(selectFrom(table));
};
view.append(workspace({ tree, created, hint: 'Enter or a double click inserts a name.' },
  h('h1', { class: 'sql-unseen' }, 'SQL editor'),
  h('div', { class: 'sql-editor' }, field, h('div', { class: 'sql-tools' }, runButton, cancelButton, status, progress, progressText,
    h('span', { class: 'end' }, transaction, commit, rollback, maxRows))),
  errors, results.element).element);
const code = new CodeField(field, { text: loadDraft(), catalog, run: () => run(code.script), changed: drawButtons });
addEventListener('pagehide', () => saveDraft(code.text));
// A page that comes back from the browser's cache has lost its session and its downloads.
addEventListener('pageshow', ({ persisted }) => { if (persisted) location.reload(); });
drawButtons();
const handed = takeHandedStatement();
if (handed !== null) code.append(handed);
code.focus();
tree.reload();
view.removeAttribute('aria-busy');
