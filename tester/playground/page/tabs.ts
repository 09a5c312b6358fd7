/** A row of tabs for the playground's page, used for the editor's files and for the side pane. */
import { button } from "../../report/element";

/** A row of tabs that supports the arrow keys. */
export class Tabs {
  constructor(
    private readonly list: HTMLElement,
    private readonly onChoose: (name: string) => void,
  ) {}

  /** Redraws the tabs. If one of them had the focus, the chosen tab gets it. */
  show(names: readonly string[], chosen: string): void {
    const hasFocus = this.list.contains(document.activeElement);
    const tabs = names.map((name, i) => {
      const tab = button(name, () => this.onChoose(name));
      tab.tabIndex = name === chosen ? 0 : -1;
      tab.setAttribute("role", "tab");
      tab.setAttribute("aria-selected", String(name === chosen));
      tab.addEventListener("keydown", ({ key }) => {
        const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
        if (step !== undefined) this.onChoose(names.at((i + step) % names.length)!);
      });
      return tab;
    });
    this.list.replaceChildren(...tabs);
    const current = tabs.find(({ tabIndex }) => tabIndex === 0);
    this.list.scrollTop = (current?.offsetTop ?? 0) - this.list.clientHeight / 2;
    if (hasFocus) current?.focus();
  }
}
