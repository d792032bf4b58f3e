// Draws nodes and their edges. Each box is a link that makes its node the subject of the page.
import { duration, h } from './page.js';
import { reachable } from './lineage_graph.js';
import { kBox, layOut } from './lineage_layout.js';

const kProcesses = new Set(['flow', 'stream', 'subscription', 'ingest']);

export const addressOf = (node) => `/lineage?${new URLSearchParams(node.relation ?? { node: node.id })}`;
export const ago = (ms) => `${duration(Math.max(Date.now() - ms, 0))} ago`;

export function freshnessOf({ changedMs, succeededMs, figure, kind }) {
  if (kind === 'flow') return succeededMs ? `succeeded ${ago(succeededMs)}` : 'no run has succeeded';
  return changedMs ? `changed ${ago(changedMs)}` : figure || '';
}

function box({ node, x, y }, { subject, affected }) {
  const isMarked = affected.has(node) && (node.level ?? 'good') === 'good';
  const classes = ['box', isMarked ? 'affected' : node.level, kProcesses.has(node.kind) && 'process'].filter(Boolean).join(' ');
  return h('foreignObject', { x: x - kBox.width / 2, y, ...kBox },
    h('a', { href: addressOf(node), class: classes, title: node.name, 'aria-current': node === subject && 'page' },
      h('span', null, h('small', null, node.kind), ' ', h('small', { class: 'state' }, isMarked ? 'affected' : node.state)), ' ',
      h('b', null, node.name), ' ', h('small', null, freshnessOf(node))));
}

function arrow({ from, to, places, isUpwards }, { affected }) {
  const curves = places.slice(1).map((place, at) => {
    const middle = (places[at].y + kBox.height + place.y) / 2;
    return `C${places[at].x},${middle} ${place.x},${middle - 6} ${place.x},${place.y - 6}v${place.node ? 6 : kBox.height + 6}`;
  });
  const start = `M${places[0].x},${places[0].y + kBox.height}`;
  const head = isUpwards ? `${start}m-4,6l4,-6l4,6` : 'm-4,-6l4,6l4,-6';
  return h('path', { d: start + curves.join('') + head, class: affected.has(from) ? 'affected' : '' },
    h('title', {}, `${from.name} \u2192 ${to.name}`));
}

// Nodes that are not connected get separate pictures, which wrap like words.
export function drawing(nodes, marks) {
  const left = new Set(nodes);
  const pictures = [];
  for (const first of left) {
    const part = reachable(first, (node) => [...node.inputs, ...node.outputs].filter((one) => left.has(one)));
    for (const node of part) left.delete(node);
    const { width, height, boxes, edges } = layOut(part);
    pictures.push(h('div', null, h('svg', { width, height }, ...edges.map((edge) => arrow(edge, marks)), ...boxes.map((one) => box(one, marks)))));
  }
  return h('section', { class: 'lineage', 'aria-label': 'Graph' }, pictures);
}
