// What the browsers of rows and znodes share. Their state is in the address, so that links and the back button work.
import { h } from './page.js';
import { note, notes, withCommands } from './live_view.js';

export const query = Object.fromEntries(new URLSearchParams(location.search));
export const addressOf = (parameters) => `?${new URLSearchParams(Object.entries(parameters).filter(([, value]) => value))}`;

export const field = (label, name, attributes) => h('label', null, label, ' ',
  h('input', { name, value: query[name], autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', ...attributes }));

// console_actions.js submits it.
export const searchForm = (label, verb, ...fields) =>
  h('form', { class: 'tools console-only', role: 'search', 'aria-label': label }, fields, h('button', null, verb));

// `next` is the value of the parameter `name` for the next page, if there is one.
export const pager = (name, next) => h('p', { class: 'tools pager' },
  query[name] && h('a', { class: 'button', href: addressOf({ ...query, [name]: '' }) }, 'First page'),
  next && h('a', { class: 'button', href: addressOf({ ...query, [name]: next }) }, 'Next page'));

// Returns an element that shows what `load` resolves to, or why it failed.
export function loadOnce(failure, load) {
  const part = h('div', { 'aria-busy': 'true' }, h('p', { class: 'muted' }, 'Reading\u2026'));
  load().catch((error) => notes(note('bad', failure, withCommands(error.message)))).then((content) => {
    part.replaceChildren(h('div', null, content));
    part.removeAttribute('aria-busy');
  });
  return part;
}
