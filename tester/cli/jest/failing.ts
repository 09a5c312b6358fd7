/** Helpers for the jest tests that wait for the verdict of a scenario. */

/** Effectively disables jest's timeout, because runs have their own limits. */
export const NEVER_MS = 2 ** 31 - 1;

/**
 * A fake stack frame that jest hides. With a real frame, jest would read this whole bundle just to show a useless line.
 * With no frame, it would look for one in the message, and print a line of the student's code unescaped.
 */
const HIDDEN_FRAME = "\n    at node:internal/raftlab:1:1";

export function createTestError(message: string): Error {
  const error = new Error(message);
  error.stack = String(error) + HIDDEN_FRAME;
  return error;
}
