// What the pages are made with: elements from values, changes in place, and figures in words. Text becomes text nodes, never markup.

const kSvg = new Set(['svg', 'rect', 'path', 'title', 'foreignObject']);

// h('a', {href: '/', onclick: f}, 'text', [more, nodes], null)
export function h(tag, attributes, ...children) {
  const element = kSvg.has(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value === false || value === null || value === undefined) continue;
    if (name.startsWith('on')) element.addEventListener(name.slice(2), value);
    else element.setAttribute(name, value === true ? '' : value);
  }
  element.append(...children.flat(Infinity).filter((child) => child !== null && child !== undefined && child !== false));
  return element;
}

// Makes the content of `from` that of `to`, and touches only what differs: focus, selection and scrolling stay, nothing flickers.
export function morph(from, to) {
  const wanted = [...to.childNodes];
  wanted.forEach((node, at) => {
    const there = from.childNodes[at];
    if (!there) return from.append(node);
    if (there.nodeName !== node.nodeName) return there.replaceWith(node);
    if (node.nodeType !== Node.ELEMENT_NODE) {
      if (there.data !== node.data) there.data = node.data;
      return;
    }
    for (const { name } of [...there.attributes]) if (!node.hasAttribute(name)) there.removeAttribute(name);
    for (const { name, value } of node.attributes) if (there.getAttribute(name) !== value) there.setAttribute(name, value);
    morph(there, node);
  });
  while (from.childNodes.length > wanted.length) from.lastChild.remove();
}

export const count = (number) => number.toLocaleString('en');
// count of things in words: "1 block", "2,000 blocks"
export const many = (number, one, more = one + 's') => `${count(number)} ${number === 1 ? one : more}`;

export function bytes(number) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let at = 0;
  for (; number >= 1024 && at + 1 < units.length; ++at) number /= 1024;
  return `${at === 0 || number >= 100 ? Math.floor(number) : number.toFixed(1)} ${units[at]}`;
}

export function duration(ms) {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86400)} days`;
}

// In UTC, like the times that the servers write, and in an order that sorts.
export function time(ms) {
  const at = new Date(ms);
  const two = (number) => String(number).padStart(2, '0');
  return `${at.getUTCFullYear()}-${two(at.getUTCMonth() + 1)}-${two(at.getUTCDate())} ${two(at.getUTCHours())}:${two(at.getUTCMinutes())}:${two(at.getUTCSeconds())}`;
}

// Parts are [share from 0 to 1, class]; `label` tells it to those who do not see it; none: it is only there for the eye.
export function bar(label, ...parts) {
  let from = 0;
  const said = label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': 'true' };
  return h('svg', { class: 'bar', ...said }, parts.map(([share, kind]) => {
    const rectangle = h('rect', { class: kind, x: `${(from * 100).toFixed(2)}%`, width: `${(share * 100).toFixed(2)}%`, height: '100%' });
    from += share;
    return rectangle;
  }));
}
