// The files of the DFS: /explorer/PATH is the page of a directory or file. Links between pages change the view in place.
import { count, h, many } from './page.js';
import { consoleUser } from './console_link.js';
import { notice, sentence } from './dialog.js';
import * as actions from './actions.js';
import { chosen, dropped } from './dropped.js';
import { blocks, preview, properties } from './file_view.js';
import { Listing } from './listing.js';
import { follow, inSnapshot, kBase, nameOf, pageOf, parent } from './paths.js';
import { changeErasurePolicy, changePolicy } from './policy.js';
import { allowSnapshots, pastNote, snapshots } from './snapshots.js';
import { upload } from './uploads.js';
import { contentAddress, get, stat, statLink, user } from './webhdfs.js';

const view = document.getElementById('view');
const userButton = h('button', { class: 'plain', title: 'Who you are to the file system', onclick: () => actions.changeUser(() => render(false)) });
if (!consoleUser) document.querySelector('body > header').append(userButton);

function here() {
  const path = decodeURIComponent(location.pathname.slice(kBase.length)).replace(/\/+$/, '') || '/';
  return { path, after: new URLSearchParams(location.search).get('after') ?? '' };
}

function go(path) {
  const target = pageOf(path);
  if (target !== location.pathname + location.search) history.pushState(null, '', target);
  return render(true);
}

// Where one is: every directory above is a link.
function pathLine(path) {
  const names = path.split('/').filter((name) => name !== '');
  const parts = [names.length === 0 ? h('b', null, '/') : h('a', { href: pageOf('/'), 'aria-label': 'Root' }, '/')];
  names.forEach((name, at) => {
    const last = at === names.length - 1;
    if (at > 0) parts.push(h('span', { class: 'slash' }, '/'));
    parts.push(last ? h('b', null, name) : h('a', { href: pageOf(`/${names.slice(0, at + 1).join('/')}`) }, name));
  });
  return h('h1', { class: 'path', tabindex: '-1', 'aria-label': path }, parts);
}

// `link`: what lies at the path itself; `status`: where that leads, if it is a symbolic link. Null: nowhere.
function pathButtons(path, link, status) {
  const button = (text, act, kind) => h('button', { class: kind, onclick: act }, text);
  return [
    path !== '/' && button('Rename', () => actions.rename(path, go)),
    status && [
      button('Permissions', () => actions.changeMode(path, status, go)),
      button('Owner', () => actions.changeOwner(path, status, go)),
      status.type === 'FILE' && button('Replicas', () => actions.changeReplication(path, status, go)),
      button('Storage policy', () => changePolicy(path, status, go)),
      link.type === 'DIRECTORY' && button('Erasure coding', () => changeErasurePolicy(path, go)),
      link.type === 'DIRECTORY' && button(link.snapshotEnabled ? 'No more snapshots' : 'Allow snapshots', () => allowSnapshots(path, link.snapshotEnabled, go)),
    ],
    path !== '/' && button('Delete', () => actions.erase([{ path, status: link }], go), 'away'),
  ];
}

const before = new Map();  // of the pages of directories that were seen: the one before each

// Files or one folder, as the browser lets choose them.
function chooser(text, directory, kind, attributes) {
  const input = h('input', { type: 'file', hidden: true, ...attributes, onchange: () => { store(directory, chosen(input.files)); input.value = ''; } });
  return [h('button', { class: kind, onclick: () => input.click() }, text), input];
}

async function directoryPage(path, link, status, after) {
  const past = inSnapshot(path);
  const { DirectoryListing } = await get(path, 'LISTSTATUS_BATCH', after ? { startAfter: after } : {});
  const files = DirectoryListing.partialListing.FileStatuses.FileStatus;
  const more = DirectoryListing.remainingEntries > 0;
  const listing = new Listing(path, files, past ? null : (entries) => actions.erase(entries, go));
  const tools = h('div', { class: 'tools' },
    files.length > 0 && listing.filter, listing.erase,
    !past && h('div', { class: 'end' }, chooser('Upload files', path, 'main', { multiple: true, 'aria-label': 'Files to upload' }),
      chooser('Upload folder', path, null, { webkitdirectory: true, 'aria-label': 'Folder to upload' }),
      h('button', { onclick: () => actions.makeFolder(path, go) }, 'New folder')));
  const last = files.at(-1)?.pathSuffix;
  const pages = (label) => (after || more) && h('nav', { class: 'pages', 'aria-label': label },
    h('span', null, files.length === 0 ? 'Nothing comes after this.' : `${count(files.length)} of ${many(status.childrenNum, 'entry', 'entries')}: ${files[0].pathSuffix} to ${last}`),
    after && h('a', { href: pageOf(path) }, 'First page'),
    after && before.has(pageOf(path, after)) && h('a', { href: before.get(pageOf(path, after)), rel: 'prev' }, 'Previous page'),
    more && h('a', { href: pageOf(path, last), rel: 'next' }, 'Next page'));
  if (more) before.set(pageOf(path, last), pageOf(path, after));
  const about = h('details', { ontoggle: async () => {
    if (about.open && about.children.length === 1) about.append(await properties(path, status), h('div', { class: 'tools' }, !past && pathButtons(path, link, status)));
  } }, h('summary', null, 'About this folder'));
  const empty = files.length === 0 && !after;
  return [tools, pages('Parts of this folder'),
    empty ? h('p', { class: 'empty' }, past ? 'This folder is empty.' : 'This folder is empty. Drop files here to store them.') : listing.element,
    pages('Parts of this folder, again'), link.snapshotEnabled && snapshots(path), about];
}

