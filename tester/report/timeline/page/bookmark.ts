/** Keeps the timeline page's tab, step and event in its address, so that they outlast a reload. */
import type { PageRun } from "./run";
import type { TabName } from "./tabs";

export interface Bookmark {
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
