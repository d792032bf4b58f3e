// Tabs with the keys of the WAI-ARIA pattern. A panel is made when it is first shown.
import { h } from './page.js';
import { problem } from './sql_parts.js';

let lists = 0;

export class Tabs {
  constructor(label) {
    this.id = `tabs${++lists}`;
    this.list = h('div', { role: 'tablist', 'aria-label': label, onkeydown: (event) => this.press(event) });
    this.panel = h('div', { role: 'tabpanel', id: this.id, class: 'sql-panel' });
  }

  // `tabs` are [{name, badge, make, fresh}]. make() returns an element or a promise of one, which is kept unless `fresh` is set.
  // The tab that was chosen stays so, if it still exists.
  set(tabs, name = this.name) {
    const hadFocus = this.list.contains(document.activeElement) || this.panel.contains(document.activeElement);
    this.tabs = tabs.map((tab, at) => ({ ...tab, button: h('button', {
      role: 'tab', id: `${this.id}-${at}`, 'aria-controls': this.id, onclick: () => this.show(tab.name),
    }, tab.name, tab.badge ? [' ', h('span', { class: 'badge' }, tab.badge)] : null) }));
    this.list.replaceChildren(...this.tabs.map((tab) => tab.button));
    const shown = this.show(name);
    if (hadFocus) this.current.button.focus();
    return shown;
  }

  async show(name) {
    const tab = this.tabs.find((one) => one.name === name) ?? this.tabs[0];
    this.current = tab;
    this.name = tab.name;
    for (const { button } of this.tabs) {
      button.setAttribute('aria-selected', button === tab.button);
      button.tabIndex = button === tab.button ? 0 : -1;
    }
    this.panel.setAttribute('aria-labelledby', tab.button.id);
    this.panel.replaceChildren(h('p', { class: 'sql-empty', 'aria-busy': 'true' }, 'Loading\u2026'));
    let content;
    try {
      content = tab.content ?? await tab.make();
      if (!tab.fresh) tab.content = content;
    } catch (error) {
      content = problem(error);
    }
    if (this.current === tab) this.panel.replaceChildren(content);
  }

  press(event) {
    const at = this.tabs.indexOf(this.current), { length } = this.tabs;
    const next = this.tabs[{ ArrowRight: (at + 1) % length, ArrowLeft: (at + length - 1) % length, Home: 0, End: length - 1 }[event.key]];
    if (!next) return;
    event.preventDefault();
    next.button.focus();
    next.button.click();
  }
}
