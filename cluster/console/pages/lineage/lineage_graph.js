// The graph of the data's path, put together from what each service has answered. Nothing here reads or draws.
//
// A node has a `kind` and a `name`, `inputs` and `outputs`, and perhaps a `state` with its `level`, a `detail` and a page (`href`).
// The level is 'bad' or 'warn' for a fault, and 'advice' for another reason why data may be old.
import { bytes, duration } from './page.js';
import { fixedPartOf, overlappingPaths, plainPath } from './lineage_paths.js';

const kMaxLagMs = 60_000;
const kLevels = new Map(Object.entries({
  bad: ['failed', 'failing', 'unreadable'],
  warn: ['paused', 'stopped', 'killed', 'late', 'disabled', 'held up', 'not answering', 'behind', 'not populated', 'partly failed'],
  advice: ['waiting', 'ended', 'starting', 'copying', 'unknown'],
}).flatMap(([level, states]) => states.map((state) => [state, level])));

export const tableId = ({ schema, name }) => JSON.stringify([schema, name]);
export const condition = (state, detail) => ({ state, level: kLevels.get(state) ?? 'good', detail });

// Reads TABLE or SCHEMA.TABLE, as docs/reference/patterns.md has it, without a version after @.
export function parseTableName(text) {
  const [, schema = 'public', name] = /^(?:("(?:[^"]|"")*"|[^".][^.]*)\.)?(.*?)(?:@\d+)?$/s.exec(text);
  const unquoted = (part) => (/^".*"$/s.test(part) ? part.slice(1, -1).replaceAll('""', '"') : part);
  return { schema: unquoted(schema), name: unquoted(name) };
}

function connect(from, to) {
  from.outputs.add(to);
  to.inputs.add(from);
}

export class Graph {
  nodes = new Map();

  // A part is missing if its service is.
  constructor({ sql, flows, streams, ingest }) {
    if (sql) this.#addRelations(sql);
    if (sql) this.#addSubscriptions(sql);
    for (const flow of flows?.flows ?? []) this.#addFlow(flow);
    for (const stream of streams?.streams ?? []) this.#addStream(stream);
    for (const entry of ingest?.tables ?? []) this.#addIngest(entry);
    for (const row of sql?.table_sources ?? []) this.#addTableSource(row);
    const paths = [...this.nodes.values()].filter((node) => node.kind === 'path');
    const written = paths.filter((node) => node.inputs.size > 0), read = paths.filter((node) => node.outputs.size > 0);
    for (const [from, to] of overlappingPaths(written, read)) connect(from, to);
  }

  table({ schema, name }) {
    const node = this.#node('table', `${schema}.${name}`, tableId({ schema, name }));
    node.relation ??= { schema, name };
    return node;
  }

  #node(kind, name, id = `${kind} ${name}`) {
    const known = this.nodes.get(id);
    if (known) return known;
    const node = { id, kind, name, inputs: new Set(), outputs: new Set() };
    this.nodes.set(id, node);
    return node;
  }

  #data({ kind, name }, user) {
    if (kind === 'table') return this.table(parseTableName(name));
    if (kind !== 'path') return this.#node(kind, name);
    if (name.startsWith('kafka://')) return this.#node('topic', name.split('/').at(-1));
    const node = this.#node(kind, plainPath(name, user));
    if (node.name.startsWith('/')) node.href = `/explorer${encodeURIComponent(fixedPartOf(node.name)).replaceAll('%2F', '/')}`;
    return node;
  }

  // What a process both reads and writes is only its output. A stream's lists come from a file that its owner can change.
  #addProcess(node, { reads, writes }, user) {
    const data = (list) => (Array.isArray(list) ? list : [])
      .filter((one) => typeof one?.name === 'string' && typeof one.kind === 'string').map((one) => this.#data(one, user));
    for (const output of data(writes)) connect(node, output);
    for (const input of data(reads)) if (!node.outputs.has(input)) connect(input, node);
  }

  #addRelations({ sources, continuous_views: views }) {
    for (const row of sources) {
      const source = row.source_location === null ? this.table({ schema: row.source_schema, name: row.source_name })
        : this.#data({ kind: 'path', name: row.source_location });
      connect(source, Object.assign(this.table(row), { storesRows: row.is_table }));
    }
    for (const view of views) {
      Object.assign(this.table(view), { kind: 'continuous view' },
        view.state === null ? condition('unknown', 'Only its owner may see whether it runs.') : condition(view.state, view.error));
    }
  }

  // What a flow's statement has read is already drawn through the flow.
  #addTableSource(row) {
    const table = this.table(row), source = this.table({ schema: row.source_schema, name: row.source_name });
    (table.sourceVersions ??= new Set()).add(Number(row.version));
    if (![...table.inputs].some((one) => one.kind === 'flow' && one.inputs.has(source))) connect(source, table);
  }

  #addSubscriptions({ subscriptions, subscribed_tables: tables }) {
    for (const { name, state, error, lag_ms: lag } of subscriptions) {
      Object.assign(this.#node('subscription', name), condition(state === 'running' && lag > kMaxLagMs ? 'behind' : state, error),
        { href: '/streams', figure: lag !== null && `lag ${duration(lag)}` });
    }
    for (const row of tables) {
      connect(this.#node('subscription', row.subscription), this.table(row));
      if (row.state !== 'ready') Object.assign(this.table(row), condition(row.state, row.error));
    }
  }

  #addFlow(flow) {
    const node = Object.assign(this.#node('flow', flow.name), condition(flow.state, flow.why.trim()),
      { href: `/flows/${encodeURIComponent(flow.name)}`, succeededMs: flow.succeeded_ms, startedMs: flow.started_ms });
    if (flow.opaque_steps.length > 0) node.gap = `These steps may use further data: ${flow.opaque_steps.join(', ')}.`;
    this.#addProcess(node, flow, flow.owner);
  }

  #addStream({ id, name, user, folder, state, detail, lag_ms: lag, lineage, lineage_error: error }) {
    const shown = { stuck: 'held up', silent: 'not answering', flowing: 'running' }[state] ?? state;
    const advice = ['stopped', 'killed', 'failed'].includes(state) && `tusk stream restart ${folder} continues it.`;
    const node = Object.assign(this.#node('stream', name, `stream ${folder}`), condition(shown, [detail, advice].filter(Boolean).join('\n')),
      { href: id && `/jobs/${encodeURIComponent(id)}`, figure: lag !== undefined && `lag ${duration(lag)}` });
    if (error) node.gap = `Its data is not known: ${error}.`;
    this.#addProcess(node, lineage ?? {}, user);
  }

  #addIngest({ table: folder, problem, backlog_bytes: backlog }) {
    // docs/sql/differences.md says how a name that cannot be a directory's is escaped.
    const [schema, name] = folder.split('/').slice(-2).map((part) => (part.startsWith('.name-') ? unescape(part.slice('.name-'.length)) : part));
    const node = Object.assign(this.#node('ingest', `into ${name}`, `ingest ${folder}`), condition(problem ? 'failing' : 'running', problem),
      { href: '/ingest', figure: backlog > 0 && `${bytes(backlog)} not flushed` });
    connect(node, this.table({ schema, name }));
  }
}

// Returns `start` and what can be reached from it, the nearest first.
export function reachable(start, neighbors) {
  const found = new Set([start]);
  for (const node of found) for (const next of neighbors(node)) found.add(next);
  return [...found];
}
