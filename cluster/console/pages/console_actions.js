// Makes the buttons and search forms of all views work, also those in the daemons' pages, and only then shows them.
//
// A button names its route in data-action, and its object in data-flow, data-time (seconds) or data-job and data-name. The listeners are
// the document's, because a view that updates itself reuses a button for another object.
import { h, time } from './page.js';
import { getJson, withCommands } from './live_view.js';

const runOf = (target) => `the run of ${target.flow} at ${time(target.time * 1000)} UTC`;

// The actions that are missing here need no confirmation.
const kQuestions = {
  'flows/run': ({ flow }) => ({ title: `Run ${flow} now?`, verb: 'Run', kind: 'main',
    text: "The run gets the present time, and has the rights of the flow's owner. While the flow is paused, the run waits." }),
  'flows/rerun': (target) => ({ title: `Repeat ${runOf(target)}?`, verb: 'Rerun', text: 'All steps execute again, also those that have succeeded.' }),
  'flows/rerun-failed': (target) => ({ title: `Repeat the failed steps of ${runOf(target)}?`, verb: 'Rerun', kind: 'main',
    text: 'The steps that did not succeed execute again.' }),
  'flows/kill': (target) => ({ title: `Kill ${runOf(target)}?`, verb: 'Kill', text: "Its steps' jobs are killed. The schedule goes on." }),
  'jobs/kill': ({ job, name }) => ({ title: `Kill ${name}?`, verb: 'Kill',
    text: `${job} ends at once. A batch job loses its work, and a stream keeps what it has committed.` }),
};

const withoutEmpty = (pairs) => new URLSearchParams([...pairs].filter(([, value]) => value));

async function perform({ action, flow, job, time: seconds }) {
  const reply = await getJson(`/api/${action}?${withoutEmpty(Object.entries({ flow, job, time_s: seconds }))}`, { method: 'POST' });
  if (action === 'flows/run') location.assign(`/flows/${encodeURIComponent(flow)}/${time(reply.time_s * 1000).replace(' ', 'T')}Z`);
  else location.reload();
}

function showDialog(title, content, button) {
  const dialog = h('dialog', { 'aria-label': title, onclose: () => dialog.remove() }, h('h2', null, title), content,
    h('div', { class: 'tools' }, h('button', { onclick: () => dialog.close() }, button ? 'Cancel' : 'Close'), button));
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

const showFailure = (error) => showDialog('The request has failed', h('p', { class: 'bad', role: 'alert' }, withCommands(error.message)));

function confirmAction(target, { title, text, verb, kind = 'danger' }) {
  const onclick = async () => {
    // A request that has been sent can be neither repeated nor canceled.
    for (const button of dialog.querySelectorAll('button')) button.disabled = true;
    await perform(target).catch(showFailure);
    dialog.close();
  };
  const dialog = showDialog(title, h('p', null, text), h('button', { class: kind, onclick }, verb));
}

document.addEventListener('click', (event) => {
  const button = event.target.closest('button[data-action]');
  if (!button) return;
  const target = { ...button.dataset };
  const question = kQuestions[target.action]?.(target);
  if (question) confirmAction(target, question);
  else perform(target).catch(showFailure);
});

// The pages' security policy lets no form submit itself.
document.addEventListener('submit', (event) => {
  if (!event.target.matches('form.console-only')) return;
  event.preventDefault();
  location.assign(`${location.pathname}?${withoutEmpty(new FormData(event.target))}`);
});

document.documentElement.classList.add('has-actions');
