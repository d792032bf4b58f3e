// Links a daemon's own page to the console, and tells a page whether the console shows it.
import { consoleAddress } from './console_address.js';
import { h } from './page.js';

// The console's header names its user. On a daemon's own page this is undefined.
export const consoleUser = document.querySelector('body > header').dataset.user;

// Returns the address of the page of the daemon at "host:port".
export const daemonPage = (address) => (consoleUser ? `/daemons/${address}/` : `http://${address}/`);

if (consoleAddress && !consoleUser) {
  document.querySelector('body > header nav ul').append(h('li', null, h('a', { href: consoleAddress }, 'Console')));
}
