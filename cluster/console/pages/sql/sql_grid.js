// Rows of a result as a grid. Tabulator draws the rows in view, sorts and filters them, and resizes the columns.
//
// Tabulator takes a string for markup, so names and values reach it only as elements. The selection is made here, because Tabulator's
// own is invisible to screen readers, keeps the Tab key, and visits every row at each step.
import { count, h } from './page.js';
import { ask } from './sql_dialog.js';
import { problem } from './sql_parts.js';
import { comparatorOf, pastedField } from './sql_values.js';

const kRowPx = 28, kPaddingPx = 26, kCharacterPx = 7.9;
const kMaxColumnCharacters = 48, kMaxCellCharacters = 400, kSampledRows = 200;
// With more columns, only those in view are drawn, and the rows' numbers scroll with them.
const kMaxDrawnColumns = 40;
let grids = 0, library;

// The library is large, so a view does not wait for it before it has rows to show.
function loadTabulator() {
  library ??= import('./tabulator_esm.min.js').then(({ Tabulator, ...modules }) => {
    Tabulator.registerModule(['Filter', 'Format', 'FrozenColumns', 'ResizeColumns', 'ResizeTable', 'Sort'].map((name) => modules[`${name}Module`]));
    return Tabulator;
  });
  return library;
}

// Tabulator can measure only what is in the page, and keeps every table until it is destroyed.
customElements.define('sql-grid', class extends HTMLElement {
  connectedCallback() { this.grid.build(); }

  disconnectedCallback() { this.grid.destroy(); }
});

// The browser sends this event to the selected text, and a grid selects none.
document.addEventListener('copy', (event) => {
  const grid = document.activeElement.closest('sql-grid')?.grid;
  if (!grid?.shown.length) return;
  event.clipboardData.setData('text/plain', grid.selectedText());
  event.preventDefault();
});

// Control characters would be invisible, or would break the line, so their symbols stand for them.
const oneLine = (text) => text.slice(0, kMaxCellCharacters)
  .replace(/[\0-\x1f]/g, (control) => (control === '\n' ? '\u21b5' : String.fromCharCode(0x2400 + control.charCodeAt(0))));
const wholeValue = (value) => (value ? h('pre', null, value) : h('i', { class: 'muted' }, value === null ? 'NULL' : 'empty text'));
const clamp = (index, length) => Math.max(0, Math.min(index, length - 1));

export class Grid {
  // `columns` are [{name, type, is_number}], and each row is an array of text or null.
  constructor(label, columns, rows) {
    // `shown` has the indexes of the rows that pass the filter, in their order. A place is {row, column}, where `row` counts in `shown`.
    Object.assign(this, { label, columns, rows, id: `grid${++grids}`, shown: [], sorters: [], test: () => true });
    this.frame = Object.assign(h('sql-grid'), { grid: this });
    this.value = h('div', { class: 'sql-value', tabindex: '0', role: 'region', 'aria-label': 'Value of the selected cell' });
    this.element = h('div', { class: 'sql-rows' }, this.frame, this.value);
  }

  definitions(isWide) {
    const sample = [...this.rows.slice(0, kSampledRows), ...this.rows.slice(-kSampledRows)];
    const width = (characters) => Math.ceil(Math.min(characters, kMaxColumnCharacters) * kCharacterPx) + kPaddingPx;
    const number = (cell) => {
      cell.getElement().setAttribute('role', 'rowheader');
      return count(cell.getValue() + 1);
    };
    return [{ title: '#', field: 'id', cssClass: 'number', frozen: !isWide, headerSort: false, resizable: false, formatter: number,
      width: width(count(this.rows.length).length) }, ...this.columns.map((column, at) => {
      const { name, type } = column, compare = comparatorOf(column);
      return {
        field: `values.${at}`, cssClass: column.is_number ? 'n' : '', headerSortTristate: true, resizable: 'header',
        width: width(Math.max(5, name.length + 1, type.length * 0.85, ...sample.map((row) => row[at]?.length ?? 0))),
        titleFormatter: () => h('span', { title: `${name}: ${type}` }, h('b', null, oneLine(name)), ' ', h('small', null, type)),
        formatter: (cell) => this.drawCell(cell, at),
        // NULL comes last in both directions.
        sorter: (a, b, rowA, rowB, _, direction) => (a === null || b === null ? ((a === null) - (b === null)) * (direction === 'asc' ? 1 : -1) : compare(a, b)),
      };
    })];
  }

