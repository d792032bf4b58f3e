// What is wrong with the file system, the worst first, each with what to do: from /status.json alone.
import { bytes, duration, many } from './page.js';

const kNearlyFull = 0.9;

const names = (nodes) => {
  const shown = nodes.slice(0, 5).map((node) => node.name).join(', ');
  return nodes.length > 5 ? `${shown} and ${nodes.length - 5} more` : shown;
};

// [{level: 'bad', 'warn' or 'good', what, todo}]; `todo` may hold `commands` between backquotes.
export function findings(status) {
  const dead = status.nodes.filter((node) => !node.live && node.admin === 'in service');
  const found = [];
  const say = (level, what, todo) => found.push({ level, what, todo });

  for (const problem of status.group?.problems ?? []) say(status.group.leader ? 'warn' : 'bad', 'The group of NameNodes has a problem.', sentence(problem));
  if (status.missing > 0) {
    say('bad', `${many(status.missing, 'block')} ${status.missing === 1 ? 'is' : 'are'} missing: no live node has a replica, and the files cannot be read.`,
      (dead.length > 0 ? `Start the dead nodes again: ${names(dead)}. ` : '') + '`tusk fsck / -list-corruptfileblocks` names the files.');
  }
  if (status.safeMode) {
    say('warn', 'Safe mode: files can be read, and nothing can be changed.', `${sentence(status.safeModeReason)}`);
  }
  const under = status.underReplicated;
  if (under > 0) {
    const copying = status.pendingReplication > 0;
    let todo = 'Copies begin by themselves.';
    if (copying) todo = `${many(status.pendingReplication, 'copy', 'copies')} under way; nothing needs to be done.`;
    else if (status.safeMode) todo = 'Copies begin when safe mode ends.';
    else if (dead.length > 0) todo = `Copies go to other nodes as far as there are any; if this stays, start ${names(dead)} again or add nodes.`;
    say('warn', `${many(under, 'block')} ${under === 1 ? 'has' : 'have'} fewer replicas than wanted.`, todo);
  }
  const { lost = 0, degraded = 0, margin, obstacle } = status.erasure_coding ?? {};
  if (lost > 0 && !status.safeMode) {
    say('bad', `${many(lost, 'stripe')} cannot be decoded: more blocks are missing than the parity replaces.`,
      'Start the dead nodes again. `tusk fsck /` names the files.');
  }
  if (degraded > 0 && !status.safeMode) {
    const left = margin === 0 ? ' One more failure can lose data.' : margin > 0 ? ` The weakest survives ${many(margin, 'more failure')}.` : '';
    say(margin === 0 ? 'bad' : 'warn', `${many(degraded, 'stripe')} ${degraded === 1 ? 'is' : 'are'} degraded.${left}`,
      'Their files can be read. Missing blocks are rebuilt by themselves, a single one only after `ec.repair_delay`.');
  }
  if (obstacle) say('warn', 'Files with an erasure coding policy stay replicated.', sentence(obstacle));
  if (dead.length > 0) {
    say('warn', `${many(dead.length, 'node')} ${dead.length === 1 ? 'is' : 'are'} dead: ${names(dead)}.`,
      `Look at the log of its DataNode, and start it again. The last was heard ${duration(Math.min(...dead.map((node) => node.lastContactMs)))} ago.`);
  }
  if (status.liveNodes === 0 && status.nodes.length === 0) {
    say('warn', 'No DataNode has registered.', 'Start one with `tusk datanode`; until then files can have no content.');
  }
  if (status.corruptReplicas > 0) {
    say('warn', `${many(status.corruptReplicas, 'replica')} ${status.corruptReplicas === 1 ? 'is' : 'are'} corrupt.`,
      'Each is replaced by a copy of an intact one where there is one; if this comes again, look at the disks of the node.');
  }
  for (const node of status.nodes) {
    for (const folder of node.failedFolders) {
      say('warn', `${node.name} has lost the data folder ${folder.path}.`, sentence(folder.reason));
    }
  }
  const slow = status.nodes.filter((node) => node.live && node.slow);
  if (slow.length > 0) say('warn', `${many(slow.length, 'node')} ${slow.length === 1 ? 'is' : 'are'} slow: ${names(slow)}.`, 'Others read and write there last; look at its disks and network.');
  if (status.capacityBytes > 0 && status.remainingBytes < (1 - kNearlyFull) * status.capacityBytes) {
    say('warn', `Only ${bytes(status.remainingBytes)} of ${bytes(status.capacityBytes)} are free.`, 'Delete files, or add nodes or disks.');
  }
  if (found.length === 0) {
    const what = status.blocks > 0 ? 'All well: every block has the replicas it should have.' : 'All well.';
    say('good', what, `${many(status.liveNodes, 'node')} in service.`);
  }
  return found.sort((a, b) => ['bad', 'warn', 'good'].indexOf(a.level) - ['bad', 'warn', 'good'].indexOf(b.level));
}

function sentence(text) {
  if (!text) return '';
  const begun = text[0].toUpperCase() + text.slice(1);
  return /[.!?]$/.test(begun) ? begun : `${begun}.`;
}
