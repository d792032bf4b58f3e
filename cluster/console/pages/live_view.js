// What the views of the cluster's state share: reading from the console, drawing again every few seconds, notes and tables.
import { count, h, morph, time } from './page.js';

const kEveryMs = 5000;
const kMaxRows = 500;

// A failure is an Error with the server's sentence and its `status`.
export async function getJson(address, options) {
  let answer;
  try {
    answer = await fetch(address, { cache: 'no-store', ...options });
  } catch {
    throw new Error('The console does not answer.');
  }
  if (!answer.ok) throw Object.assign(new Error((await answer.text()).trim()), { status: answer.status });
  return answer.json();
}

// `key` is the role of a daemon, or the address of its pages.
export const statusOf = (key) => getJson(`/daemons/${key}/status.json`);

// Calls `work` now, and again a few seconds after each end while the page is visible.
export async function repeat(work) {
  await work();
  const again = () => (document.hidden ? document.addEventListener('visibilitychange', again, { once: true }) : repeat(work));
  setTimeout(again, kEveryMs);
}

// Commands stand between backquotes.
export const withCommands = (text) => text.split('`').map((part, at) => (at % 2 === 1 ? h('code', null, part) : part));

export const note = (level, what, ...paragraphs) =>
  h('li', { class: level }, h('strong', null, what), paragraphs.filter(Boolean).map((one) => h('p', null, one)));
export const notes = (...items) => h('ul', { class: 'notes', 'aria-label': 'Health' }, items);

// A service that the cluster lacks is no fault.
export const failureNote = (error) =>
  (error.status === 404 ? note('advice', 'Not running.', withCommands(error.message)) : note('bad', 'No answer.', withCommands(error.message)));

// Takes [name, value] pairs.
export const figures = (...pairs) => h('dl', { class: 'figures' },
  pairs.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', null, typeof value === 'number' ? count(value) : value))));

export const moment = (ms) => h('time', { datetime: new Date(ms).toISOString() }, time(ms));
export const colored = (level, text) => h('span', { class: `word ${level}` }, text);
export const millis = (ms) => (ms < 1000 ? `${Math.round(ms)} ms` : `${count(Math.round(ms / 100) / 10)} s`);

// A column is [heading, function from a row to the content of its cell, class]. The first names the row.
export function table(title, columns, rows, empty) {
  const cell = (row) => ([, content, kind], at) => h(at === 0 ? 'th' : 'td', { scope: at === 0 && 'row', class: kind }, content(row));
  return [
    h('h2', null, `${title} (${count(rows.length)})`),
    rows.length === 0 ? h('p', { class: 'muted' }, withCommands(empty))
      : h('div', { class: 'wide', role: 'region', tabindex: '0', 'aria-label': title }, h('table', { class: 'listed' },
        h('thead', null, h('tr', null, columns.map(([heading, , kind]) => h('th', { scope: 'col', class: kind === 'n' && kind }, heading)))),
        h('tbody', null, rows.slice(0, kMaxRows).map((row) => h('tr', null, columns.map(cell(row))))))),
    rows.length > kMaxRows && h('p', { class: 'muted' }, `These are the first ${kMaxRows}.`),
  ];
}

// Takes [address, text] pairs of related views.
export const tabs = (...links) => h('nav', { class: 'tabs', 'aria-label': 'Related views' }, h('ul', null,
  links.map(([href, text]) => h('li', null, h('a', { href, 'aria-current': href === location.pathname && 'page' }, text)))));

// Returns an element that shows what `load` resolves to, or why it failed. It never shows old figures as if they were current.
export function live(load) {
  const part = h('div', { 'aria-busy': 'true' });
  repeat(async () => {
    morph(part, h('div', null, await load().catch((error) => notes(failureNote(error)))));
    part.removeAttribute('aria-busy');
  });
  return part;
}

export function show(title, ...parts) {
  const view = document.getElementById('view');
  view.append(h('h1', null, title), ...parts);
  view.removeAttribute('aria-busy');
}
