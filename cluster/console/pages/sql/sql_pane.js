// One tab of the editor: its text field, the buttons and the state of its session, and its results.
import { count, h, many } from './page.js';
import { CodeField } from './sql_code.js';
import { elapsed, kDialects, problem, stateLabel } from './sql_parts.js';
import { Results } from './sql_results.js';

const kTransactions = { idle: 'Autocommit', open: 'Transaction open', failed: 'Transaction failed', lost: 'Session ended' };
const kSetsDialect = /^(?:\s|--.*\n)*set\s+(?:session\s+)?tusk\.dialect\s*(?:=|to)\s*'?(hive|postgres)\b/i;

// A quick statement has ended before the second click of a double click, or before a key that is held down repeats.
document.addEventListener('keydown', (event) => {
  if (!event.repeat || event.key !== 'Enter' || !(event.ctrlKey || event.metaKey || event.target.matches('button.runs'))) return;
  event.preventDefault();
  event.stopPropagation();
}, true);
const onFirstClick = (act) => ({ detail: clicks }) => clicks <= 1 && act();

export class Pane {
  // The pane adds itself to `parent`. `page` has `catalog`, and the functions catalogChanged(), runningChanged(), edit(sql, dialect),
  // open(query) and save().
  constructor(parent, script, session, page) {
    Object.assign(this, { script, session, page, results: new Results(page), errors: h('div') });
    const field = h('div', { class: 'sql-code' });
    this.element = h('div', { class: 'sql-pane' }, h('div', { class: 'sql-editor' }, field, this.makeTools()), this.errors, this.results.element);
    parent.replaceChildren(this.element);
    this.code = new CodeField(field, {
      text: script.sql, dialect: script.dialect, catalog: page.catalog, run: (part) => this.run(part), save: page.save,
      moved: () => this.drawButtons(), changed: () => script.edit({ sql: this.code.text }),
    });
    this.drawButtons();
    this.restoreResult();
  }

  // The buttons are never disabled, which would take the focus from them.
  makeTools() {
    const endTransaction = (text) => () => {
      this.code.focus();
      this.run({ text });
    };
    this.runButton = h('button', { class: 'main runs', title: 'The selection, or the statement at the cursor (Ctrl+Enter)',
      'aria-keyshortcuts': 'Control+Enter', onclick: onFirstClick(() => this.run(this.code.chosen)) });
    this.runAllButton = h('button', { class: 'runs', title: 'The whole script (Ctrl+Shift+Enter)', 'aria-keyshortcuts': 'Control+Shift+Enter',
      onclick: onFirstClick(() => this.run(this.code.whole)) }, 'Run all');
    this.cancelButton = h('button', { onclick: () => this.cancel() }, 'Cancel');
    this.status = h('span', { class: 'status', role: 'status' });
    this.progress = h('progress', { 'aria-label': 'Progress', max: 1 });
    this.progressText = h('span', { class: 'status' });
    this.transaction = h('span', { role: 'status' });
    this.commit = h('button', { onclick: endTransaction('COMMIT') }, 'Commit');
    this.rollback = h('button', { onclick: endTransaction('ROLLBACK') }, 'Roll back');
    this.dialect = h('select', { 'aria-label': 'Dialect', onchange: () => this.setDialect(this.dialect.value) },
      Object.entries(kDialects).map(([value, text]) => h('option', { value, selected: value === this.script.dialect }, text)));
    this.maxRows = h('select', { 'aria-label': 'Rows to show' },
      [100, 1000, 10_000].map((rows) => h('option', { value: rows, selected: rows === 1000 }, `Show ${count(rows)} rows`)));
    return h('div', { class: 'sql-tools' }, this.runButton, this.runAllButton, this.cancelButton, this.status, this.progress, this.progressText,
      h('span', { class: 'end' }, this.transaction, this.commit, this.rollback, this.dialect, this.maxRows));
  }

  setDialect(dialect) {
    this.dialect.value = dialect;
    this.code.setDialect(dialect);
    this.script.edit({ dialect });
  }

