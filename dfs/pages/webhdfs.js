// WebHDFS of this server (docs/dfs/webhdfs.md), as the explorer uses it. What fails throws an Error whose message is a sentence.
import { consoleUser } from './console_link.js';
import { encodePath } from './paths.js';

const kUser = 'tusk.user';

export const user = () => consoleUser || localStorage.getItem(kUser) || 'dr.who';
export const setUser = (name) => localStorage.setItem(kUser, name);

export function address(path, op, parameters = {}) {
  const query = new URLSearchParams({ op, 'user.name': user(), ...parameters });
  return `/webhdfs/v1${encodePath(path)}?${query}`;
}

// The bytes of a file, from this server at once instead of by a redirect to it.
export const contentAddress = (path, parameters = {}) => address(path, 'OPEN', { ...parameters, data: 'true' });

// The sentence in an answer that refuses. Who is denied something may not know yet that one says here who one is.
export function refusal(status, text) {
  try {
    const { exception, message } = JSON.parse(text).RemoteException;
    const who = exception === 'AccessControlException' && document.querySelector('body > header button') ? `. You are ${user()} here; the button at the top of the page changes that` : '';
    const error = new Error(message.split('\n')[0] + who);
    error.kind = exception;
    return error;
  } catch {
    return new Error(text.trim() || `the server answered with status ${status}`);
  }
}

async function send(method, path, op, parameters) {
  let answer;
  try {
    answer = await fetch(address(path, op, parameters), { method, cache: 'no-store' });
  } catch {
    throw new Error('the NameNode does not answer; look whether it runs, and try again');
  }
  const text = await answer.text();
  if (!answer.ok) throw refusal(answer.status, text);
  return text ? JSON.parse(text) : null;
}

export const get = (path, op, parameters) => send('GET', path, op, parameters);
export const put = (path, op, parameters) => send('PUT', path, op, parameters);
export const post = (path, op, parameters) => send('POST', path, op, parameters);
export const remove = (path, op, parameters) => send('DELETE', path, op, parameters);

export const stat = async (path) => (await get(path, 'GETFILESTATUS')).FileStatus;
export const statLink = async (path) => (await get(path, 'GETFILELINKSTATUS')).FileStatus;  // of a symbolic link itself

export async function bytesOf(path, offset, length) {
  const answer = await fetch(contentAddress(path, { offset, length }), { cache: 'no-store' });
  if (!answer.ok) throw refusal(answer.status, await answer.text());
  return new Uint8Array(await answer.arrayBuffer());
}

// "drwxr-x--T" of type, octal text and whether there is an access control list.
export function modeText({ type, permission, aclBit }) {
  const mode = parseInt(permission, 8);
  const bits = [...'rwxrwxrwx'].map((letter, at) => ((mode >> (8 - at)) & 1 ? letter : '-'));
  if (mode & 0o1000) bits[8] = mode & 1 ? 't' : 'T';
  return `${{ DIRECTORY: 'd', SYMLINK: 'l' }[type] ?? '-'}${bits.join('')}${aclBit ? '+' : ''}`;
}
