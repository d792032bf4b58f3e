// What a run has returned, as tabs below the editor: the rows, a chart, the profile, the messages, the history and the saved queries.
import { h, many } from './page.js';
import { addressOf } from './sql_api.js';
import { gridWithTools } from './sql_grid_tools.js';
import { historyTable } from './sql_history.js';
import { elapsed, nothing, stateLabel, table } from './sql_parts.js';
import { profileOf } from './sql_plan.js';
import { savedTable } from './sql_saved.js';
import { Tabs } from './sql_tabs.js';

const firstWords = (sql) => sql.replace(/^(\s*--.*\n)+/, '').trim().replace(/\s+/g, ' ').slice(0, 60);
const noticeLine = ({ severity, message, detail, hint }) =>
  h('p', { class: severity === 'WARNING' ? 'warn' : null }, [`${severity}: ${message}`, detail, hint].filter(Boolean).join('\n'));

function rowsOf(statement) {
  const { state, columns, rows, tag, omitted, download_refusal: refusal, notices } = statement;
  if (state === 'failed') return nothing('The statement failed, so it has no result.');
  if (state === 'canceled') return nothing(`The statement has no result: ${statement.error?.message ?? 'it was canceled'}.`);
  const caveats = [omitted, refusal, ...notices.map(({ severity, message }) => `${severity}: ${message}`).slice(0, 3)].filter(Boolean);
  return h('div', { class: 'sql-result' }, caveats.length > 0 && h('ul', { class: 'sql-caveats' }, caveats.map((text) => h('li', null, text))),
    columns ? [gridWithTools('Result', columns, rows ?? [], Boolean(omitted)), statement.row_count === 0 && nothing('No rows.')] : nothing(h('code', null, tag)));
}

function messagesOf({ statements, statement_count: total }) {
  return h('div', null, table('Messages', ['Statement', 'State', 'Messages', ['Time', 'n']], statements.map((statement) => [
    h('span', { class: 'script' }, firstWords(statement.sql)), stateLabel(statement.state),
    [statement.notices.map(noticeLine), statement.error ? h('p', { class: 'bad' }, statement.error.message) : h('p', null, statement.tag)],
    elapsed(statement.elapsed_ms ?? 0),
  ])), total > statements.length && nothing(`Not run: ${many(total - statements.length, 'statement')}.`));
}

export class Results {
  // `edit` gets a script from the history, and `open` a saved query.
  constructor({ edit, open }) {
    this.saved = { name: 'Saved', fresh: true, make: () => savedTable(open) };
    this.history = { name: 'History', fresh: true, make: () => historyTable(edit) };
    this.tabs = new Tabs('Results');
    this.tools = h('div', { class: 'sql-tools' });
    this.element = h('section', { class: 'sql-results', 'aria-label': 'Results' }, h('div', { class: 'sql-tabs' }, this.tabs.list, this.tools), this.tabs.panel);
    this.clear('Write a statement, and run it with Ctrl+Enter. Drop a CSV or .xlsx file on this page to make a table of it.');
  }

  // The rows of an earlier script must not stand below a new one. The chosen tab comes back with the next result.
  clear(text) {
    if (this.run) this.wanted = ['Chart', 'Profile'].includes(this.tabs.name) ? this.tabs.name : 'Result';
    this.run = null;
    this.chart?.close();
    this.tools.replaceChildren();
    this.tabs.set([{ name: 'Result', make: () => nothing(text) }, this.history, this.saved], 'Result');
  }

  refreshSaved() {
    if (this.tabs.name === this.saved.name) this.tabs.show(this.saved.name);
  }

  show(run) {
    const { statements } = run;
    if (statements.length === 0) return this.clear('No statement was run.');
    this.run = run;
    const withRows = statements.findLastIndex((statement) => statement.columns);
    const index = run.state === 'done' && withRows >= 0 ? withRows : statements.length - 1;
    this.download = h('span');
    const chooser = h('select', { 'aria-label': 'Statement', onchange: () => this.showStatement(Number(chooser.value)) },
      statements.map(({ sql }, at) => h('option', { value: at, selected: at === index }, `${at + 1}. ${firstWords(sql)}`)));
    this.tools.replaceChildren(...(statements.length > 1 ? [chooser] : []), this.download);
    return this.showStatement(index, statements.length > 1 && withRows < 0 ? 'Messages' : this.wanted);
  }

  showStatement(index, tab) {
    const { run } = this, statement = run.statements[index];
    const hasRows = statement.state === 'done' && statement.columns;
    const notices = run.statements.reduce((sum, one) => sum + one.notices.length, 0);
    this.chart?.close();
    this.download.replaceChildren(statement.can_download
      ? h('a', { class: 'button', download: 'result.csv', href: addressOf(`/runs/${run.run}/csv`, { statement: index }) }, 'Download CSV') : '');
    const chart = async () => {
      const { ResultChart } = await import('./sql_chart.js');
      this.chart = new ResultChart(statement, this.chart);
      return this.chart.element;
    };
    return this.tabs.set([
      { name: 'Result', badge: hasRows && many(statement.row_count, 'row'), make: () => rowsOf(statement) },
      hasRows && { name: 'Chart', make: chart },
      statement.has_profile && { name: 'Profile', make: () => profileOf(run.run, index, statement) },
      { name: 'Messages', badge: notices > 0 && many(notices, 'notice'), make: () => messagesOf(run) }, this.history, this.saved,
    ].filter(Boolean), tab);
  }
}
