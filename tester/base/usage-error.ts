/** The error for invalid input from the user, and helpers that find the name to suggest after a typo. */

/** Marks a UsageError. `instanceof` isn't enough, because each bundle has its own copy of the class. */
const MARK = Symbol.for("raftlab.UsageError");

/** Invalid input from the user. The message is one clear sentence that says what to do. The exit code is 1. */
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
export function editDistance(a: string, b: string): number {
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

/** Longer input is truncated before the comparison, which takes quadratic time. No valid name is this long. */
const COMPARED_MAX = 100;

/** Returns the name with the smallest edit distance from `requested`. The first one wins a tie. */
export function findNearestName(requested: string, names: readonly string[]): string | undefined {
  const typed = requested.slice(0, COMPARED_MAX);
  let best: string | undefined;
  let least = Infinity;
  for (const name of names) {
    const distance = editDistance(typed, name);
    if (distance < least) {
      best = name;
      least = distance;
    }
  }
  return best;
}
