/** What is known about the owner of a submission besides its name. */
import type { Student } from "../roster/student";

/** What a platform doesn't say is empty. */
export type Submitter = Pick<Student, "name" | "id" | "login">;

export interface Clues {
  /** The number in the name is this platform's own. */
  platform?: "Canvas" | "Moodle" | undefined;
  /** Gradescope lists them. */
  submitters?: readonly Submitter[] | undefined;
  /** The student whom an id or a login in the name identifies in the gradebook. */
  inGradebook?: Submitter | undefined;
  /** See {@link sharedStart}. */
  start?: string | undefined;
  /** Whose the instructor says it is; empty for nobody's. */
  confirmed?: string | undefined;
}

/** Returns the words with which most names of a class start, such as `raft-labs`, or an empty text. */
export function sharedStart(names: readonly string[]): string {
  const counts = new Map<string, number>();
  const starts = names.flatMap((name) => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(0, index)));
  for (const start of starts) counts.set(start, (counts.get(start) ?? 0) + 1);
  const shared = [...counts].filter(([, count]) => count > Math.max(1, names.length / 2)).map(([start]) => start);
  return shared.sort((a, b) => b.length - a.length).at(0) ?? "";
}
