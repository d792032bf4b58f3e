// The views /queries, which lists the user's runs, and /queries/RUN, which shows the profile of each statement of one run.
import { count, h, time } from './page.js';
import { get } from './sql_api.js';
import { highlighted } from './sql_code.js';
import { openInEditor } from './sql_draft.js';
import { historyTable } from './sql_history.js';
import { elapsed, facts, nothing, problem, stateLabel } from './sql_parts.js';
import { profileOf } from './sql_plan.js';

const kRefreshMs = 1000;
const view = document.querySelector('#view');
const id = location.pathname.split('/')[2];

// A long script has many profiles, so each is fetched when its statement is opened.
function statementSection(run, statement, index, open) {
  const body = h('div');
  let loading;
  const load = () => {
    loading ??= profileOf(run.run, index, statement).catch(problem).then((profile) => body.append(
      ...(statement.error && !profile.querySelector('.sql-problem') ? [problem(statement.error)] : []), profile));
    return loading;
  };
  const content = [highlighted(statement.sql), body];
  if (run.statements.length === 1) return { load, element: content };
  return { load, element: h('details', { class: 'sql-statement', open, ontoggle: load },
    h('summary', null, `Statement ${index + 1} `, stateLabel(statement.state), ' ', h('small', null, [statement.tag, elapsed(statement.elapsed_ms ?? 0)].filter(Boolean).join(' \u00b7 '))), content) };
}

async function runView() {
  const run = await get(`/runs/${encodeURIComponent(id)}`, { wait_ms: 0 });
  const { statements } = run;
  const summary = facts([['State', stateLabel(run.state)], ['Started', time(run.started_ms)], ['Time', elapsed(run.elapsed_ms)],
    ['Rows', statements.length === 1 && statements[0].row_count !== undefined && count(statements[0].row_count)]]);
  if (run.state === 'running') {
    setTimeout(draw, kRefreshMs);
    return [summary, statements.length > 0 && highlighted(statements.at(-1).sql)];
  }
  if (statements.length === 0) return [summary, nothing('No statement of this run is kept. A script with a password is never kept.')];
  const open = statements.findLastIndex((statement) => statement.has_profile || statement.error);
  const sections = statements.map((statement, at) => statementSection(run, statement, at, at === open));
  await sections.at(open).load();
  return [summary, sections.map((section) => section.element)];
}

async function draw() {
  const content = await (id ? runView() : historyTable(openInEditor)).catch(problem);
  view.replaceChildren(h('div', { class: 'sql-page' },
    h('p', { class: 'sql-trail' }, h('a', { href: '/sql' }, 'SQL editor'), id && [' / ', h('a', { href: '/queries' }, 'Queries')]),
    h('h1', null, id ? 'Query profile' : 'Queries'), content));
  view.removeAttribute('aria-busy');
}

draw();
