import { Journal } from "../../base/journal";

/**
 * Opens the journal of `raftlab explore`, which lists the schedules whose extensions have all been run. An invalid line
 * is skipped, and its schedules are run again. `head` holds all inputs of the search.
 */
export function openSearchJournal(file: string, head: object, isFresh = false): Journal<{ edits: string }> {
  const read = (value: unknown) => {
    const { edits } = (value ?? {}) as { edits?: unknown };
    return typeof edits === "string" ? { edits } : undefined;
  };
  return new Journal(file, { head, keyOf: ({ edits }) => edits, read }, isFresh);
}
