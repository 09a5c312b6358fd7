/** The timeline page's tabs. The style sheet arranges the other panels by the body's `data-tab`. */
import { find } from "../../element";
import type { PageRun } from "./run";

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

interface Bookmark {
  tab: TabName;
  /** The selected step's index, or -1. */
  step: number;
  /** The selected event's index. */
  place?: number;
}

/** A new failure replaces the page's file. The number of events tells whether the address is for this run. */
export function writeBookmark({ events }: PageRun, { tab, step, place }: Bookmark): void {
  location.replace(`#${tab}/${step + 1}/${place}/${events.length}`);
}

export function readBookmark({ events, steps }: PageRun): Bookmark | undefined {
  const [, tab, ...numbers] = /^#(\w+)\/(\d+)\/(\d+)\/(\d+)$/.exec(location.hash) ?? [];
  const [step, place, count] = numbers.map(Number);
  const isValid = count === events.length && place < count && step <= steps.length;
  return isValid && document.getElementById(`tab-${tab}`) ? { tab: tab as TabName, step: step - 1, place } : undefined;
}
