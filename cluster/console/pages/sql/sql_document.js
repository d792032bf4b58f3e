// The name, text and dialect of one of the editor's tabs, and their way to the user's home directory.
import { post } from './sql_api.js';

const kDelayMs = 400, kRetryMs = 5000;
// Browsers let 64 KiB of requests outlive a page, and a character can take three bytes.
const kMaxKeepaliveCharacters = 16_000;

// Ids sort by time, which is the order of the tabs.
export const newId = () => [Date.now(), ...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join('-');

export class TabDocument {
  // `revisions` are those that the store may have from this page: the last that it confirmed, and all that were sent since.
  // `changed` is called when `name`, `isDirty` or `failure` may have changed.
  constructor({ id = newId(), name, sql = '', dialect = 'postgres', revisions = [], isDirty = false }, changed) {
    Object.assign(this, { id, name, sql, dialect, revisions, isDirty, changed, failure: null, edits: 0, queue: Promise.resolve() });
    if (isDirty) this.schedule(kDelayMs);
  }

  toJSON() {
    const { id, name, sql, dialect, revisions, isDirty } = this;
    return { id, name, sql, dialect, revisions, isDirty };
  }

  edit(fields) {
    if (Object.entries(fields).every(([name, value]) => this[name] === value)) return;
    Object.assign(this, fields, { isDirty: true, edits: this.edits + 1 });
    this.schedule(kDelayMs);
    this.changed();
  }

  get isAtRisk() { return this.isDirty && this.sql.length > kMaxKeepaliveCharacters; }

  schedule(delayMs) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => { this.queue = this.queue.then(() => this.store()); }, delayMs);
  }

  async store() {
    if (!this.isDirty || this.isRemoved) return;
    const { name, sql, dialect, edits, revisions: replaces } = this, revision = newId();
    this.revisions = [...replaces, revision];
    try {
      await post(`/tabs/${this.id}/save`, { name, sql, dialect, revision, replaces }, { keepalive: !this.isAtRisk });
      Object.assign(this, { revisions: [revision], isDirty: edits !== this.edits, failure: null });
    } catch (error) {
      if (error.status === 409) {
        // Another window has changed this tab. Both texts are kept.
        Object.assign(this, { id: newId(), name: `${[...this.name].slice(0, 90).join('')} (copy)`, revisions: [] });
        this.schedule(0);
      } else {
        this.failure = error.message;
        if (error.status === 0 || error.status >= 500) this.schedule(kRetryMs);
      }
    }
    this.changed();
  }

  // A text that another window has changed meanwhile stays in the store.
  async remove() {
    this.isRemoved = true;
    await this.queue;
    try {
      if (this.revisions.length > 0) await post(`/tabs/${this.id}/delete`, { replaces: this.revisions });
    } catch (error) {
      if (error.status === 409) return;
      this.isRemoved = false;
      this.schedule(kDelayMs);
      throw error;
    }
  }
}

// Returns the fields of the tabs with which a page begins. `left` are those of this browser tab's previous page, and `stored` is null
// if the store cannot be read. A tab that another window has closed stays only if it has changes or a session here.
export function mergeTabs(stored, left) {
  const tabs = new Map(stored?.map(({ id, name, sql, dialect, revision }) => [id, { id, name, sql, dialect, revisions: [revision] }]));
  for (const tab of left) {
    if (tabs.has(tab.id) && !tab.isDirty) tabs.set(tab.id, { ...tab, ...tabs.get(tab.id) });
    else if (!stored || tab.isDirty || tab.revisions.length === 0) tabs.set(tab.id, tab);
    else if (tab.session.id) tabs.set(tab.id, { ...tab, isDirty: true });
  }
  return [...tabs.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}
