// How old the data of each node is, and what holds it up. Nothing here reads or draws.
import { condition, reachable, tableId } from './lineage_graph.js';

const kKinds = { v: 'view', m: 'materialized view', f: 'external table', p: 'partitioned table', S: 'sequence' };
const kWeights = { bad: 3, warn: 2, advice: 1 };

export const weightOf = (node) => kWeights[node.level] ?? 0;
export const isFault = (node) => weightOf(node) >= kWeights.warn;
export const worstFirst = (nodes) => [...nodes].sort((a, b) => weightOf(b) - weightOf(a));

const showsItsInputs = (node) => node.kind === 'view' || node.kind === 'partitioned table';

// Returns what the node reads, also through views.
const readBy = (node) => reachable(node, (one) => (one === node || showsItsInputs(one) ? one.inputs : [])).slice(1);

function judgeMaterializedView(node, inputs, row) {
  if (!row.ispopulated) return condition('not populated', 'It has no data until REFRESH MATERIALIZED VIEW.');
  // Views of earlier releases have not recorded what they read.
  const read = JSON.parse(row.read_versions ?? '{}');
  const changed = inputs.find(({ change, definedMs }) => definedMs > node.changedMs
    || (change && (change.table in read ? change.version > read[change.table] : change.ms > node.changedMs)));
  if (changed) return condition('behind', `${changed.name} has changed since the last REFRESH MATERIALIZED VIEW.`);
  const timeless = [node, ...inputs].find((one) => one.kind === 'path' || (one.relation && !one.change && one.kind !== 'view'));
  return timeless && condition('unknown', `The last change of ${timeless.name} is not known.`);
}

function judgeFlow(node, inputs) {
  const changed = inputs.find((one) => !node.outputs.has(one) && one.change?.ms > (node.startedMs ?? 0));
  return changed && condition('waiting', `It has not run since ${changed.name} changed.\n${node.detail}`);
}

// `rows` are those of pg_relation_changes for the relations among `nodes`.
export function addFreshness(nodes, rows) {
  const byId = new Map(rows.map((row) => [tableId(row), row]));
  for (const node of nodes.filter((one) => one.relation)) {
    const row = byId.get(node.id);
    if (!row) {
      if (!isFault(node)) Object.assign(node, condition('unknown', 'It does not exist, or you may not read it.'));
      continue;
    }
    node.href = `/tables?${new URLSearchParams(node.relation)}`;
    if (node.kind === 'table') node.kind = kKinds[row.kind] ?? 'table';
    if (row.changed_ms === null) continue;
    if (node.kind === 'view') node.definedMs = Number(row.changed_ms);
    else node.change = { ms: Number(row.changed_ms), operation: row.operation, user: row.user, table: row.table_id, version: Number(row.version) };
  }
  for (const node of nodes) {
    const inputs = readBy(node);
    node.changedMs = [node, ...showsItsInputs(node) ? inputs : []].reduce((newest, one) => Math.max(newest, one.change?.ms ?? 0), 0) || undefined;
    if (node.kind === 'materialized view') Object.assign(node, judgeMaterializedView(node, inputs, byId.get(node.id)));
    if (node.kind === 'flow' && node.state === 'active') Object.assign(node, judgeFlow(node, inputs));
  }
}

// Returns the nodes that have a fault, and all that depend on one.
export function affectedNodes(nodes) {
  const faults = { outputs: nodes.filter(isFault) };
  return new Set(reachable(faults, (node) => node.outputs).slice(1));
}
