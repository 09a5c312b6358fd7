/** A match that names a student of the gradebook may also say who she is on the roster. */
import type { AuthorInfo } from "../intake/author-info";
import type { Confirmed } from "../roster/match/confirmed";
import { fullLabelOf } from "../roster/match/match";
import { confirmedOwners, matchOf } from "../roster/match/owners";
import { isSameName, mayBeOne } from "../roster/match/spellings";
import { groupBy } from "../../base/group-by";
import type { ClassTable, Member } from "./enrollment";
import type { Link } from "./join";

function isOnlyIn(table: "roster" | "gradebook"): (student: Member) => boolean {
  return ({ row: { listedBy } }) => listedBy.length === 1 && listedBy[0] === table;
}

/**
 * Links a student whom only the gradebook lists to one whom only the roster lists, if a match gives the first a
 * submission of the second, and their names allow it.
 */
export function linksBy(
  matches: Confirmed,
  submissions: readonly (AuthorInfo & { name: string })[],
  { directory, students }: ClassTable,
): Link[] {
  const earlier = groupBy(students, ({ row }) => row.published?.submission ?? row.submissions.at(0)?.name);
  return submissions.flatMap((each) => {
    const named = matches.wordsFor(each.name).flatMap((who) => confirmedOwners(directory, who));
    const rows = [...new Set(named.filter(isOnlyIn("gradebook")))];
    if (rows.length === 0) return [];
    const { owners, candidates } = matchOf(directory, each.name, { ...each, confirmed: undefined });
    const meant = [...named, ...owners, ...(earlier.get(each.name) ?? [])];
    const enrolled = [...new Set(meant.filter(isOnlyIn("roster")))];
    const isPlain = rows.length === 1 && enrolled.length === 1 && matches.isForGradebook(each.name);
    return rows.flatMap(({ name, row }): Link[] => {
      const found = new Set([
        ...enrolled.filter((student) => isPlain || (mayBeOne(name, student.name) && !named.includes(student))),
        ...candidates.filter(isOnlyIn("roster")).filter((student) => isSameName(name, student.name)),
      ]);
      return found.size === 1 ? [[[...found][0].row.roster!, row.gradebook!]] : [];
    });
  });
}

export function linkInWords([student, row]: Link): string {
  return `${fullLabelOf(student)} gets the gradebook's row of ${fullLabelOf(row)}, because of a match.`;
}
