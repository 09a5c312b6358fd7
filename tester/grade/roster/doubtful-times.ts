/** Finds the submissions whose late days may rest on the wrong row of the roster, or on a missing one. */
import { groupBy } from "../../base/group-by";
import type { HandedIn } from "../intake/handed-in";
import type { KnownStudent } from "./match/directory";
import { fullLabelOf, fullLabelsOf } from "./match/match";
import { matchOf } from "./match/owners";
import { sameStudent } from "./match/same-student";
import { teamOf } from "./match/spellings";
import type { Enrolled, Enrollment } from "./roster";
import { isNoTeam } from "./table/person";
import { inQuotes } from "./table/sheet";
import type { Ownership, Teams } from "./teams";
import type { Timing } from "./timing";

type Owned = HandedIn & Ownership & { timing: Timing };

export function doubtfulTimesIn(all: readonly Owned[], teams: Teams, roster: Enrollment): string[] {
  return [...movedTimesIn(all, roster), ...outsideTeammatesIn(all, teams, roster)];
}

function hasTime({ submittedAtMs }: Enrolled): boolean {
  return submittedAtMs !== undefined;
}

/**
 * A match moves a submission, but a time stays in its row. Returns a sentence for each time that a match has parted
 * from a submission, or joined with one.
 */
function movedTimesIn(all: readonly Owned[], { directory }: Enrollment): string[] {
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

/**
 * A team gets its longest extension, but a section's roster has only its own students'. Returns a sentence for each
 * late submission that the download or the gradebook shares with someone else.
 */
function outsideTeammatesIn(all: readonly Owned[], teams: Teams, { students, directory }: Enrollment): string[] {
  const outside = students.filter(({ isOffRoster, exportedTeam = "" }) => isOffRoster && !isNoTeam(exportedTeam));
  const byTeam = groupBy(outside, ({ exportedTeam }) => teamOf(exportedTeam!));
  const teammatesOf = ({ team, exportedTeam = "" }: Enrolled): Enrolled[] =>
    teams.areShared && !isNoTeam(team) ? [team, exportedTeam].flatMap((name) => byTeam.get(teamOf(name)) ?? []) : [];
  return all.flatMap(({ name, owners, submitters = [], confirmed, timing }) => {
    const enrolled = owners.filter(({ isOffRoster }) => !isOffRoster);
    if (timing.lateness?.days === undefined || enrolled.length === 0) return [];
    const authors = confirmed === undefined && submitters.length > owners.length ? submitters : [];
    const others = new Set<KnownStudent>([
      ...owners.filter(({ isOffRoster }) => isOffRoster),
      ...enrolled.flatMap(teammatesOf),
      ...authors.filter((author) => sameStudent(directory, author).owners.length === 0),
    ]);
    if (others.size === 0) return [];
    return `${inQuotes(name)} is late for ${fullLabelsOf(enrolled)}, but may lack an extension of a teammate who isn't on the roster: ${fullLabelsOf([...others])}.`;
  });
}
