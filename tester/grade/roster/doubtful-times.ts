/** Finds the submissions whose late days may rest on the wrong row of the roster. */
import type { HandedIn } from "../intake/handed-in";
import { fullLabelOf } from "./match/match";
import { matchOf } from "./match/owners";
import type { Enrolled, Enrollment } from "./roster";
import { inQuotes } from "./table/sheet";
import type { Ownership } from "./teams";

type Owned = HandedIn & Ownership;

function hasTime({ submittedAtMs }: Enrolled): boolean {
  return submittedAtMs !== undefined;
}

/**
 * A match moves a submission, but a time stays in its row. Returns a sentence for each time that a match has parted
 * from a submission, or joined with one.
 */
export function movedTimesIn(all: readonly Owned[], { directory }: Enrollment): string[] {
  const matched = all.filter(({ confirmed }) => confirmed !== undefined);
  const unmatched = new Map(
    matched.map((each) => [each, matchOf(directory, each.name, { ...each, confirmed: undefined })]),
  );
  const formerOwnersOf = (each: Owned): Enrolled[] =>
    unmatched.get(each)?.owners.filter((student) => !each.owners.includes(student)) ?? [];
  const lost = new Map(matched.flatMap((each) => formerOwnersOf(each).map((student) => [student, each.name])));
  const doubtsAbout = (each: Owned, student: Enrolled): string[] => {
    const start = `${inQuotes(each.name)} gets the time in the row of ${fullLabelOf(student)}`;
    if (lost.has(student)) return [`${start}, which may be the time of ${inQuotes(lost.get(student)!)}.`];
    const { owners, candidates } = unmatched.get(each) ?? { owners: each.authors, candidates: [] };
    const isBrought = each.authors.includes(student) && ![...owners, ...candidates].includes(student);
    return isBrought ? [`${start}, only because of a match.`] : [];
  };
  return all
    .filter(({ owners }) => owners.length > 0)
    .flatMap((each) => [
      ...each.owners.filter(hasTime).flatMap((student) => doubtsAbout(each, student)),
      ...formerOwnersOf(each)
        .filter(hasTime)
        .map(
          (student) =>
            `${inQuotes(each.name)} doesn't get the time in the row of ${fullLabelOf(student)}, because of a match.`,
        ),
    ]);
}
