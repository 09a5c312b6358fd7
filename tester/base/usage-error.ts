/** The error for invalid input from the user, and helpers that find the name to suggest after a typo. */
import { closest } from "fastest-levenshtein";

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

/** Longer input is truncated before the comparison, which takes quadratic time. No valid name is this long. */
const COMPARED_MAX = 100;

/** Returns the name with the smallest edit distance from `requested`. The first one wins a tie. */
export function findNearestName(requested: string, names: readonly string[]): string | undefined {
  return closest(requested.slice(0, COMPARED_MAX), names);
}