async function filePage(path, link, status) {
  const [known, where] = await Promise.all([properties(path, status), blocks(path).catch((error) => h('p', { class: 'bad' }, sentence(error.message)))]);
  return [
    h('div', { class: 'tools' }, h('a', { class: 'button', href: contentAddress(path), download: nameOf(path) }, 'Download'), !inSnapshot(path) && pathButtons(path, link, status)),
    h('div', { class: 'facts' }, known, h('section', null, h('h2', null, 'Blocks'), where)),
    h('h2', null, 'Content'), preview(path, status.length),
  ];
}

// The page of a symbolic link is that of what it leads to, as everywhere in a path; above it stands where that is.
async function pageFor({ path, after }) {
  const link = await statLink(path);
  const isLink = link.type === 'SYMLINK';
  const notes = [
    isLink && h('p', null, 'A symbolic link to ', h('a', { href: pageOf(follow(path, link.symlink)) }, link.symlink), '. Rename and Delete mean the link itself.'),
    inSnapshot(path) && pastNote(path),
  ];
  try {
    const status = isLink ? await stat(path) : link;
    return [notes, await (status.type === 'DIRECTORY' ? directoryPage(path, link, status, after) : filePage(path, link, status))];
  } catch (error) {
    if (!isLink) throw error;
    return [notes, h('p', { role: 'alert' }, error.kind === 'FileNotFoundException' ? 'There is nothing where it leads.' : sentence(error.message)), !inSnapshot(path) && h('div', { class: 'tools' }, pathButtons(path, link, null))];
  }
}

let latest = 0;  // of renderings: an answer that comes late must not replace a newer page
async function render(moved) {
  const turn = ++latest;
  let path = '/';
  let content;
  view.setAttribute('aria-busy', 'true');
  try {
    const place = here();
    path = place.path;
    content = await pageFor(place);
  } catch (error) {
    content = h('p', { role: 'alert', class: 'empty' }, sentence(error.message), path !== '/' && [' ', h('a', { href: pageOf(parent(path)) }, 'Go up')]);
  }
  if (turn !== latest) return;
  userButton.textContent = `You are ${user()}`;
  document.title = `${nameOf(path) || '/'} - Tusk files`;
  view.replaceChildren(pathLine(path), ...[content].flat(Infinity).filter(Boolean));
  view.removeAttribute('aria-busy');
  if (moved) view.querySelector('h1').focus({ preventScroll: true });
}

function store(directory, things) {
  upload(directory, things, () => { if (here().path === directory) render(false); });
}

document.addEventListener('click', (event) => {
  const link = event.target.closest('a');
  if (!link || link.origin !== location.origin || link.hasAttribute('download')) return;
  if (link.pathname !== kBase && !link.pathname.startsWith(`${kBase}/`)) return;
  if (event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  history.pushState(null, '', link.href);
  scrollTo(0, 0);
  render(true);
});
addEventListener('popstate', () => render(true));

let over = 0;  // elements under the files that are dragged
const hasFiles = (event) => event.dataTransfer?.types.includes('Files');
const shade = (by) => { over = by === 0 ? 0 : over + by; document.body.classList.toggle('dropping', over > 0); };
addEventListener('dragenter', (event) => { if (hasFiles(event)) shade(1); });
addEventListener('dragleave', (event) => { if (hasFiles(event)) shade(-1); });
addEventListener('dragover', (event) => { if (hasFiles(event)) event.preventDefault(); });
addEventListener('drop', async (event) => {
  if (!hasFiles(event)) return;
  event.preventDefault();
  shade(0);
  const read = dropped(event.dataTransfer);
  const { path } = here();
  try {
    const status = await stat(path).catch(() => null);
    if (status?.type !== 'DIRECTORY' || inSnapshot(path)) throw new Error('files can be stored in folders of the present only; go to one, and drop them there');
    store(path, await read());
  } catch (error) {
    notice('bad', sentence(error.message));
  }
});

render(false);
