// The small dialogs of the SQL views.
import { h } from './page.js';
import { problem } from './sql_parts.js';

// The button `verb` calls `act`. The dialog shows what that throws, and stays open also if it returns false. Without `verb`, the dialog
// only shows its content.
export function ask({ title, verb, act, kind = 'main', closed }, ...content) {
  const errors = h('div');
  const submit = async (event) => {
    event.preventDefault();
    if (dialog.hasAttribute('aria-busy')) return;
    dialog.setAttribute('aria-busy', 'true');
    errors.replaceChildren();
    try {
      if (await act() !== false) dialog.close();
    } catch (error) {
      errors.replaceChildren(problem(error));
    }
    dialog.removeAttribute('aria-busy');
  };
  const dialog = h('dialog', { class: 'sql-dialog', 'aria-label': title, onclose: () => { dialog.remove(); closed?.(); } },
    h('form', { onsubmit: submit }, h('h2', null, title), content, errors, h('div', { class: 'tools' },
      h('button', { type: 'button', onclick: () => dialog.close() }, verb ? 'Cancel' : 'Close'), verb && h('button', { class: kind }, verb))));
  document.body.append(dialog);
  dialog.showModal();
}

// `act` gets the name.
export function askName({ name, act, ...options }, ...content) {
  const input = h('input', { value: name, required: true, maxlength: 100, pattern: '.*\\S.*', autocomplete: 'off' });
  ask({ ...options, act: () => act(input.value.trim()) }, h('label', null, 'Name', input), content);
  input.select();
}
