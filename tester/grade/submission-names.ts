/** What the names of submissions have in common, whichever platform wrote them. */

/** The separator between the names of a team's members. */
export const TEAM_SEPARATOR = " + ";

/** Matches the end of an assignment's name, such as `raft-labs`, `lab2` or `lab-2b`. */
const ASSIGNMENT_NAME_END =
  /(^|[-_ ])(raft|paxos|(labs?|assignment|homework|hw|project|pset)([-_ ]?\d+[a-z]?)?|\d[a-z])$/i;

export function isAssignmentName(text: string): boolean {
  return ASSIGNMENT_NAME_END.test(text);
}

/** Returns the prefix that most submission names share, such as `raft-labs`, or "" if there is none. */
export function sharedPrefix(names: readonly string[]): string {
  const starts = names.flatMap((name) => [...name.matchAll(/[-_]/g)].map(({ index }) => name.slice(0, index)));
  const shared = [...Map.groupBy(starts, String)]
    .filter(([, same]) => same.length > Math.max(1, names.length / 2))
    .map(([start]) => start);
  return shared.sort((a, b) => b.length - a.length).at(0) ?? "";
}