  drawCell(cell, column) {
    const { id, values } = cell.getData(), element = cell.getElement();
    element.id = `${this.id}-${id}-${column}`;
    element.setAttribute('aria-colindex', column + 2);
    return values[column] === null ? h('i', { class: 'null' }, 'NULL') : h('span', null, oneLine(values[column]));
  }

  async build() {
    const isWide = this.columns.length > kMaxDrawnColumns;
    const view = h('div', { class: 'sql-grid', 'aria-busy': 'true', 'aria-label': this.label, 'aria-readonly': 'true',
      'aria-multiselectable': 'true', 'aria-colcount': this.columns.length + 1 });
    this.frame.replaceChildren(view);
    const Tabulator = await loadTabulator().catch((error) => view.replaceWith(problem({ message: 'The grid cannot be loaded. Reload the page.', detail: error.message })));
    if (!Tabulator || !view.isConnected) return;
    const table = new Tabulator(view, {
      data: this.rows.map((values, id) => ({ id, values })), columns: this.definitions(isWide), height: '100%', rowHeight: kRowPx,
      renderVerticalBuffer: 6 * kRowPx, renderHorizontal: isWide ? 'virtual' : 'basic', headerSortElement: '', initialSort: this.sorters,
    });
    this.view = view;
    table.on('tableBuilt', () => (view.isConnected ? this.adopt(table) : table.destroy()));
  }

  adopt(table) {
    const { view } = this;
    this.table = table;
    this.scroller = view.querySelector('.tabulator-tableholder');
    // Tabulator nests two row groups, and gives the focus to an element without a role.
    view.querySelector('.tabulator-header-contents').removeAttribute('role');
    view.querySelector('.tabulator-table').removeAttribute('role');
    this.scroller.setAttribute('role', 'rowgroup');
    this.scroller.addEventListener('focus', () => view.focus({ preventScroll: true }));
    view.tabIndex = 0;
    // The grid is one stop of the Tab key, which must therefore pass the scroller.
    view.addEventListener('keydown', ({ key }) => { if (key === 'Tab') this.scroller.tabIndex = -1; });
    view.addEventListener('blur', () => { this.scroller.tabIndex = 0; });
    view.addEventListener('keydown', (event) => this.press(event));
    view.addEventListener('mousedown', (event) => this.point(event, event.shiftKey));
    view.addEventListener('mouseover', (event) => document.activeElement === view && !view.matches('.tabulator-block-select') && this.point(event, true));
    view.addEventListener('dblclick', ({ target }) => target.closest('[role=gridcell]') && this.openValue());
    new MutationObserver(() => this.drawSelection()).observe(this.scroller, { childList: true, subtree: true });
    table.on('dataSorted', (sorters, rows) => {
      this.sorters = sorters.map(({ field, dir }) => ({ column: field, dir }));
      this.shown = rows.map((row) => row.getIndex());
      this.places = new Map(this.shown.map((id, row) => [id, row]));
      view.setAttribute('aria-rowcount', rows.length + 1);
      this.select({ row: 0, column: this.focus?.column ?? 0 }, false);
    });
    this.filter(this.test);
    view.removeAttribute('aria-busy');
  }

  destroy() {
    this.table?.destroy();
    this.table = null;
  }

  // `test` gets a row's values.
  filter(test) {
    this.test = test;
    this.table?.setFilter(({ values }) => test(values));
  }

  get range() {
    const { anchor, focus } = this;
    return { top: Math.min(anchor.row, focus.row), bottom: Math.max(anchor.row, focus.row),
      left: Math.min(anchor.column, focus.column), right: Math.max(anchor.column, focus.column) };
  }

  placeOf(cell) {
    const [id, column] = cell.id.split('-').slice(1).map(Number);
    return { row: this.places.get(id), column };
  }

