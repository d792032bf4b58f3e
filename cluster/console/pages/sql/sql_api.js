// Requests to the console's SQL interface, which docs/console/api.md describes.

export const addressOf = (path, query) => `/api/sql${path}${query ? `?${new URLSearchParams(query)}` : ''}`;

// `status` is 0 if no answer came. An error of SQL also has `code`, `detail` and `hint`.
function failure(status, text) {
  let error;
  try {
    ({ error } = JSON.parse(text));
  } catch {
    // A proxy or the login has answered, in plain text or with a page.
  }
  const reason = status === 0 || text.startsWith('<') ? '' : text.trim().slice(0, 300);
  const message = status === 0 ? 'The console does not answer.' : reason || `The console answered with status ${status}.`;
  return Object.assign(new Error(message), error, { status });
}

async function request(address, options) {
  let answer, text;
  try {
    answer = await fetch(address, { cache: 'no-store', ...options });
    text = await answer.text();
  } catch {
    throw failure(0);
  }
  if (!answer.ok) throw failure(answer.status, text);
  return JSON.parse(text);
}

export const get = (path, query) => request(addressOf(path, query));

export const post = (path, body = {}, options = {}) =>
  request(addressOf(path), { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body), ...options });

// Ends a session or an upload, even while the page closes. If that fails, the console ends it when it has been idle for long enough.
export const release = (path) => post(`${path}/close`, {}, { keepalive: true }).catch(() => {});

// fetch() does not report how much has been sent.
export async function upload(file, progress, signal) {
  // A browser can lose a refusal that arrives while it is still sending.
  await get('/uploads', { bytes: file.size });
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    const sender = new XMLHttpRequest();
    sender.open('POST', addressOf('/uploads', { name: file.name }));
    sender.setRequestHeader('Content-Type', 'application/octet-stream');
    sender.upload.onprogress = ({ loaded }) => progress(loaded);
    sender.onloadend = () => (sender.status === 200 ? resolve(JSON.parse(sender.responseText)) : reject(failure(sender.status, sender.responseText)));
    signal.addEventListener('abort', () => sender.abort());
    sender.send(file);
  });
}
