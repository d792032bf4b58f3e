// A statement's profile as graphs: the operators of each query, or the stages of its job and the operators of each stage.
import { bar, count, h, many } from './page.js';
import { get } from './sql_api.js';
import { elapsed, facts, nothing, problem } from './sql_parts.js';

const kRankedNodes = 5;

// Nodes of the graph have `title`, `subtitle`, `rows`, `ms`, `failed`, `details` as pairs, and `children`.
function operatorNode({ name, table, rows, ms, failed, estimated_rows: estimate, is_cut: isCut, details = {}, children = [] }) {
  const pairs = Object.entries(details).map(([label, value]) => [label, h('code', null, value)]);
  return {
    title: name, subtitle: table ?? (details.Conditions ?? Object.values(details)[0])?.replaceAll('\n', ', '), rows, ms, failed,
    children: [...children.map(operatorNode), ...(isCut ? [{ title: 'More operators', subtitle: 'the plan is too large', details: [], children: [] }] : [])],
    details: [['Table', table], ['Estimated rows', estimate !== undefined && count(estimate)], ...pairs],
  };
}

const titleOf = ({ name, title }) => title || `Stage ${name}`;
const tasksOf = ({ tasks, tasks_reported: reported }) => (reported > 0 && reported < tasks ? `figures of ${reported} of ` : '') + many(tasks, 'task');

// A stage can feed several others. It is drawn in full below the first of them.
function stageNodes(stages) {
  const drawn = new Set();
  const nodeOf = (stage) => {
    if (drawn.has(stage)) return { title: titleOf(stage), subtitle: 'the same output again', details: [], children: [], stage, repeated: true };
    drawn.add(stage);
    return {
      title: titleOf(stage), subtitle: `${stage.name}, ${tasksOf(stage)}`, rows: stage.rows, ms: stage.ms, failed: stage.failed, stage,
      details: [['Tasks', count(stage.tasks)], ['Error', stage.error], ['SQL', h('code', null, stage.sql)]],
      children: stages.filter(({ name }) => stage.inputs.includes(name)).map(nodeOf),
    };
  };
  return stages.filter(({ name }) => !stages.some(({ inputs }) => inputs.includes(name))).map(nodeOf);
}

const percent = (share) => (share > 0 && share < 0.01 ? '<1%' : `${Math.round(share * 100)}%`);

// Rows flow upwards. The arrow keys go to a node's parent, its first input, and its neighbours.
class Graph {
  constructor(noun, roots, selected = () => {}) {
    this.selected = selected;
    this.nodes = [];
    const collect = (nodes, parent) => nodes.forEach((node) => {
      this.nodes.push(Object.assign(node, { parent, siblings: nodes }));
      collect(node.children, node);
    });
    collect(roots, null);
    const totalMs = this.nodes.reduce((sum, node) => sum + (node.ms ?? 0), 0);
    for (const node of this.nodes) node.share = totalMs > 0 ? (node.ms ?? 0) / totalMs : 0;
    const ranked = this.nodes.filter((node) => node.share > 0).sort((a, b) => b.ms - a.ms).slice(0, kRankedNodes);
    this.details = h('div', { class: 'details', 'aria-live': 'polite' });
    const graph = h('div', { class: 'graph', role: 'group', 'aria-label': `Graph of the ${noun}`, onkeydown: (event) => this.press(event) },
      this.branches(roots));
    // A graph that is wider than its box is scrolled to the selected node.
    new ResizeObserver(() => {
      const node = this.current.button.getBoundingClientRect();
      graph.scrollLeft += node.left + node.width / 2 - graph.getBoundingClientRect().left - graph.clientWidth / 2;
    }).observe(graph);
    this.element = h('div', { class: 'sql-plan' }, graph,
      h('div', { class: 'side' }, ranked.length > 0 && [h('p', { class: 'caption' }, `Most expensive ${noun}`),
        h('ol', { class: 'ranking' }, ranked.map((node) => h('li', null, h('button', { onclick: () => this.select(node, true) },
          h('span', null, node.title, ' ', h('small', null, node.subtitle)), ' ', h('b', null, percent(node.share)), bar(null, [node.share, 'full'])))))],
      this.details));
    this.select(this.nodes.find((node) => node.failed) ?? ranked[0] ?? this.nodes[0], false);
  }

