/**
 * A Raft server's saved state as the diagnosis sees it, whatever format the student chose, with helpers to look up its
 * log by index.
 */
import type { NodeId } from "../../engine/trace/event";
import type { LogEnd, ObservedEntry } from "./message";

/** A server's persistent state in the form of Figure 2. parsing/saves.ts parses it. */
export interface SavedState {
  term: number;
  /** Null if the server hasn't voted. Undefined if the vote can't be read. */
  votedFor: NodeId | null | undefined;
  /** The entries after `base`. */
  entries: ObservedEntry[];
  /** The index and term of the last entry that the snapshot covers, or 0 if there is no snapshot. */
  base: number;
  baseTerm: number;
}

export const EMPTY_STATE: SavedState = { term: 0, votedFor: null, entries: [], base: 0, baseTerm: 0 };

export function lastIndex({ base, entries }: SavedState): number {
  return base + entries.length;
}

/** Returns the entry at an index, or undefined if the log ends before it or the snapshot covers it. */
export function savedEntry({ base, entries }: SavedState, index: number): ObservedEntry | undefined {
  return entries[index - base - 1];
}

/** Returns the term at an index, or undefined if the index is before `base` or past the end of the log. */
export function termOfEntry({ base, baseTerm, entries }: SavedState, index: number): number | undefined {
  return index === base ? baseTerm : entries[index - base - 1]?.term;
}

export function logEnd(saved: SavedState): LogEnd {
  const index = lastIndex(saved);
  return { index, term: termOfEntry(saved, index)! };
}
