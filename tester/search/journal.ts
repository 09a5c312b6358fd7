/** The journal of `raftlab explore`. It lists the schedule prefixes whose extensions have all been run. */
import { Journal } from "../base/journal";

/**
 * Opens the journal. An invalid line is skipped, and its schedules are run again.
 * @param head all inputs of the search
 */
export function searchJournal(file: string, head: object, isFresh = false): Journal<{ edits: string }> {
  const read = (value: unknown) => {
    const { edits } = (value ?? {}) as { edits?: unknown };
    return typeof edits === "string" ? { edits } : undefined;
  };
  return new Journal(file, { head, keyOf: ({ edits }) => edits, read }, isFresh);
}
