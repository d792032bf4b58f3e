// The text field of the SQL editor: CodeMirror with PostgreSQL's syntax, completion, and a mark at the place of an error.
import './codemirror.js';
import './matchbrackets.js';
import './placeholder.js';
import './show-hint.js';
import './sql.js';
import { h } from './page.js';
import { kKeywords, suggest } from './sql_completion.js';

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

export class CodeField {
  // `catalog` is that of suggest(). `run` is called for Ctrl+Enter, and `changed` when the text or the selection changes.
  constructor(parent, { text, catalog, run, changed }) {
    this.catalog = catalog;
    this.marks = [];
    const start = (editor) => {
      editor.closeHint();
      run();
    };
    this.editor = CodeMirror(parent, {
      value: text, mode: kMode, theme: 'tusk', lineNumbers: true, lineWrapping: true, matchBrackets: true, dragDrop: false,
      screenReaderLabel: 'SQL', placeholder: 'SELECT \u2026',
      // Tab is left to the browser, so that the keyboard can always leave the field. Ctrl+] and Ctrl+[ indent.
      extraKeys: { Tab: false, 'Shift-Tab': false, 'Ctrl-Enter': start, 'Cmd-Enter': start, 'Ctrl-Space': () => this.complete(true) },
    });
    this.editor.on('change', () => this.clearError());
    this.editor.on('keydown', (editor, { key }) => { if (key === 'Enter' && !this.enterCompletes) editor.closeHint(); });
    this.editor.on('cursorActivity', changed);
    this.editor.on('changes', changed);
    this.editor.on('inputRead', (editor, { origin, text: [typed] }) => {
      const before = editor.getLine(editor.getCursor().line).slice(0, editor.getCursor().ch);
      if (origin === '+input' && typed && !editor.state.completionActive && /(\w\w|[\w"]\.)$/.test(before)) this.complete(false);
    });
  }

  get text() { return this.editor.getValue(); }

  get hasSelection() { return this.editor.somethingSelected(); }

  // What Run sends: the selection, or else everything. `offset` is where that begins in the text.
  get script() {
    if (!this.hasSelection) return { text: this.text, offset: 0 };
    return { text: this.editor.getSelection(), offset: this.editor.indexFromPos(this.editor.getCursor('from')) };
  }

  focus() { this.editor.focus(); }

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
      const found = await suggest(script, editor.indexFromPos(editor.getCursor()), this.catalog);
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
    this.clearError();
    const lastCharacter = Math.max(0, this.text.trimEnd().length - 1);
    const start = Math.min(index, lastCharacter);
    const length = /^(?:"[^"\n]*"|'[^'\n]*'|[\p{L}\p{N}_]+|[^]|)/u.exec(this.text.slice(start))[0].length;
    const from = this.editor.posFromIndex(start);
    const line = this.editor.addLineClass(from.line, 'wrap', 'sql-error-line');
    const mark = this.editor.markText(from, this.editor.posFromIndex(start + length), { className: 'sql-error-mark' });
    this.marks = [() => mark.clear(), () => this.editor.removeLineClass(line, 'wrap', 'sql-error-line')];
    this.editor.scrollIntoView(from, 30);
    return from;
  }

  clearError() {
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
