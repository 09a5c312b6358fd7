/** The timeline page's tabs. The style sheet arranges the other panels by the body's `data-tab`. */
import { find } from "../../element";

export type TabName = "story" | "lines" | "servers" | "code" | "report";

const MOVES: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

export class Tabs {
  current: TabName = "story";
  private readonly buttons = [...find("tabs").children] as HTMLElement[];

  constructor(private readonly onOpen: () => void) {
    for (const [i, tab] of this.buttons.entries()) {
      tab.addEventListener("click", () => this.open(nameOf(tab)));
      tab.addEventListener("keydown", ({ key }) => {
        const next = key in MOVES ? this.buttons.at((i + MOVES[key]) % this.buttons.length) : undefined;
        next?.focus();
        next?.click();
      });
    }
  }

  open(name: TabName): void {
    this.current = name;
    document.body.dataset.tab = name;
    for (const tab of this.buttons) {
      const isOpen = nameOf(tab) === name;
      tab.ariaSelected = String(isOpen);
      tab.tabIndex = isOpen ? 0 : -1;
      find(nameOf(tab)).hidden = !isOpen;
    }
    // The fields and the code belong to the selected event, so the timeline stays beside them.
    if (name === "servers" || name === "code") find("lines").hidden = false;
    this.onOpen();
  }
}

function nameOf(tab: HTMLElement): TabName {
  return tab.getAttribute("aria-controls") as TabName;
}
