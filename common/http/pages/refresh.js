// Keeps a page that the server has written up to date: asks for it again, and changes what differs.
import './console_link.js';
import { h, morph, time } from './page.js';

const kEveryMs = 5000;
const main = document.querySelector('main');

async function refresh() {
  if (!document.hidden) {
    try {
      const answer = await fetch(location.href, { cache: 'no-store', redirect: 'manual' });
      // A master that has become a standby redirects to another host, which a script may not ask.
      if (answer.type === 'opaqueredirect') location.reload();
      if (answer.status >= 500) throw new Error(`status ${answer.status}`);
      const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
      if (answer.ok) morph(main, page.querySelector('main'));
    } catch {
      if (!main.querySelector('.silent')) {
        main.prepend(h('p', { class: 'silent bad', role: 'status' }, `No answer since ${time(Date.now())}; the figures are older.`));
      }
    }
  }
  setTimeout(refresh, kEveryMs);
}
setTimeout(refresh, kEveryMs);
