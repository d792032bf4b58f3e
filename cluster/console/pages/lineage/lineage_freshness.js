// How old the data of each node is, and what holds it up. Nothing here reads or draws.
import { condition, reachable, tableId } from './lineage_graph.js';

const kKinds = { v: 'view', m: 'materialized view', f: 'external table', p: 'partitioned table', S: 'sequence' };
const kWeights = { bad: 3, warn: 2, advice: 1 };

export const weightOf = (node) => kWeights[node.level] ?? 0;
export const isFault = (node) => weightOf(node) >= kWeights.warn;
export const worstFirst = (nodes) => [...nodes].sort((a, b) => weightOf(b) - weightOf(a));

const showsItsInputs = (node) => node.kind === 'view' || node.kind === 'partitioned table';

// Returns the table that has changed last among those whose rows the node reads.
function newestInput(node) {
  const tables = reachable(node, (one) => (one === node || showsItsInputs(one) ? one.inputs : [])).slice(1).filter((one) => one.change);
  return tables.reduce((newest, one) => (newest?.change.ms >= one.change.ms ? newest : one), null);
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
    if (row.changed_ms !== null) node.change = { ms: Number(row.changed_ms), operation: row.operation, user: row.user };
  }
  for (const node of nodes) {
    const input = newestInput(node);
    node.changedMs = node.change?.ms;
    if (!input) continue;
    if (showsItsInputs(node)) node.changedMs = Math.max(input.change.ms, node.changedMs ?? 0);
    if (node.kind === 'materialized view' && input.change.ms > node.changedMs) {
      Object.assign(node, condition('behind', `${input.name} has changed since the last REFRESH MATERIALIZED VIEW.`));
    }
    if (node.kind === 'flow' && node.state === 'active' && input.change.ms > (node.succeededMs ?? 0)) {
      Object.assign(node, condition('waiting', `It has not run since ${input.name} changed.\n${node.detail}`));
    }
  }
}

// Returns the nodes that have a fault, and all that depend on one.
export function affectedNodes(nodes) {
  const faults = { outputs: nodes.filter(isFault) };
  return new Set(reachable(faults, (node) => node.outputs).slice(1));
}
