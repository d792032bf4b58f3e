// The editor's tabs: their bar, the pane of the current one, and what becomes of them when the user leaves the page.
import { h } from './page.js';
import { ask, askName } from './sql_dialog.js';
import { mergeTabs, TabDocument } from './sql_document.js';
import { leave, take } from './sql_draft.js';
import { Pane } from './sql_pane.js';
import { saveQuery } from './sql_saved.js';
import { Session } from './sql_session.js';

export class EditorTabs {
  constructor({ catalog, catalogChanged }) {
    this.page = { catalog, catalogChanged, runningChanged: () => this.draw(), edit: (sql, dialect) => this.edit(sql, dialect),
      open: (query) => this.open(query), save: () => this.save() };
    this.tabs = [];
    this.list = h('ul', { 'aria-label': 'Tabs of the editor' });
    this.storage = h('small', { class: 'storage' });
    this.warning = h('p', { class: 'sql-caveats', role: 'status', hidden: true });
    this.panes = h('div', { class: 'sql-pane' });
    this.elements = [h('div', { class: 'sql-tab-bar' }, this.list,
      h('button', { class: 'new', 'aria-label': 'New tab', title: 'New tab', onclick: () => this.show(this.add({})) }, '+'),
      h('span', { class: 'end' }, this.storage, h('button', { class: 'plain', onclick: () => this.rename() }, 'Rename\u2026'),
        h('button', { class: 'plain', title: 'Ctrl+S', onclick: () => this.save() }, 'Save query\u2026'))), this.warning, this.panes];
  }

  // The elements must be in the page by now. `stored` is null if the store cannot be read.
  start(stored) {
    const left = take('tabs');
    for (const fields of mergeTabs(stored, left?.tabs ?? [])) this.add(fields);
    const lastRevision = ({ script }) => script.revisions.at(-1) ?? '';
    const newest = [...this.tabs].sort((a, b) => (lastRevision(a) < lastRevision(b) ? 1 : -1))[0];
    this.show(this.tabs.find(({ script }) => script.id === left?.current) ?? newest ?? this.add({}));
    addEventListener('beforeunload', (event) => {
      if (this.tabs.some(({ script, session }) => session.isBusy || script.isAtRisk)) event.preventDefault();
    });
    addEventListener('pagehide', () => this.suspend(), { once: true });
  }

  suspend() {
    const tabs = this.tabs.map(({ script, session }) => {
      script.store();
      return { ...script.toJSON(), session: session.suspend() };
    });
    const current = this.current.script.id;
    // If the texts are too long for the browser's storage, they come back from the store.
    if (!leave('tabs', { current, tabs })) leave('tabs', { current, tabs: tabs.map((tab) => (tab.isDirty ? tab : { ...tab, sql: '', revisions: [] })) });
  }

  add(fields) {
    let number = 1;
    while (this.tabs.some(({ script }) => script.name === `Query ${number}`)) ++number;
    const tab = {
      script: new TabDocument({ name: `Query ${number}`, dialect: this.current?.script.dialect, ...fields }, () => this.draw()),
      session: new Session(fields.session),
      button: h('button', { class: 'name', onclick: () => this.show(tab), ondblclick: () => this.rename() }),
      closer: h('button', { class: 'close', onclick: () => this.close(tab) }, '\u00d7'),
    };
    tab.item = h('li', null, tab.button, tab.closer);
    this.tabs.push(tab);
    this.list.append(tab.item);
    return tab;
  }

  show(tab) {
    if (this.current !== tab) {
      this.current = tab;
      if (tab.pane) this.panes.replaceChildren(tab.pane.element);
      tab.pane ??= new Pane(this.panes, tab.script, tab.session, this.page);
      tab.pane.code.refresh();
      tab.pane.results.refreshSaved();
    }
    this.draw();
    tab.item.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    tab.pane.code.focus();
  }

  draw() {
    for (const tab of this.tabs) {
      const { script: { name }, session, button, closer, item } = tab;
      if (button.textContent !== name) button.textContent = name;
      button.title = session.running ? `${name} (running)` : session.inTransaction ? `${name} (in a transaction)` : name;
      button.setAttribute('aria-current', tab === this.current);
      closer.setAttribute('aria-label', `Close ${name}`);
      item.classList.toggle('busy', session.isBusy);
    }
    const failed = [this.current, ...this.tabs].find(({ script }) => script.failure && !script.isRemoved)?.script;
    const warning = failed ? `${failed.name} is kept only until this browser tab is closed: ${failed.failure}` : '';
    if (this.warning.textContent !== warning) this.warning.textContent = warning;
    this.warning.hidden = !failed;
    this.storage.textContent = this.tabs.some(({ script }) => script.isDirty && !script.failure) ? 'Storing\u2026' : failed ? 'Not stored' : 'Stored';
  }

  // Adds a statement to the current tab, or to a new one if it has another dialect.
  edit(sql, dialect) {
    if (this.current.script.dialect !== dialect) this.show(this.add({ dialect }));
    this.current.pane.code.append(sql);
  }

  open({ name, sql, dialect }) {
    const same = this.tabs.find(({ script }) => script.name === name && script.sql === sql && script.dialect === dialect);
    this.show(same ?? this.add({ name, sql, dialect, isDirty: true }));
  }

  rename() {
    const { script } = this.current;
    askName({ title: 'Rename the tab', verb: 'Rename', name: script.name, act: (name) => script.edit({ name }) });
  }

  save() {
    const { script, pane } = this.current;
    saveQuery(script, (name) => {
      script.edit({ name });
      pane.results.refreshSaved();
    });
  }

  close(tab) {
    const { script, session } = tab;
    const act = async () => {
      await script.remove();
      session.close();
      tab.pane?.results.clear('');
      tab.item.remove();
      const at = this.tabs.indexOf(tab);
      this.tabs = this.tabs.filter((other) => other !== tab);
      this.show(tab === this.current ? this.tabs[at] ?? this.tabs.at(-1) ?? this.add({}) : this.current);
    };
    if (script.sql === '' && script.revisions.length === 0 && !session.id) return act();
    return ask({ title: `Close ${script.name}?`, verb: 'Close the tab', kind: 'danger', act, closed: () => this.current.pane.code.focus() },
      h('p', null, 'Its text is deleted. Saved queries and the history stay.'),
      session.id && h('p', null, 'Its session ends, with any running statement, open transaction and temporary tables.'));
  }
}
