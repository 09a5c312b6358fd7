/** The commands come in two bundles, and each has a class of its own. So both carry this mark, and so do their subclasses. */
const MARK = Symbol.for("raftlab.UsageError");

/** Input that can't be understood: its message is one clear sentence that says what to do. Exit code 1. */
export class UsageError extends Error {
  override readonly name: string = "UsageError";

  get [MARK](): true {
    return true;
  }
}

export function isUsageError(error: unknown): error is UsageError {
  return error instanceof Error && MARK in error;
}

/** Edit distance (Levenshtein). */
export function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(replaced, row[j] + 1, next[j - 1] + 1));
    }
    row = next;
  }
  return row[b.length];
}

/** Longest text that is compared whole: no name is longer, and the time that it takes is the product of two lengths. */
const COMPARED_MAX = 100;

/** Of `names` the one most like `wanted`; on a tie the first. */
export function nearest(wanted: string, names: readonly string[]): string | undefined {
  const typed = wanted.slice(0, COMPARED_MAX);
  let best: string | undefined;
  let least = Infinity;
  for (const name of names) {
    const far = distance(typed, name);
    if (far < least) [best, least] = [name, far];
  }
  return best;
}