  branches(nodes) {
    return h('ul', null, nodes.map((node) => {
      const heat = node.failed ? 'failed' : node.share >= 0.4 ? 'hot' : node.share >= 0.15 ? 'warm' : '';
      const time = node.ms === undefined ? h('span', { class: 'muted' }, node.repeated ? '' : 'not measured') : h('span', null, elapsed(node.ms));
      node.button = h('button', { class: `node ${heat}`, tabindex: '-1', onclick: () => this.select(node, true) },
        h('span', { class: 'line' }, h('b', null, node.title), ' ',
          node.failed ? h('span', { class: 'sql-state failed' }, 'failed') : node.ms !== undefined && h('b', { class: 'share' }, percent(node.share))), ' ',
        node.subtitle && h('small', null, node.subtitle), ' ',
        h('span', { class: 'line amounts' }, h('span', null, node.rows === undefined ? '' : many(node.rows, 'row')), ' ', time), bar(null, [node.share, 'full']));
      return h('li', null, node.button, node.children.length > 0 && this.branches(node.children));
    }));
  }

  select(node, focus) {
    this.current?.button.removeAttribute('aria-current');
    this.current?.button.setAttribute('tabindex', '-1');
    this.current = node;
    node.button.setAttribute('aria-current', 'true');
    node.button.tabIndex = 0;
    if (focus) node.button.focus();
    this.details.replaceChildren(h('p', { class: 'caption' }, node.title),
      facts([['Rows', node.rows !== undefined && count(node.rows)], ['Time', node.ms !== undefined && elapsed(node.ms)], ...node.details]));
    this.selected(node);
  }

  press(event) {
    const { parent, children, siblings } = this.current, at = siblings.indexOf(this.current);
    const next = { ArrowUp: parent, ArrowDown: children[0], ArrowLeft: siblings[at - 1], ArrowRight: siblings[at + 1] }[event.key];
    if (!next || event.altKey) return;
    event.preventDefault();
    this.select(next, true);
  }
}

function jobGraphs({ job, stages }) {
  const operators = h('div');
  const graph = new Graph('stages', stageNodes(stages), ({ stage }) => operators.replaceChildren(
    h('p', { class: 'sql-caption' }, `Operators of stage ${stage.name}`, stage.plan_tasks < stage.tasks && `, in ${stage.plan_tasks} of its ${stage.tasks} tasks`),
    stage.plan ? new Graph('operators', [operatorNode(stage.plan)]).element : nothing('No task of this stage has finished.')));
  return [h('p', { class: 'sql-caption' }, 'Stages', job && [' of ', h('a', { href: `/jobs/${encodeURIComponent(job)}` }, job)]), graph.element, operators];
}

// `statement` is one of the run, and `index` its place there.
export async function profileOf(run, index, statement) {
  if (!statement.has_profile) return nothing('This statement ran no query, so it has no profile.');
  const { queries } = await get(`/runs/${run}/profile`, { statement: index });
  return h('div', { class: 'sql-profile' }, queries.map((query, at) => [
    queries.length > 1 && h('p', { class: 'sql-caption' }, `Query ${at + 1} of ${queries.length}`),
    query.error && problem({ message: query.error, detail: 'The figures are incomplete. The steps that may have been running then are marked as failed.' }),
    query.stages?.length > 0 ? jobGraphs(query) : query.plan && new Graph('operators', [operatorNode(query.plan)]).element,
  ]), h('p', { class: 'muted' }, h('small', null, 'Rows flow upwards. A time is that of one step alone, added up over all threads and tasks.')));
}
