// The first rows of a data file, for its page in the file explorer, with a button that queries the file.
import { h } from './page.js';
import { get } from './sql_api.js';
import { openInEditor } from './sql_draft.js';
import { gridWithTools } from './sql_grid_tools.js';
import { nothing, problem } from './sql_parts.js';

const kSampleRows = 100;

// The explorer's page lacks these styles, and the grid must not measure anything without them.
await Promise.all(['/assets/tabulator.css', '/assets/sql.css'].map((href) => new Promise((resolve, reject) => {
  document.head.append(h('link', { rel: 'stylesheet', href, onload: resolve, onerror: () => reject(new Error('the console does not answer')) }));
})));

export async function fileRows(path) {
  try {
    const { columns, rows, sql } = await get('/catalog/file', { path });
    const isPartial = rows.length === kSampleRows;
    return h('div', { class: 'sql-result sql-file' },
      h('div', { class: 'tools' }, h('button', { class: 'main', onclick: () => openInEditor(sql) }, 'Query in the editor'),
        isPartial && h('small', null, `The first ${kSampleRows} rows.`)),
      gridWithTools('Rows of the file', columns, rows, isPartial), rows.length === 0 && nothing('No rows.'));
  } catch (error) {
    return problem({ ...error, message: `The file cannot be shown as rows: ${error.message}` });
  }
}
