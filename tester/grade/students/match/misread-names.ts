/**
 * Finds the submissions that may lack their student only because a name was misread. The bytes of a table or a zip that
 * isn't in Unicode don't say which code page they are in, and no detector is reliable on a list of names.
 */
import { without } from "../../../base/lists";
import { isAscii } from "../../../base/text/ascii";
import { showName } from "../../../submission/file-name";
import type { HandedIn } from "../../intake/handed-in";
import type { ClassMember, ClassTable } from "../enrollment";
import type { Enrolled } from "../../roster/roster";
import { Teams } from "../teams";
import { shellWord } from "./match";
import { addClaim, noClaims, type Unclaimed } from "./unclaimed";

/** Which inputs aren't in Unicode. */
export type LegacyInputs = Readonly<Record<"roster" | "gradebook" | "download", boolean | undefined>>;

function describeDoubt(name: string, problem: string, remedy: string): string {
  const match = shellWord(`${name}=STUDENT`);
  return `${showName(name)} ${problem}. To settle this, ${remedy}, or add --match ${match} (empty for nobody).`;
}

/** Withholds the grades of those submissions, and of the students without a submission who may have made them. */
export function findMisreadNames(
  all: readonly HandedIn[],
  table: ClassTable | undefined,
  legacy: LegacyInputs,
): Unclaimed {
  const found = noClaims();
  if (table === undefined || !Object.values(legacy).includes(true)) return found;
  const teams = new Teams(table, all);
  const ownersOf = (each: HandedIn): readonly Enrolled[] => teams.ownershipOf(each).owners;
  const absent = without(table.students, all.flatMap(ownersOf));
  const undecided = all.filter(({ confirmed }) => confirmed === undefined);
  const withhold = ({ name }: HandedIn, students: readonly ClassMember[], problem: string, remedy: string): void => {
    const reason = describeDoubt(name, problem, remedy);
    found.submissions.set(name, reason);
    for (const student of students) addClaim(found, student, name, reason);
  };
  for (const each of legacy.download ? undecided : [])
    if (!isAscii(each.name) && ownersOf(each).length === 0)
      withhold(
        each,
        absent.filter(({ isOffRoster }) => !isOffRoster),
        "matches nobody, but the download's names aren't in Unicode and may be misread",
        "zip it again with names in UTF-8, or unpack it on the machine that made it",
      );
  for (const kind of (["gradebook", "roster"] as const).filter((each) => legacy[each])) {
    const listed = new Set<Enrolled>(table.students.filter(({ row }) => row.listedBy.includes(kind)));
    const misread = absent.filter((each) => listed.has(each) && !isAscii(JSON.stringify(each.row[kind])));
    for (const each of misread.length > 0 ? undecided : [])
      if (!ownersOf(each).some((owner) => listed.has(owner)))
        withhold(
          each,
          misread,
          `matches nobody in the ${kind}, but that file isn't in Unicode and its names may be misread`,
          "save it as “CSV UTF-8”",
        );
  }
  return found;
}
