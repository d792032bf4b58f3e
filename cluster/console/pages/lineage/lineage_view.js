// The view /lineage: the data's path through the whole cluster, or to and from the node that the address names.
import { count, h } from './page.js';
import { getJson, live, note, notes, show, withCommands } from './live_view.js';
import { field, searchForm } from './browsing.js';
import { drawing } from './lineage_drawing.js';
import { addFreshness, affectedNodes, isFault, worstFirst } from './lineage_freshness.js';
import { Graph, parseTableName, reachable } from './lineage_graph.js';
import { gapsOf, statementsOf, summaryOf, verdictOf, verdictOfAll } from './lineage_verdict.js';
import { get, post } from './sql_api.js';

const kMaxDrawn = 100, kMaxChecked = 1000;
const kParts = {
  sql: ['Views and subscriptions', () => get('/lineage')],
  flows: ['Flows', () => getJson('/daemons/scheduler/lineage.json')],
  streams: ['Streams', () => getJson('/api/stream-lineage')],
  ingest: ['The tables of the ingest server', () => getJson('/daemons/ingest/status.json')],
};
const query = new URLSearchParams(location.search);
const search = query.get('search')?.trim() ?? '';

// A service that the cluster lacks is no failure.
const attempt = (what, read, failures) => read().catch((error) => {
  if (error.status !== 404) failures.push(note('bad', `${what} cannot be read, so the graph is incomplete.`, withCommands(error.message)));
});

// Returns the one node that the page is about, if there is one, and the nodes to begin the drawing with.
function choose(graph) {
  const only = (subject) => ({ subject, starts: subject ? [subject] : [] });
  if (query.has('name')) return only(graph.table({ schema: query.get('schema') ?? 'public', name: query.get('name') }));
  if (query.has('node')) return only(graph.nodes.get(query.get('node')));
  const found = [...graph.nodes.values()].filter((node) => node.name.toLowerCase().includes(search.toLowerCase()));
  if (search && found.length <= 1) return only(found[0] ?? graph.table(parseTableName(search)));
  return { starts: worstFirst(found) };
}

// Returns the paths through the nodes, those of the first one first.
function pathsThrough(starts) {
  const found = new Set(), seen = { inputs: new Set(), outputs: new Set() };
  const follow = (start, side) => {
    const queue = [start];
    for (const node of queue) {
      if (seen[side].has(node)) continue;
      seen[side].add(node);
      found.add(node);
      for (const next of node[side]) queue.push(next);
    }
  };
  for (const start of starts) {
    follow(start, 'inputs');
    follow(start, 'outputs');
  }
  return [...found];
}

async function load() {
  const failures = [];
  const parts = Object.fromEntries(await Promise.all(Object.entries(kParts).map(async ([key, part]) => [key, await attempt(...part, failures)])));
  const graph = new Graph(parts);
  const { subject, starts } = choose(graph);
  const related = pathsThrough(starts);
  const upstream = subject ? reachable(subject, (node) => node.inputs) : [];
  // Only the times tell whether a materialized view is behind.
  const needed = subject ? upstream : reachable({ inputs: related.filter((node) => node.storesRows) }, (node) => node.inputs).slice(1);
  const checked = [...new Set([...related.slice(0, kMaxDrawn), ...needed])].slice(0, kMaxChecked);
  const relations = checked.flatMap((node) => node.relation ?? []);
  const changes = parts.sql && await attempt('The times of changes', () => post('/lineage/changes', { relations }), failures);
  if (changes) addFreshness(checked, changes.relations);
  const commits = subject?.change && await attempt('The statements', () => get('/catalog/versions', subject.relation), failures);
  const all = [...graph.nodes.values()];
  if (needed.some((node) => !checked.includes(node))) failures.push(note('advice', `Only ${count(kMaxChecked)} objects were checked.`));
  const isComplete = failures.length === 0;
  const first = subject ? [subject, ...upstream.filter(isFault)] : related.filter(isFault).flatMap((node) => [node, ...node.inputs]);
  const drawn = [...new Set([...first, ...related])].slice(0, kMaxDrawn);
  const gaps = gapsOf(all, parts);
  const empty = query.has('node') ? 'That is no longer in the graph.' : 'There is no derived table, view, flow, stream or subscription that you may see.';
  return [
    subject && summaryOf(subject),
    notes(failures, subject ? verdictOf(upstream, isComplete, gaps.length > 0) : verdictOfAll(related, isComplete)),
    related.length > drawn.length && h('p', { class: 'muted' }, `These are ${drawn.length} of ${count(related.length)} objects. Search to see others.`),
    drawn.length > 0 ? drawing(drawn, { subject, affected: affectedNodes(all) }) : isComplete && h('p', { class: 'muted' }, empty),
    commits && statementsOf(subject, commits.versions),
    gaps,
  ];
}

const form = searchForm('Lineage', 'Search', field('Table, view, flow or stream', 'search', { type: 'search' }));
if (location.search) form.append(h('a', { href: '/lineage' }, 'Show everything'));
const content = live(load);
// A wide picture is scrolled once, to the box that matters.
new MutationObserver(() => {
  for (const picture of content.querySelectorAll('.lineage > div')) {
    const box = picture.querySelector('[aria-current]') ?? picture.querySelector('.bad, .warn') ?? picture.querySelector('.box');
    picture.scrollLeft = box.parentNode.x.baseVal.value + (box.offsetWidth - picture.clientWidth) / 2;
  }
}).observe(content, { attributeFilter: ['aria-busy'] });
show('Lineage', form, content);
