// The editor's text, and statements that other views hand to it. Both stay in this tab's storage and never appear in an address,
// so that no link can put a statement before the user.
import { user } from './console.js';

const kDraft = `tusk.sql.draft.${user}`, kHanded = `tusk.sql.handed.${user}`;

export const loadDraft = () => sessionStorage.getItem(kDraft) ?? '';

export function saveDraft(text) {
  try {
    sessionStorage.setItem(kDraft, text);
  } catch {
    // The text is too long for the storage. An older draft must not come back in its place.
    sessionStorage.removeItem(kDraft);
  }
}

export function openInEditor(statement) {
  sessionStorage.setItem(kHanded, statement);
  location.assign('/sql');
}

export function takeHandedStatement() {
  const statement = sessionStorage.getItem(kHanded);
  sessionStorage.removeItem(kHanded);
  return statement;
}
