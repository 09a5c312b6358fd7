/** The names that programs give to the fields of Figure 2. */
import { nameAt } from "./json";

/** Patterns for the name of each field, most reliable first. */
export const NAMES = {
  term: [/^term$/i, /^(current|my|leader|candidate)_?term$/i, /^t$/i],
  candidate: [/candidate/i, /^(from|id|me|sender|source|src|server|peer|node)(_?id)?$/i],
  commit: [/commit/i],
  entries: [/^(entries|logs?|log_?entries|new_?entries)$/i],
  yes: [/^vote_?granted$/i, /^success$/i, /grant/i, /success|accept|^ok$|^yes$|^voted?$/i],
} as const;

/** Matches the names of flags for which true means no. */
export const IS_NO = /refus|reject|den[iy]|fail|conflict|stale/i;

/** Matches other words for "term". Such a name is only a hint. */
export const LIKE_TERM = /term|epoch|round|ballot|view/i;

export const APPEND_ENTRIES = /(^|\.)appendEntries$/i;

/** Returns the only item, or undefined if there are none or several. */
export function sole<T>(items: readonly T[]): T | undefined {
  return items.length === 1 ? items[0] : undefined;
}

export function pathBy(paths: readonly string[], names: readonly RegExp[]): string | undefined {
  for (const name of names) {
    const found = paths.find((path) => name.test(nameAt(path)));
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Leaves out the term of each nested pair such as `Last.Index` and `Last.Term`, which describes an entry and not the
 * server.
 */
export function withoutEntryTerms(paths: readonly string[]): string[] {
  const all = new Set(paths.map((path) => path.toLowerCase()));
  return paths.filter((path) => !/\.term$/i.test(path) || !all.has(path.toLowerCase().replace(/term$/, "index")));
}
