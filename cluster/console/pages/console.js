// The user's name in the header of every view. In a cluster that is not secured, its button changes the name.
import './console_actions.js';
import { h } from './page.js';

const header = document.querySelector('body > header');
export const user = header.dataset.user;
export const secured = 'secured' in header.dataset;

function chooseUser() {
  const name = h('input', { value: user, required: true, maxlength: 64, pattern: '[^\\s:]+',
    title: 'A name without spaces and colons', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' });
  const save = (event) => {
    event.preventDefault();
    // The server takes at most 64 bytes, and no control characters.
    if (new TextEncoder().encode(name.value).length > 64 || /\p{Cc}/u.test(name.value)) {
      name.setCustomValidity('A name has at most 64 bytes, and no control characters.');
      return name.reportValidity();
    }
    document.cookie = `tusk_user=${encodeURIComponent(name.value)}; path=/; max-age=31536000; samesite=lax`;
    location.reload();
  };
  name.addEventListener('input', () => name.setCustomValidity(''));
  const dialog = h('dialog', { 'aria-labelledby': 'user-title', onclose: () => dialog.remove() },
    h('form', { onsubmit: save },
      h('h2', { id: 'user-title' }, 'Change user'),
      h('p', null, 'This cluster is not secured, so it trusts the name that you give.'),
      h('label', null, 'User name', name),
      h('div', { class: 'tools' },
        h('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel'), h('button', { class: 'main' }, 'Change'))));
  document.body.append(dialog);
  dialog.showModal();
  name.select();
}

header.append(secured ? h('span', { class: 'user muted' }, `You are ${user}`)
  : h('button', { class: 'user plain', onclick: chooseUser }, `You are ${user}`));
