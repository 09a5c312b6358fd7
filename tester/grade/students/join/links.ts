/**
 * Uses the instructor's --match options to join the roster and the gradebook. If a match gives a roster student's
 * submission to a student of the gradebook, the two rows may be one person.
 */
import { unique, without } from "../../../base/lists";
import type { AuthorInfo } from "../../intake/author-info";
import { confirmedOwners, matchSubmission } from "../match/owners";
import { isSameName, mayBeSamePerson } from "../../roster/spellings";
import type { ClassTable, ClassMember } from "../enrollment";
import type { Link } from "./join";

function isOnlyIn(table: "roster" | "gradebook"): (student: ClassMember) => boolean {
  return ({ row: { listedBy } }) => listedBy.length === 1 && listedBy[0] === table;
}

/**
 * Links a student whom only the gradebook lists to one whom only the roster lists, if a --match gives the first a
 * submission that otherwise would be the second's, and their names allow it. A link is made only if exactly one student
 * of the roster fits.
 *
 * @param namesFit compares the names if there is only one student on each side
 */
export function inferLinks(
  submissions: readonly (AuthorInfo & { name: string })[],
  { directory, students }: ClassTable,
  namesFit: (one: string, other: string) => boolean = mayBeSamePerson,
): Link[] {
  const earlier = Map.groupBy(students, ({ row }) => row.published?.submission ?? row.submissions.at(0)?.name);
  return submissions.flatMap((each) => {
    const named = each.confirmed ? confirmedOwners(directory, each.confirmed) : [];
    const gradebookOnly = unique(named.filter(isOnlyIn("gradebook")));
    if (gradebookOnly.length === 0) return [];
    const { owners, candidates } = matchSubmission(directory, each.name, { ...each, confirmed: undefined });
    const likelyOwners = unique([...owners, ...(earlier.get(each.name) ?? [])]);
    const rosterOnly = without(likelyOwners.filter(isOnlyIn("roster")), named);
    const fits = gradebookOnly.length === 1 && rosterOnly.length === 1 ? namesFit : mayBeSamePerson;
    return gradebookOnly.flatMap((member): Link[] => {
      const { name, row } = member;
      const found = new Set([
        ...rosterOnly.filter((student) => fits(name, student.name)),
        ...candidates
          .filter(isOnlyIn("roster"))
          .filter((student) => isSameName(name, student.name) || directory.twinsOf(student).includes(member)),
      ]);
      return found.size === 1 ? [[[...found][0].row.roster!, row.gradebook!]] : [];
    });
  });
}