  drawSelection() {
    const { top, bottom, left, right } = this.range;
    this.view.removeAttribute('aria-activedescendant');
    for (const cell of this.view.querySelectorAll('[role=gridcell][id]')) {
      const { row, column } = this.placeOf(cell), hasFocus = row === this.focus.row && column === this.focus.column;
      cell.parentNode.setAttribute('aria-rowindex', row + 2);
      cell.setAttribute('aria-selected', row >= top && row <= bottom && column >= left && column <= right);
      cell.classList.toggle('active', hasFocus);
      if (hasFocus) this.view.setAttribute('aria-activedescendant', cell.id);
    }
  }

  // The value at the focus and its label, or null if there are no cells.
  get focused() {
    const id = this.shown[this.focus.row], value = this.rows[id]?.[this.focus.column];
    return value === undefined ? null : { value, label: `${this.columns[this.focus.column].name}, row ${count(id + 1)}` };
  }

  select({ row, column }, extend) {
    this.focus = { row: clamp(row, this.shown.length), column: clamp(column, this.columns.length) };
    if (!extend) this.anchor = this.focus;
    this.copiesNames = false;
    const { focused } = this;
    this.value.replaceChildren(...(focused ? [h('small', null, focused.label), wholeValue(focused.value)] : []));
    this.drawSelection();
  }

  reveal() {
    const { scroller, focus } = this, row = this.table.getRow(this.shown[focus.row]);
    if (!row.getElement().isConnected) row.scrollTo('top');
    const box = row.getElement().getBoundingClientRect(), { top } = scroller.getBoundingClientRect();
    scroller.scrollTop += Math.min(box.top - top, Math.max(0, box.bottom - top - scroller.clientHeight));
    const widths = this.table.getColumns().slice(0, focus.column + 2).map((column) => column.getWidth());
    const right = widths.reduce((sum, width) => sum + width);
    scroller.scrollLeft = Math.min(right - widths.at(-1) - widths[0], Math.max(scroller.scrollLeft, right - scroller.clientWidth));
  }

  // One cell is copied as it is.
  selectedText() {
    const { top, bottom, left, right } = this.range;
    if (top === bottom && left === right && !this.copiesNames) return this.focused?.value ?? '';
    const columns = this.columns.slice(left, right + 1);
    const lines = this.shown.slice(top, bottom + 1).map((id) => columns.map((column, at) => pastedField(this.rows[id][left + at], column.is_number)));
    if (this.copiesNames) lines.unshift(columns.map(({ name }) => pastedField(name, false)));
    return lines.map((fields) => fields.join('\t')).join('\n');
  }

  openValue() {
    ask({ title: this.focused.label }, h('div', { class: 'sql-text whole', tabindex: '0', role: 'region', 'aria-label': 'Value' }, wholeValue(this.focused.value)));
  }

  point({ target, buttons }, extend) {
    const cell = target.closest('[role=gridcell]');
    if (cell && buttons === 1) this.select(this.placeOf(cell), extend);
  }

  press(event) {
    if (event.altKey || !this.focused) return;
    const { row, column } = this.focus;
    const control = event.ctrlKey || event.metaKey;
    const page = Math.max(1, Math.floor(this.scroller.clientHeight / kRowPx));
    const target = {
      ArrowUp: [row - 1, column], ArrowDown: [row + 1, column], ArrowLeft: [row, column - 1], ArrowRight: [row, column + 1],
      PageUp: [row - page, column], PageDown: [row + page, column], Home: [control ? 0 : row, 0], End: [control ? Infinity : row, Infinity],
    }[event.key];
    if (target) {
      this.select({ row: target[0], column: target[1] }, event.shiftKey);
      this.reveal();
    } else if (control && event.key === 'a') {
      this.select({ row: Infinity, column: Infinity }, false);
      this.select({ row: 0, column: 0 }, true);
      this.copiesNames = true;
    } else if (!control && event.key === 's') {
      this.table.getColumns()[column + 1].getElement().click();
    } else if (!control && event.key === 'Enter') {
      this.openValue();
    } else {
      return;
    }
    event.preventDefault();
  }
}
