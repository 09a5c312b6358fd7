/** Stops a command whose saved match would keep a team together that the tables have changed since. */
import { indexBy } from "../../base/group-by";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { HandedIn } from "../intake/handed-in";
import { fullLabelsOf, shellWord } from "../roster/match/match";
import { matchOf } from "../roster/match/owners";
import { isNoTeam, teamKey } from "../roster/table/person";
import { inQuotes } from "../roster/table/sheet";
import type { ClassTable, Member } from "./enrollment";
import type { StudentRow } from "./row";

/** Returns her teams as a grading saw them. A later export changes her row in the gradebook, but not her grade. */
function teamsOf({ roster, gradebook, gradedWith }: StudentRow): string[] {
  return [roster?.team, gradedWith?.team ?? gradebook?.team].map((team = "") => (isNoTeam(team) ? "" : teamKey(team)));
}

function areOneTeam(students: readonly Member[]): boolean {
  return students.every(({ team }) => !isNoTeam(team) && teamKey(team) === teamKey(students[0].team));
}

/**
 * @param saved the submissions whose match this command doesn't repeat
 * @param stored the folder's last table
 * @throws UsageError
 */
export function checkMatchedTeams(
  saved: readonly HandedIn[],
  { directory }: ClassTable,
  stored: readonly StudentRow[],
): void {
  const before = indexBy(stored, "key");
  const hasMoved = ({ key, row }: Member): boolean => teamsOf(before.get(key) ?? row).join() !== teamsOf(row).join();
  const doubts = saved.flatMap((each) => {
    const { owners } = matchOf(directory, each.name, each);
    const moved = owners.filter(hasMoved);
    if (owners.length < 2 || moved.length === 0 || areOneTeam(owners)) return [];
    const match = shellWord(`${each.name}=${each.confirmed}`);
    return `The team of ${fullLabelsOf(moved)} has changed since you matched ${inQuotes(each.name)} to ${fullLabelsOf(owners)}. If they still share it, repeat --match ${match}, and otherwise match it to its authors.`;
  });
  if (doubts.length > 0) throw new UsageError(doubts.map(shownLine).join("\n"));
}
