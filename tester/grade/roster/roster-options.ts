/** Reads the roster and the late penalty from the options, and reports problems in matching submissions to students. */
import type { Attributed } from "./attribution";
import { showName } from "../../submission/file-name";
import { Roster, type RosterOptions } from "./roster";
import { studentKey, type Student } from "../student";
import { spreadsheetIn } from "./spreadsheet";
import { RowError, TableError } from "./table/sheet";
import type { TableSource } from "./table/table";
import { counted } from "../../base/text/counted";
import { few } from "../../base/text/few";
import { UsageError } from "../../base/usage-error";
import { type Listener, tellSummary, tellList, warning } from "../listener";
import type { Choices } from "../options";
import type { Grade } from "../result";
import { deadlineInWords } from "../rules";
import { labelOf } from "./match/match";

/** Turns an error in a table into a sentence about its file. @param kind the kind of table @throws UsageError */
export function explainingErrors<T>(file: string, kind: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof RowError) throw new UsageError(`${file}, ${error.message}.`);
    if (error instanceof TableError) throw new UsageError(`${file} can't be used as a ${kind}: ${error.message}.`);
    throw error;
  }
}

const GUESSED_ENCODING =
  "The file isn't in UTF-8, so it was read as Windows-1252. If names look wrong, save it as “CSV UTF-8”.";

/** Reads a table from a file. `cautions` also warns if the encoding was guessed. @throws UsageError */
export function readTable<T extends { summary: readonly string[]; cautions?: readonly string[] }>(
  file: string,
  kind: string,
  read: (source: TableSource) => T,
): { table: T; summary: readonly string[]; cautions: string[] } {
  return explainingErrors(file, kind, () => {
    const { source, isLegacy } = spreadsheetIn(file);
    const table = read(source);
    const { summary, cautions = [] } = table;
    return { table, summary, cautions: [...(isLegacy ? [GUESSED_ENCODING] : []), ...cautions] };
  });
}

/** Reads the roster, if a file is given. @throws UsageError if the file isn't a valid roster */
export function rosterFrom(file: string | undefined, options: RosterOptions, listener: Listener): Roster | undefined {
  if (file === undefined) return undefined;
  // oxlint-disable-next-line raftlab/deterministic -- the clock is used only to warn about submission times in the future
  const nowMs = Date.now();
  const {
    table: roster,
    summary,
    cautions,
  } = readTable(file, "roster", (source) => new Roster(source, { nowMs, ...options }));
  tellSummary(`Roster ${file}: ${counted(roster.students.length, "student")}.`, summary, listener.note);
  tellSummary("In the roster:", cautions, warning(listener).note);
  return roster;
}

/** Reports the late rule, and how many submissions it affects. */
export function tellDeadline(rules: Choices, grades: readonly Grade[], listener: Listener): void {
  if (rules.due === undefined) return;
  const late = grades.filter(({ lateness }) => lateness?.days !== undefined);
  listener.result(`${deadlineInWords(rules)} Late: ${late.length} of ${counted(grades.length, "submission")}.`);
}

const NAMES_SHOWN = 10;

function semicolonList(names: readonly string[]): string {
  return few(names, NAMES_SHOWN).join("; ");
}

/** Shortens a long list in the terminal, but not in the report. */
function warnOfAll(heading: string, lines: readonly string[], { keep, result }: Listener): void {
  if (keep !== undefined) tellSummary(heading, lines, keep);
  tellSummary(heading, few(lines, NAMES_SHOWN), result);
}

export function tellDoubtfulTeams({ doubtfulTeams }: Attributed, listener: Listener): void {
  warnOfAll("Check these teams before you publish:", doubtfulTeams, listener);
}

/** Reports missing and duplicate submissions, guessed matches, missing or suspicious times, and unused cells. */
export function tellRoster(attributed: Attributed, listener: Listener): void {
  const { undecided, strangers, guesses, shared, offRoster, copies } = attributed;
  const suggested = new Set([...undecided.values()].flat().map(studentKey));
  const isSuggested = (student: Student): boolean => suggested.has(studentKey(student));
  const absent = attributed.absent?.filter((student) => !isSuggested(student)) ?? [];
  const waiting = attributed.absent?.filter(isSuggested) ?? [];
  tellList(
    listener.result,
    `${counted(absent.length, "student")} submitted nothing`,
    semicolonList(absent.map(labelOf)),
  );
  const warner = warning(listener);
  tellList(
    warner.result,
    "These students have no submission unless you confirm a match below",
    semicolonList(waiting.map(labelOf)),
  );
  tellList(listener.result, "These submissions match no student", semicolonList(strangers.map(showName)));
  if (strangers.some((name) => !undecided.has(name)))
    listener.result("To give one to a student, add --match SUBMISSION=LOGIN.");
  tellList(
    warner.result,
    "These students have a submission, but aren't on the roster",
    semicolonList(offRoster.map(labelOf)),
  );
  for (const each of guesses) warner.result(each);
  warnOfAll("These students get a grade only because of their team:", shared, listener);
  tellList(
    warner.result,
    "Teammates submitted the same files, and each copy has its own time and adjustments",
    semicolonList(copies.map(showName)),
  );
  tellDoubles(attributed, warner);
  tellTimes(attributed, warner);
  tellSummary("These cells of the roster have no effect:", attributed.unused, warner.result);
}

function tellDoubles({ doubles }: Attributed, listener: Listener): void {
  for (const { student, submissions, isByTeam } of doubles) {
    const who = isByTeam ? `The team of ${labelOf(student)}` : labelOf(student);
    const many = submissions.length === 2 ? "two" : submissions.length;
    listener.result(
      `${who} has ${many} submissions, so there is no grade: ${semicolonList(submissions.map(showName))}.`,
    );
  }
  if (doubles.length > 0)
    listener.result(`Add --match "NAME=" for each submission that doesn't count, and run the command again.`);
  if (doubles.some(({ isByTeam }) => isByTeam))
    listener.result("A team shares one submission. If its members worked alone, clear their team on the roster.");
}

function tellTimes({ disputes, statuses, remarks, remote, untimed }: Attributed, listener: Listener): void {
  tellSummary("The platform's records differ from these grades:", statuses, listener.result);
  tellSummary(
    'These students have a late penalty, and a remark that has no effect. If it grants more time, enter that under "extension":',
    remarks,
    listener.result,
  );
  tellSummary(
    "These times differ, and the first one named counts. It may be missing or belong to another attempt, or the platform may have another deadline:",
    disputes,
    listener.result,
  );
  tellList(
    listener.result,
    "Check the deadline's year. These submissions are dated many months from the deadline",
    semicolonList(remote.map(showName)),
  );
  tellList(
    listener.result,
    'These submissions have no "submitted" time, so no late days are counted',
    semicolonList(untimed.map(showName)),
  );
}
