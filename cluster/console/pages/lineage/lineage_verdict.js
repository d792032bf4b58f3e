// The sentences above the graph, which say why data is stale.
import { h, many } from './page.js';
import { moment, note } from './live_view.js';
import { addressOf, ago, freshnessOf } from './lineage_drawing.js';
import { isFault, weightOf, worstFirst } from './lineage_freshness.js';

const kMaxCauses = 5;
const kPhrases = { failed: 'has failed', 'partly failed': 'has partly failed', killed: 'was killed', ended: 'has ended', unknown: 'cannot be checked' };

const link = (node) => h('a', { href: addressOf(node) }, node.name);
const listed = (nodes) => [nodes.slice(0, kMaxCauses).map((node, at) => [at > 0 && ', ', link(node)]),
  nodes.length > kMaxCauses && ` and ${nodes.length - kMaxCauses} more`];

function causeNotes(causes) {
  const one = (node) => note(node.level, `The ${node.kind} ${node.name} ${kPhrases[node.state] ?? `is ${node.state}`}.`,
    node.detail && h('span', { class: 'detail' }, node.detail), node.href && h('a', { href: node.href }, `Open the ${node.kind}`));
  const sorted = worstFirst(causes);
  return [sorted.slice(0, kMaxCauses).map(one), sorted.length > kMaxCauses && note('advice', 'There is more to check.', listed(sorted.slice(kMaxCauses)))];
}

// `isComplete` is false if a service has not answered. Then nothing is called well.
export function verdictOfAll(nodes, isComplete) {
  const faults = nodes.filter(isFault);
  return faults.length > 0 ? causeNotes(faults) : isComplete && nodes.length > 0 && note('good', 'Nothing in this graph fails or is behind.');
}

// `upstream` begins with the subject. Among equally bad causes, the one nearest to the sources comes first.
export function verdictOf(upstream, isComplete, mayHaveGaps) {
  const causes = upstream.filter((node) => weightOf(node) > 0).reverse();
  if (causes.length > 0 || !isComplete) return causeNotes(causes);
  if (upstream.length === 1) return note('advice', 'Nothing that you may see feeds it.', 'The graph does not show what clients load, or what their jobs write.');
  const sources = upstream.filter((node) => node.inputs.size === 0).slice(0, kMaxCauses);
  return note(mayHaveGaps ? 'advice' : 'good', 'Nothing on its path fails or is behind.',
    mayHaveGaps && 'But the graph may lack a flow or a stream that feeds it; see below.', ...sources.map((node) => ['It begins with ', link(node), freshnessOf(node) && `: ${freshnessOf(node)}`, '.']));
}

export function summaryOf(node) {
  const { ms, operation, user } = node.change ?? {};
  const how = ms === node.changedMs && [operation && `, by ${operation}`, user && ` of ${user}`];
  return h('p', { class: 'summary' }, `The ${node.kind} `, node.href ? h('a', { href: node.href }, node.name) : node.name,
    node.changedMs ? [` last changed ${ago(node.changedMs)}, at `, moment(node.changedMs), how] : freshnessOf(node) && `: ${freshnessOf(node)}`, '. ', node.gap);
}

// Shows the statements of the table's last change, and of the commits that have read its sources. `versions` has the newest first.
export function statementsOf(node, versions) {
  const shown = new Map();
  for (const commit of versions) {
    const version = Number(commit.version), counts = version === node.change.version || node.sourceVersions?.has(version);
    if (counts && commit.statement && !shown.has(commit.statement)) shown.set(commit.statement, commit);
  }
  return shown.size > 0 && h('section', { class: 'statements', 'aria-label': 'Statements' }, h('h2', null, 'Statements'),
    [...shown.values()].map(({ version, time_ms: ms, user, statement }) => [
      h('p', { class: 'muted' }, `Version ${version}`, user && ` by ${user}`, ms && [', at ', moment(Number(ms))]), h('pre', null, statement)]));
}

// Says what the graph may lack.
export function gapsOf(nodes, { flows, streams }) {
  const hidden = [flows?.hidden > 0 && many(flows.hidden, 'flow'), streams?.hidden > 0 && many(streams.hidden, 'running stream')].filter(Boolean);
  const opaque = worstFirst(nodes.filter((node) => node.gap));
  return [hidden.length > 0 && h('p', { class: 'muted' }, `You may not see ${hidden.join(' and ')} of other users.`),
    opaque.length > 0 && h('p', { class: 'muted summary' }, 'The graph may lack data that these read or write: ', listed(opaque), '.')].filter(Boolean);
}
