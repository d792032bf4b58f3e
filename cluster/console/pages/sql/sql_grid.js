// Rows of a result as a grid. Only the cells in view exist as elements, so neither many rows nor many columns make it slow.
import { count, h } from './page.js';

const kRowPx = 28, kHeadPx = 46, kPaddingPx = 26, kCharacterPx = 7.9;
const kMaxColumnCharacters = 48, kSampledRows = 200;
let grids = 0;

// The browser sends this event to the selected text, and a grid selects none.
const gridOfView = new WeakMap();
document.addEventListener('copy', (event) => {
  const grid = gridOfView.get(document.activeElement);
  if (!grid) return;
  event.clipboardData.setData('text/plain', grid.rows[grid.row]?.[grid.column] ?? '');
  event.preventDefault();
});

function place(element, left, width) {
  element.style.left = `${left}px`;
  element.style.width = `${width}px`;
  return element;
}

// Control characters would be invisible, or would break the line, so their symbols stand for them.
const oneLine = (text) => text.slice(0, 4 * kMaxColumnCharacters)
  .replace(/[\0-\x1f]/g, (control) => (control === '\n' ? '\u21b5' : String.fromCharCode(0x2400 + control.charCodeAt(0))));

export class Grid {
  // `columns` are [{name, type, is_number}], and each row is an array of text or null.
  constructor(label, columns, rows) {
    Object.assign(this, { columns, rows, id: `grid${++grids}`, row: 0, column: 0 });
    this.numberPx = count(rows.length).length * kCharacterPx + kPaddingPx;
    const sample = [...rows.slice(0, kSampledRows), ...rows.slice(-kSampledRows)];
    this.lefts = [this.numberPx];
    columns.forEach(({ name, type }, at) => {
      const longest = Math.max(5, name.length, type.length * 0.85, ...sample.map((row) => row[at]?.length ?? 0));
      this.lefts.push(this.lefts[at] + Math.ceil(Math.min(longest, kMaxColumnCharacters) * kCharacterPx) + kPaddingPx);
    });
    this.sheet = h('div', { class: 'sheet', role: 'rowgroup' });
    this.sheet.style.width = `${this.lefts.at(-1)}px`;
    this.sheet.style.height = `${kHeadPx + rows.length * kRowPx}px`;
    this.view = h('div', {
      class: 'sql-grid', role: 'grid', tabindex: '0', 'aria-label': label, 'aria-readonly': 'true', 'aria-rowcount': rows.length + 1,
      'aria-colcount': columns.length + 1, onscroll: () => this.draw(), onkeydown: (event) => this.press(event),
      onmousedown: (event) => this.click(event), onfocus: () => this.showValue(),
    }, this.sheet);
    this.value = h('div', { class: 'sql-value', hidden: true, tabindex: '0', role: 'region', 'aria-label': 'Value of the selected cell' });
    this.element = h('div', { class: 'sql-rows' }, this.view, this.value);
    gridOfView.set(this.view, this);
    new ResizeObserver(() => this.draw()).observe(this.view);
  }

  draw() {
    const { scrollTop, scrollLeft, clientWidth, clientHeight } = this.view;
    const shown = [...this.columns.keys()].filter((at) => this.lefts[at + 1] > scrollLeft - 200 && this.lefts[at] < scrollLeft + clientWidth + 200);
    const cell = (at, attributes, ...content) => place(
      h('div', { 'aria-colindex': at + 2, class: this.columns[at].is_number ? 'n' : null, ...attributes }, content),
      this.lefts[at], this.lefts[at + 1] - this.lefts[at]);
    const number = (role, text) => place(h('div', { role, class: 'number', 'aria-colindex': 1 }, text), 0, this.numberPx);
    const lines = [h('div', { role: 'row', class: 'head', 'aria-rowindex': 1 }, number('columnheader', '#'), shown.map((at) => {
      const { name, type } = this.columns[at];
      return cell(at, { role: 'columnheader', title: `${name}: ${type}` }, h('b', null, oneLine(name)), ' ', h('small', null, type));
    }))];
    const end = Math.min(this.rows.length, Math.ceil((scrollTop + clientHeight) / kRowPx) + 8);
    for (let row = Math.max(0, Math.floor(scrollTop / kRowPx) - 8); row < end; ++row) {
      const line = h('div', { role: 'row', 'aria-rowindex': row + 2 }, number('rowheader', count(row + 1)), shown.map((at) => {
        const value = this.rows[row][at];
        return cell(at, { role: 'gridcell', id: `${this.id}-${row}-${at}`, 'aria-selected': row === this.row && at === this.column ? 'true' : null },
          value === null ? h('i', { class: 'null' }, 'NULL') : oneLine(value));
      }));
      line.style.top = `${kHeadPx + row * kRowPx}px`;
      lines.push(line);
    }
    this.sheet.replaceChildren(...lines);
    const selected = this.sheet.querySelector('[aria-selected]');
    if (selected) this.view.setAttribute('aria-activedescendant', selected.id);
    else this.view.removeAttribute('aria-activedescendant');
  }

  select(row, column) {
    this.row = Math.max(0, Math.min(row, this.rows.length - 1));
    this.column = Math.max(0, Math.min(column, this.columns.length - 1));
    this.showValue();
    const { view } = this;
    const top = this.row * kRowPx;
    view.scrollTop = Math.min(top, Math.max(view.scrollTop, top + kHeadPx + kRowPx - view.clientHeight));
    view.scrollLeft = Math.min(this.lefts[this.column] - this.numberPx, Math.max(view.scrollLeft, this.lefts[this.column + 1] - view.clientWidth));
    this.draw();
  }

  // A cell may be too narrow for its value, so the whole value stands below the grid.
  showValue() {
    const value = this.rows[this.row]?.[this.column];
    if (value === undefined) return;
    this.value.hidden = false;
    this.value.replaceChildren(h('small', null, `${this.columns[this.column].name}, row ${count(this.row + 1)}`),
      value ? h('pre', null, value) : h('i', { class: 'muted' }, value === null ? 'NULL' : 'empty text'));
  }

  click({ target }) {
    const cell = target.closest('[role=gridcell]');
    if (!cell) return;
    this.view.focus({ preventScroll: true });
    this.select(...cell.id.split('-').slice(1).map(Number));
  }

  press(event) {
    const { row, column } = this;
    const control = event.ctrlKey || event.metaKey;
    const page = Math.max(1, Math.floor((this.view.clientHeight - kHeadPx) / kRowPx));
    const target = {
      ArrowUp: [row - 1, column], ArrowDown: [row + 1, column], ArrowLeft: [row, column - 1], ArrowRight: [row, column + 1],
      PageUp: [row - page, column], PageDown: [row + page, column], Home: [control ? 0 : row, 0], End: [control ? Infinity : row, Infinity],
    }[event.key];
    if (!target || event.altKey) return;
    event.preventDefault();
    this.select(...target);
  }
}