  drawButtons() {
    const { running, transaction, inTransaction } = this.session;
    this.runButton.textContent = this.code.hasSelection ? 'Run selection' : 'Run';
    for (const button of [this.runButton, this.runAllButton]) button.setAttribute('aria-disabled', running);
    this.cancelButton.setAttribute('aria-disabled', !running);
    this.progress.hidden = this.progressText.hidden = !running;
    this.transaction.className = `sql-state transaction ${transaction}`;
    if (this.transaction.textContent !== kTransactions[transaction]) this.transaction.textContent = kTransactions[transaction];
    this.commit.hidden = transaction !== 'open';
    this.rollback.hidden = !inTransaction;
    // A rollback would undo the change in the middle of a script.
    this.dialect.disabled = running || inTransaction;
  }

  drawProgress({ progress: share, statements, statement_count: total, elapsed_ms: ms }) {
    if (share === null) this.progress.removeAttribute('value');
    else this.progress.value = share;
    const rows = statements.at(-1)?.row_count;
    this.progressText.textContent = [total > 1 && `statement ${statements.length} of ${total}`, share !== null && `${Math.floor(share * 100)}%`,
      rows > 0 && many(rows, 'row'), elapsed(ms)].filter(Boolean).join(' \u00b7 ');
  }

  // Places are marked only while the editor still has the text that was sent.
  hasText(part) { return part.offset !== undefined && this.code.text.startsWith(part.text, part.offset); }

  drawError({ statements, statement_count: total }, part) {
    const statement = statements.at(-1);
    const hasPosition = statement.error.position !== undefined;
    const index = part.offset + (statement.error.position ?? statement.offset);
    const place = this.hasText(part) && (hasPosition || total > 1) && this.code.markError(index);
    this.errors.replaceChildren(problem(statement.error, h('p', null,
      place && [h('button', { class: 'plain', onclick: () => this.code.moveTo(place) }, `Line ${place.line + 1}${hasPosition ? `, column ${place.ch + 1}` : ''}`), ' '],
      total > 1 && `Statement ${statements.length} of ${total} failed.`, total > statements.length && ' Those after it were not run.')));
  }

  drawEnd(run, part) {
    const { state, statements } = run;
    this.status.replaceChildren(stateLabel(state), ` ${statements.length > 1 ? `${many(statements.length, 'statement')} in ` : ''}${elapsed(run.elapsed_ms)}`);
    if (part.cursor !== undefined && this.hasText(part) && statements.length > 0) this.code.markRun(statements[0].offset, statements[0].sql.trimEnd().length);
    if (state === 'failed' && statements.at(-1)?.error) this.drawError(run, part);
    this.results.show(run);
  }

  // Shows the result that the tab had before the user went to another view.
  async restoreResult() {
    const { id, runId } = this.session;
    if (!id || !runId) return;
    this.element.setAttribute('aria-busy', 'true');
    const found = await this.session.lastRun().then((run) => ({ run }), (error) => ({ error }));
    this.element.removeAttribute('aria-busy');
    if (this.session.runId !== runId) return;
    if (found.run) this.drawEnd(found.run, {});
    else this.results.clear(`The last result is gone: ${found.error.message}`);
  }

  // `part` is {text, offset, cursor}. It has no offset if the text is not from the editor, and a cursor if one statement is meant.
  async run(part) {
    if (this.session.running || part.text.trim() === '') return;
    this.errors.replaceChildren();
    this.code.clearMarks();
    this.results.clear('Running\u2026');
    this.status.replaceChildren(stateLabel('running'));
    this.progressText.textContent = '';
    this.progress.removeAttribute('value');
    const request = { sql: part.text, cursor: part.cursor, dialect: this.script.dialect, max_rows: Number(this.maxRows.value) };
    const running = this.session.run(request, (run) => this.drawProgress(run));
    this.drawButtons();
    this.page.runningChanged();
    try {
      const ended = await running;
      this.drawEnd(ended, part);
      const commands = ended.statements.filter((statement) => statement.state === 'done' && !statement.columns);
      if (commands.length > 0) this.page.catalogChanged();
      const dialect = commands.map(({ sql }) => kSetsDialect.exec(sql)?.[1]).findLast(Boolean);
      if (dialect) this.setDialect(dialect.toLowerCase());
    } catch (error) {
      this.status.replaceChildren(stateLabel('failed'));
      this.errors.replaceChildren(problem(error));
      this.results.clear('There is no result.');
    }
    this.drawButtons();
    this.page.runningChanged();
  }

  cancel() {
    if (!this.session.running) return;
    this.status.replaceChildren(stateLabel('canceling'));
    this.session.cancel().catch((error) => this.errors.replaceChildren(problem(error)));
  }
}
