// What the editor keeps in this browser tab from one page to the next, and statements that other views hand to it. Neither appears in
// an address, so that no link can put a statement before the user.
import { user } from './console.js';

const keyOf = (name) => `tusk.editor.${name}.${user}`;

// Returns whether the storage had room.
export function leave(name, value) {
  try {
    sessionStorage.setItem(keyOf(name), JSON.stringify(value));
    return true;
  } catch {
    sessionStorage.removeItem(keyOf(name));
    return false;
  }
}

// The value is removed, so that a duplicate of the browser tab does not get it too.
export function take(name) {
  const text = sessionStorage.getItem(keyOf(name));
  sessionStorage.removeItem(keyOf(name));
  return JSON.parse(text);
}

export function openInEditor(sql, dialect = 'postgres') {
  leave('handed', { sql, dialect });
  location.assign('/sql');
}
