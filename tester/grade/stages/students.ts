/** Completes the table of students once the submissions have their hashes, and before anything is tested. */
import { indexBy } from "../../base/group-by";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { Grading } from "../class/resolve-options";
import type { Provenance } from "../provenance";
import { attribute, overruledBy } from "../roster/attribution";
import { Confirmed } from "../roster/match/confirmed";
import { fullLabelsOf, shellWord } from "../roster/match/match";
import { matchOf } from "../roster/match/owners";
import { inQuotes } from "../roster/table/sheet";
import type { ClassTable } from "../students/enrollment";
import { leftOver } from "../students/join";
import { checkMatchedTeams } from "../students/matched-teams";
import { factsFinder } from "../students/outdated";
import { withLossesSettled } from "../students/published";
import type { StudentRow } from "../students/row";
import { checkSuccessors } from "../students/successors";
import { withoutPassedLogins } from "../students/table";
import type { Ledger } from "./ledger";
import { withAwaitedWork } from "../class/awaited-work";
import { accountIn } from "../intake/platform-name";

type StudentsOptions = Pick<Grading, "late" | "typedMatches" | "students"> &
  Partial<Pick<Grading, "book" | "reading" | "options">> & {
    earlier: Pick<Grading["earlier"], "before">;
  };

/** Returns the table, or undefined if the folder knows no students. @throws UsageError if a grade may go astray */
export function studentsOf(
  ledger: Ledger,
  files: Provenance["submissions"],
  { late, typedMatches, students: stored, earlier, book, reading, options }: StudentsOptions,
): StudentRow[] | undefined {
  const { table, submissions, waiting } = ledger;
  if (table === undefined) return stored.some(({ published }) => published) ? leftOver(stored) : undefined;
  const typed = new Confirmed(typedMatches);
  const hashes = new Map(files.map(({ name, hash }) => [name, hash]));
  const before = earlier.before?.provenance && indexBy(earlier.before.provenance.submissions, "name");
  checkSavedMatches(
    ledger,
    table,
    typed,
    (name) => before !== undefined && before.get(name)?.hash !== hashes.get(name),
  );
  const saved = submissions.filter(({ name, confirmed }) => confirmed !== undefined && typed.of(name) === undefined);
  checkRenamedTeams(saved, table, new Confirmed(options?.match));
  checkMatchedTeams(saved, table, stored);
  const { attempts } = attribute([], submissions, { late, roster: table, hashes });
  const parts = reading?.labs?.graded ?? [];
  const factsOf = book && factsFinder(book, parts);
  const matched = table.students.map(({ key, row, extension, submittedText, status, isOffRoster }): StudentRow => {
    const own = attempts.get(key) ?? [];
    const isWaiting = own.length === 0 && waiting.has(key);
    return {
      ...row,
      submissions: own,
      extension: extension || undefined,
      submittedText,
      isMissing: (status?.hasSubmitted && own.length === 0 && !isWaiting && !isOffRoster) || undefined,
      gradedWith: factsOf?.(row),
      ...(isWaiting && { isWaiting }),
    };
  });
  const rows = book ? withAwaitedWork(matched, stored, book, { ...options, parts }) : matched;
  const members = indexBy(table.students, "key");
  checkSuccessors(rows, stored, ({ key }) => table.directory.uniqueNameOf(members.get(key)!) ?? "");
  const byName = indexBy(submissions, "name");
  return withLossesSettled(withoutPassedLogins(rows), {
    names: new Set(byName.keys()),
    isDecided: (name) => typed.of(name) !== undefined,
    isOtherAccount(name, old) {
      // Brightspace appends the assignment's number.
      const [is, was] = [name, old].map((each) => accountIn(each, byName.get(name)!.platform)?.split("-")[0]);
      return is !== undefined && was !== undefined && is !== was;
    },
    wordFor(name) {
      const { owners } = matchOf(table.directory, name, byName.get(name));
      return owners.map((owner) => table.directory.uniqueNameOf(owner) ?? "LOGIN").join("+");
    },
  });
}

/** Canvas names a team's upload after the team, so a match for another name may list other teammates. */
function checkRenamedTeams(saved: Ledger["submissions"], { directory }: ClassTable, matches: Confirmed): void {
  for (const each of saved.filter(({ name, platform }) => platform === "Canvas" && matches.of(name) === undefined)) {
    const { owners } = matchOf(directory, each.name, each);
    if (owners.length > 1)
      throw new UsageError(
        shownLine(
          `${inQuotes(each.name)} had another name when you gave it to ${fullLabelsOf(owners)}. If they are still its team, add --match ${shellWord(`${each.name}=${each.confirmed}`)}, and otherwise name its members there.`,
        ),
      );
  }
}

/**
 * A match that overrules a submission's name was made for certain files. New ones may well be that student's own.
 *
 * @throws UsageError
 */
function checkSavedMatches(
  { submissions }: Ledger,
  { directory }: ClassTable,
  typed: Confirmed,
  hasChanged: (submission: string) => boolean,
): void {
  const doubts = submissions.flatMap((each) => {
    const { name, confirmed } = each;
    const named = typed.of(name) === undefined ? overruledBy(directory, each) : [];
    if (named.length === 0 || !hasChanged(name)) return [];
    const [own, saved] = [named.map((one) => directory.uniqueNameOf(one) ?? "LOGIN").join("+"), confirmed].map((who) =>
      shellWord(`${name}=${who}`),
    );
    return `${inQuotes(name)} has new files since you matched it. If they belong to ${fullLabelsOf(named)}, add --match ${own}, and otherwise repeat --match ${saved}.`;
  });
  if (doubts.length > 0) throw new UsageError(doubts.map(shownLine).join("\n"));
}
