/** The journal of `raftlab explore`: the beginnings of schedules from which everything has been run. */
import type { Bounds } from "./explorer";
import { Journal } from "../base/journal";

/** All that a search depends on. */
export interface Searched extends Bounds {
  kit: string;
  submission: string;
}

/** A line that isn't ours is skipped, and its schedules are run again. */
export function searchJournal(file: string, searched: Searched, isFresh = false): Journal<{ edits: string }> {
  const read = (value: unknown) => {
    const { edits } = (value ?? {}) as { edits?: unknown };
    return typeof edits === "string" ? { edits } : undefined;
  };
  return new Journal(file, { head: searched, keyOf: ({ edits }) => edits, read }, isFresh);
}
