// The schemas and their tables as a tree with a search field. It asks only for what is open, a page at a time.
import { count, h } from './page.js';
import { get } from './sql_api.js';
import { problem } from './sql_parts.js';

const kPageTables = 200, kTypingMs = 120;

// A node has `key`, `kind` and `label`, and may have `detail`, `table`, `column`, and load(), which returns its children.
export class CatalogTree {
  // `choose` gets the node on which Enter was pressed. With `columns`, a function of a table, a click opens a table and a double
  // click chooses it.
  constructor({ choose, columns = null, openSchema = 'public' }) {
    Object.assign(this, { choose, columns, open: new Set([JSON.stringify([openSchema])]), roots: [], shown: [], loads: 0 });
    let timer;
    this.search = h('input', {
      type: 'search', placeholder: 'Search tables', 'aria-label': 'Search tables', spellcheck: 'false',
      oninput: () => {
        clearTimeout(timer);
        this.list.setAttribute('aria-busy', 'true');
        timer = setTimeout(() => this.reload(), kTypingMs);
      },
      onkeydown: (event) => {
        if (event.key !== 'ArrowDown') return;
        event.preventDefault();
        this.focus(this.shown[0]);
      },
    });
    this.list = h('div', { role: 'tree', 'aria-label': 'Schemas and tables', onkeydown: (event) => this.press(event) });
    this.note = h('div', { class: 'note', role: 'status' });
    this.element = h('div', { class: 'sql-tree' }, this.search, this.note, this.list);
  }

  async reload() {
    const load = ++this.loads, search = this.search.value.trim();
    let roots = [], note = '';
    this.list.setAttribute('aria-busy', 'true');
    try {
      if (search) {
        roots = await this.tableNodes({ search }, 0);
        if (roots.length === 0) note = 'No table has this text in its name.';
      } else {
        roots = (await get('/catalog/schemas')).schemas.map(({ name }) => (
          { key: JSON.stringify([name]), kind: 'schema', label: name, load: () => this.tableNodes({ schema: name }, 0) }));
      }
      await this.loadOpen(roots);
    } catch (error) {
      note = problem(error);
    }
    if (load !== this.loads) return;
    this.roots = roots;
    this.note.replaceChildren(note);
    this.list.removeAttribute('aria-busy');
    this.draw();
  }

  async tableNodes(query, offset) {
    const { tables, total } = await get('/catalog/tables', { ...query, offset, limit: kPageTables });
    const nodes = tables.map((table) => ({
      key: JSON.stringify([table.schema, table.name]), kind: 'table', label: table.name, detail: query.search && table.schema, table,
      load: this.columns && (async () => (await this.columns(table)).map((column) => (
        { key: JSON.stringify([table.schema, table.name, column.name]), kind: 'column', label: column.name, detail: column.type, column }))),
    }));
    const next = offset + tables.length;
    if (next < total) nodes.push({ key: JSON.stringify(query), kind: 'more', label: `${count(total - next)} more\u2026`, more: () => this.tableNodes(query, next) });
    return nodes;
  }

  // A node that cannot be read shows why in place of its children.
  loadOpen(nodes) {
    return Promise.all(nodes.filter((node) => node.load && this.open.has(node.key)).map(async (node) => {
      const remark = (label) => [{ key: `${node.key} remark`, kind: 'remark', label }];
      node.children = await node.load().then((children) => (children.length > 0 ? children : remark('empty')), (error) => remark(error.message));
      await this.loadOpen(node.children);
    }));
  }

  reveal(schema) {
    this.open.add(JSON.stringify([schema]));
    this.reload();
  }

  // Marks the table that the page shows.
  setCurrent(table) {
    this.current = table && JSON.stringify([table.schema, table.name]);
    this.draw();
  }

  draw() {
    const hadFocus = this.list.contains(document.activeElement);
    this.shown = [];
    const add = (nodes, level, parent) => nodes.forEach((node) => {
      const isOpen = Boolean(node.children) && this.open.has(node.key);
      Object.assign(node, { parent, siblings: nodes, element: h('div', {
        role: 'treeitem', class: node.kind, tabindex: '-1', title: node.label, 'aria-level': level, 'aria-expanded': node.load ? String(isOpen) : null,
        'aria-selected': node.key === this.current ? 'true' : null, onclick: (event) => this.click(node, event.detail),
      }, h('span', null, node.label), node.detail ? [' ', h('small', null, node.detail)] : null) });
      this.shown.push(node);
      if (isOpen) add(node.children, level + 1, node);
    });
    add(this.roots, 1, null);
    this.list.replaceChildren(...this.shown.map((node) => node.element));
    this.list.hidden = this.shown.length === 0;
    this.active = this.shown.find((node) => node.key === this.active?.key) ?? this.shown[0];
    if (this.active) this.active.element.tabIndex = 0;
    if (hadFocus) this.active?.element.focus({ preventScroll: true });
  }

  focus(node) {
    if (!node) return;
    this.active.element.tabIndex = -1;
    this.active = node;
    node.element.tabIndex = 0;
    node.element.focus();
  }

  async toggle(node) {
    if (!this.open.delete(node.key)) this.open.add(node.key);
    await this.loadOpen([node]);
    this.draw();
  }

  async showMore(node) {
    try {
      const nodes = await node.more(), at = node.siblings.indexOf(node);
      if (at < 0) return;
      node.siblings.splice(at, 1, ...nodes);
      this.active = nodes[0];
      this.draw();
    } catch (error) {
      this.note.replaceChildren(problem(error));
    }
  }

  activate(node) {
    if (node.more) this.showMore(node);
    else if (node.kind === 'schema') this.toggle(node);
    else if (node.kind !== 'remark') this.choose(node);
  }

  click(node, clicks) {
    this.focus(node);
    const needsDoubleClick = this.columns && (node.table || node.column);
    if (clicks === (needsDoubleClick ? 2 : 1)) this.activate(node);
    else if (clicks === 1 && node.load) this.toggle(node);
  }

  press(event) {
    const node = this.active, at = this.shown.indexOf(node), isOpen = this.open.has(node.key);
    const act = {
      ArrowDown: () => this.focus(this.shown[at + 1]), ArrowUp: () => (at === 0 ? this.search.focus() : this.focus(this.shown[at - 1])),
      Home: () => this.focus(this.shown[0]), End: () => this.focus(this.shown.at(-1)), Enter: () => this.activate(node),
      ArrowRight: () => node.load && (isOpen ? this.focus(this.shown[at + 1]) : this.toggle(node)),
      ArrowLeft: () => (isOpen ? this.toggle(node) : this.focus(node.parent)),
    }[event.key];
    if (!act || event.altKey) return;
    event.preventDefault();
    act();
  }
}
