// Questions to the reader, and what is told to them at the foot of the page.
import { h } from './page.js';

function inputOf({ name, value = '', type = 'text', options, label, ...rest }) {
  if (options) return h('select', { name, ...rest }, options.map(([key, text]) => h('option', { value: key, selected: key === value }, text)));
  return h('input', { name, type, autocomplete: 'off', spellcheck: 'false', ...rest, ...(type === 'checkbox' ? { checked: value } : { value }) });
}

// Fields: [{name, label, value, type, pattern, title}], or with `options: [[value, text]]` a choice. `act` gets their values; what it throws
// is shown, and the question stays open. `other: {button, act}` is a second, dangerous answer. Resolves to whether it was done.
export function ask({ title, text = null, fields = [], button, danger = false, act, other = null }) {
  // Some questions come after a request, and meanwhile their button can be pressed again.
  if (document.querySelector('dialog[open]')) return Promise.resolve(false);
  return new Promise((resolve) => {
    const problem = h('p', { class: 'bad', role: 'alert' });
    const inputs = fields.map((field) => {
      const input = inputOf(field);
      return { input, row: h('label', null, field.type === 'checkbox' ? [input, ' ', field.label] : [field.label, input]) };
    });
    const answer = async (does) => {
      const set = (disabled) => { for (const one of answers) one.disabled = disabled; };
      set(true);
      problem.replaceChildren();
      try {
        await does(Object.fromEntries(inputs.map(({ input }) => [input.name, input.type === 'checkbox' ? input.checked : input.value])));
        dialog.close('done');
      } catch (error) {
        problem.replaceChildren(sentence(error.message));
      }
      set(false);
    };
    // Enter means the first answer, never the dangerous one.
    const answers = [h('button', { class: danger ? 'danger' : 'main' }, button)];
    if (other) answers.unshift(h('button', { type: 'button', class: 'danger', onclick: () => answer(other.act) }, other.button));
    const dialog = h('dialog', { 'aria-labelledby': 'question' }, h('form', { onsubmit: (event) => { event.preventDefault(); answer(act); } },
      h('h2', { id: 'question' }, title), text && h('p', null, text), inputs.map(({ row }) => row), problem,
      h('div', { class: 'tools' }, h('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel'), answers)));
    const before = document.activeElement;
    dialog.addEventListener('close', () => {
      dialog.remove();
      before?.focus();
      resolve(dialog.returnValue === 'done');
    });
    document.body.append(dialog);
    dialog.showModal();
    const first = inputs.find(({ input }) => input.type !== 'checkbox')?.input;
    first?.focus();
    first?.select?.();
  });
}

export function sentence(text) {
  const begun = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(begun) ? begun : `${begun}.`;
}

const kShownMs = 6000;
const notices = h('ul', { id: 'notices', 'aria-label': 'Notices', 'aria-live': 'polite' });
document.querySelector('main').append(notices);

// kind: 'good' (goes by itself), 'bad' or 'work' (stay). Returns the entry.
export function notice(kind, ...content) {
  const entry = h('li', { class: kind }, h('span', { class: 'what' }, content));
  const close = h('button', { class: 'plain', onclick: () => entry.remove() }, 'Dismiss');
  if (kind !== 'work') entry.append(close);
  notices.append(entry);
  if (kind === 'good') setTimeout(() => { if (!entry.contains(document.activeElement)) entry.remove(); }, kShownMs);
  return entry;
}
