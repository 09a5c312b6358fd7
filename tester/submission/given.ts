/**
 * Recognizes the starter's own code by its text. Students edit the starter in place, so there is no original to compare
 * with.
 */

/** Matches the first comment of a starter file that students don't need to edit. */
const MARK = /^\s*\/\*(?:(?!\*\/)[^])*?\bThis file is given\./;

/** The lines of the other starter files that contain a branch but no `todo`. */
const GIVEN_LINES: ReadonlySet<string> = new Set([
  "if (saved !== undefined) this.readPersist(saved);",
  "if (snapshot !== undefined) this.readSnapshot(snapshot);",
  "if (persister.readRaftState() !== undefined) this.recover();",
]);

export function isGivenFile(text: string): boolean {
  return MARK.test(text.slice(0, 1_000));
}

export function isGivenLine(text: string): boolean {
  return GIVEN_LINES.has(text.trim());
}
