// Times views of the console for tests/bench/console. Each load has a new browser profile, and so an empty cache.
// usage: node console_views.js URL PART
'use strict';
const { launchBrowser } = require('../system/console/browser/harness.js');

const kLoads = 5;
const [consoleUrl, part] = process.argv.slice(2);

// A view is timed from the start of its navigation until `shown`, a selector, matches and nothing is loading. With `prepare` and
// `act`, it is timed from the start of `act` instead.
const kViews = {
  jobs: [
    { name: 'the jobs', path: '/jobs', shown: 'table.jobs' },
    { name: 'a search of the jobs', path: '/jobs?q=99', shown: 'table.jobs' },
    { name: 'health', path: '/', shown: '.notes' },
    { name: 'the nodes', path: '/nodes', shown: '.listed' },
    { name: 'the files', path: '/explorer', shown: '.listing' },
    { name: 'the streams', path: '/streams', shown: 'h2' },
    { name: 'the SQL gateway', path: '/gateway', shown: '.figures' },
    { name: 'coordination', path: '/coordination', shown: '.figures' },
  ],
  views: [
    { name: 'the catalog of views', path: '/tables', shown: '[role=treeitem].table' },
    { name: 'the lineage of a view', path: '/lineage?schema=many&name=v09999', shown: '.box' },
    { name: 'the lineage of all views', path: '/lineage', shown: '.box' },
  ],
  flows: [
    { name: 'the flows', path: '/flows', shown: 'table' },
    { name: 'the lineage of all flows', path: '/lineage', shown: '.box' },
  ],
  keys: [
    { name: 'the znodes', path: '/znodes?path=/many', shown: '.pager a' },
    { name: 'the rows of a sorted table', path: '/sorted-tables?table=many', shown: '.pager a' },
  ],
  tables: [
    { name: 'the editor', path: '/sql', shown: '[role=treeitem].table' },
    { name: 'the catalog', path: '/tables', shown: '[role=treeitem].table' },
    { name: 'a table in the schema of 10,000', path: '/tables?schema=many&name=t09999', shown: '.sql-table td' },
    { name: 'the lineage of a table', path: '/lineage?schema=many&name=t09999', shown: '.box' },
    { name: 'a search of all tables', path: '/tables', shown: '[role=treeitem][title=t09999]', act: (page) => page.getByRole('searchbox').fill('9999') },
    {
      name: 'the first completion of a table', path: '/sql', shown: '.CodeMirror-hint', prepare: (page) => page.keyboard.insertText('TABLE many.'),
      act: (page) => page.keyboard.press('Control+Space'),
    },
  ],
};

const waitUntilShown = async (page, selector) => (await page.waitForFunction(
  (wanted) => document.querySelector(wanted) && !document.querySelector('[aria-busy]') && performance.now(), selector)).jsonValue();

async function loadMs(browser, { path, shown, prepare, act }) {
  const page = await browser.newPage();
  await page.goto(consoleUrl + path, { waitUntil: 'commit' });
  let begin = 0;
  if (act) {
    await waitUntilShown(page, 'main');
    await prepare?.(page);
    begin = await page.evaluate(() => performance.now());
    await act(page);
  }
  const end = await waitUntilShown(page, shown);
  await page.close();
  return Math.round(end - begin);
}

async function main() {
  const browser = await launchBrowser();
  try {
    for (const view of kViews[part]) {
      const times = [];
      for (let load = 0; load < kLoads; ++load) times.push(await loadMs(browser, view));
      console.log(`${view.name}: ${[...times].sort((a, b) => a - b)[kLoads >> 1]} ms, the median of ${times.join(', ')}`);
    }
  } finally {
    await browser.close();
  }
}

main();
