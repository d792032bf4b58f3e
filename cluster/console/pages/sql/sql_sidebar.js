// The layout that the editor and the catalog share: the tree of tables beside the view's own content.
import { h } from './page.js';
import { acceptFiles } from './sql_import.js';

const narrow = matchMedia('(max-width: 46rem)');

// `created` gets the table that was made of a file. On a narrow screen the tree starts folded, unless `needsTree`.
export function workspace({ tree, created, needsTree = false, hint = null }, ...content) {
  const chooseFile = acceptFiles(created);
  const fold = h('details', { open: needsTree || !narrow.matches }, h('summary', null, 'Schemas and tables'), tree.element,
    hint && h('p', { class: 'hint' }, hint));
  narrow.addEventListener('change', () => { fold.open ||= !narrow.matches; });
  const element = h('div', { class: 'sql-workspace' },
    h('div', { class: 'sql-sidebar' }, fold, h('button', { onclick: chooseFile }, 'Import CSV\u2026')), h('div', { class: 'sql-content' }, content));
  return { element, chooseFile, foldTree: () => { fold.open = !narrow.matches; } };
}
