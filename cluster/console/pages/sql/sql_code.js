// The text field of the SQL editor: CodeMirror with PostgreSQL's or Hive's syntax, completion, and a mark at the place of an error.
import './codemirror.js';
import './matchbrackets.js';
import './placeholder.js';
import './show-hint.js';
import './sql.js';
import { h } from './page.js';
import { kHiveKeywords, kKeywords, suggest } from './sql_completion.js';

const { CodeMirror } = globalThis;

// CodeMirror's list for PostgreSQL has common column names such as "id" and "name" as keywords, and lacks quoted names and $$.
const kMode = {
  ...CodeMirror.resolveMode('text/x-pgsql'),
  keywords: Object.fromEntries(kKeywords.map((word) => [word, true])),
  client: {},
  hooks: {
    '"': (stream) => { stream.match(/^(?:[^"]|"")*"?/); return 'variable-2'; },
    $: (stream) => (stream.match(/^(\w*)\$.*?\$\1\$/) ? 'string' : false),
  },
};

const kModes = { postgres: kMode, hive: {
  ...kMode, backslashStringEscapes: true, support: { ...kMode.support, doubleQuote: true },
  keywords: { ...kMode.keywords, ...Object.fromEntries(kHiveKeywords.map((word) => [word, true])) },
  hooks: { '`': (stream) => { stream.match(/^(?:[^`]|``)*`?/); return 'variable-2'; } },
} };

export class CodeField {
  // `catalog` is that of suggest(). `run` gets `chosen` or `whole`. `changed` is called for a new text, and `moved` for a new selection.
  constructor(parent, { text, dialect, catalog, run, save, changed, moved }) {
    Object.assign(this, { dialect, catalog, marks: [] });
    const start = (part) => {
      this.editor.closeHint();
      run(part);
    };
    const shortcuts = (key) => ({ [`${key}-Enter`]: () => start(this.chosen), [`Shift-${key}-Enter`]: () => start(this.whole), [`${key}-S`]: save });
    this.editor = CodeMirror(parent, {
      value: text, mode: kModes[dialect], theme: 'tusk', lineNumbers: true, lineWrapping: true, matchBrackets: true, dragDrop: false,
      screenReaderLabel: 'SQL', placeholder: 'SELECT \u2026',
      // Tab is left to the browser, so that the keyboard can always leave the field. Ctrl+] and Ctrl+[ indent.
      extraKeys: { Tab: false, 'Shift-Tab': false, ...shortcuts('Ctrl'), ...shortcuts('Cmd'), 'Ctrl-Space': () => this.complete(true) },
    });
    this.editor.on('change', () => this.clearMarks());
    this.editor.on('keydown', (editor, { key }) => { if (key === 'Enter' && !this.enterCompletes) editor.closeHint(); });
    this.editor.on('cursorActivity', moved);
    this.editor.on('changes', changed);
    this.editor.on('inputRead', (editor, { origin, text: [typed] }) => {
      const before = editor.getLine(editor.getCursor().line).slice(0, editor.getCursor().ch);
      if (origin === '+input' && typed && !editor.state.completionActive && /(\w\w|[\w"`]\.)$/.test(before)) this.complete(false);
    });
  }

  get text() { return this.editor.getValue(); }

  get hasSelection() { return this.editor.somethingSelected(); }

  get whole() { return { text: this.text, offset: 0 }; }

  // What Run sends: the selection, whose `offset` is its place in the text, or else the text with the cursor. The server finds the
  // statement there, by the same rules by which it splits a script.
  get chosen() {
    if (!this.hasSelection) return { ...this.whole, cursor: this.editor.indexFromPos(this.editor.getCursor()) };
    return { text: this.editor.getSelection(), offset: this.editor.indexFromPos(this.editor.getCursor('from')) };
  }

  focus() { this.editor.focus(); }

  refresh() { this.editor.refresh(); }

  setDialect(dialect) {
    this.dialect = dialect;
    this.editor.setOption('mode', kModes[dialect]);
  }

  insert(text) {
    this.editor.replaceSelection(text);
    this.focus();
  }

  // Adds a statement below what is there, and selects it, so that Run runs it alone and no draft is lost.
  append(statement) {
    const start = this.text.trim() === '' ? '' : `${this.text.trimEnd()}\n\n`;
    const end = () => this.editor.posFromIndex(this.text.length);
    this.editor.replaceRange(start + statement, { line: 0, ch: 0 }, end());
    if (start) this.editor.setSelection(this.editor.posFromIndex(start.length), end());
    this.focus();
  }

  // A list that opens by itself takes only Tab, so that Enter still begins a new line. After an arrow key it takes Enter too.
  complete(asked) {
    this.enterCompletes = asked;
    const move = (step) => (editor, list) => { this.enterCompletes = true; list.moveFocus(step); };
    const hint = async (editor) => {
      const script = this.text;
      const found = await suggest(script, editor.indexFromPos(editor.getCursor()), this.catalog, this.dialect);
      if (!found || script !== this.text || !editor.hasFocus()) return null;
      if (!asked && found.list.some(({ text }) => text === script.slice(found.from, found.to))) return null;
      const render = (item, list, { label, detail }) => {
        item.parentNode.setAttribute('aria-label', 'Completions');
        item.append(h('span', null, label), h('small', null, detail));
      };
      return { from: editor.posFromIndex(found.from), to: editor.posFromIndex(found.to), list: found.list.map((one) => ({ ...one, render })) };
    };
    this.editor.showHint({
      hint, completeSingle: false, paddingForScrollbar: false, container: document.querySelector('main'), extraKeys: { Up: move(-1), Down: move(1) },
    });
  }

  // Underlines the token at an index of the text, and returns its place as {line, ch}.
  markError(index) {
    const lastCharacter = Math.max(0, this.text.trimEnd().length - 1);
    const start = Math.min(index, lastCharacter);
    const length = /^(?:"[^"\n]*"|'[^'\n]*'|[\p{L}\p{N}_]+|[^]|)/u.exec(this.text.slice(start))[0].length;
    const from = this.editor.posFromIndex(start);
    const line = this.editor.addLineClass(from.line, 'wrap', 'sql-error-line');
    const mark = this.editor.markText(from, this.editor.posFromIndex(start + length), { className: 'sql-error-mark' });
    this.marks.push(() => mark.clear(), () => this.editor.removeLineClass(line, 'wrap', 'sql-error-line'));
    this.editor.scrollIntoView(from, 30);
    return from;
  }

  // Marks the lines of the statement that was run.
  markRun(index, length) {
    this.editor.operation(() => this.editor.eachLine(this.editor.posFromIndex(index).line, this.editor.posFromIndex(index + length).line + 1, (line) => {
      this.editor.addLineClass(line, 'wrap', 'sql-run-line');
      this.marks.push(() => this.editor.removeLineClass(line, 'wrap', 'sql-run-line'));
    }));
  }

  clearMarks() {
    for (const clear of this.marks.splice(0)) clear();
  }

  moveTo(place) {
    this.editor.setCursor(place);
    this.focus();
  }
}

// A statement with the editor's colours, for reading only.
export function highlighted(text) {
  const element = h('pre', { class: 'sql-text cm-s-tusk', tabindex: '0', role: 'region', 'aria-label': 'Statement' });
  const mode = CodeMirror.getMode({ indentUnit: 2 }, kMode), state = CodeMirror.startState(mode);
  for (const line of text.split('\n')) {
    for (const stream = new CodeMirror.StringStream(line); !stream.eol(); stream.start = stream.pos) {
      const style = mode.token(stream, state);
      element.append(style ? h('span', { class: `cm-${style}` }, stream.current()) : stream.current());
    }
    element.append('\n');
  }
  return element;
}
