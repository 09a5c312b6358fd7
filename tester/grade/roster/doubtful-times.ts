/** Finds the submissions whose late days depend on which input is believed. */
import { groupBy } from "../../base/group-by";
import type { HandedIn } from "../intake/handed-in";
import type { Doubt } from "../result";
import { studentKey } from "../student";
import type { KnownStudent } from "./match/directory";
import { fullLabelOf, fullLabelsOf } from "./match/match";
import { matchOf } from "./match/owners";
import { sameStudent } from "./match/same-student";
import { teamOf } from "./match/spellings";
import type { Enrolled, Enrollment } from "./roster";
import { isNoTeam } from "./table/person";
import { inQuotes } from "./table/sheet";
import type { Ownership, Teams } from "./teams";
import { daysInWords, daysLate, longestExtension, type Dispute, type Timing } from "./timing";
import { isSameDeadline, type LateRule } from "../time/deadline";
import { type OtherReading } from "./table/other-readings";

type Owned = HandedIn & Ownership & { timing: Timing };

/** Returns each reason to doubt a submission's late days. */
type Check = (submission: Owned) => Dispute[];

export function timeChecker(
  all: readonly Owned[],
  teams: Teams,
  roster: Enrollment | undefined,
  late: LateRule,
): (submission: Owned) => Doubt[] {
  if (late.dueMs === undefined) return () => [];
  const checks =
    roster === undefined
      ? []
      : [
          movedTimes(all, teams, roster, late),
          outsideTeammates(teams, roster),
          platformExtensions(roster, late),
          overtakenTimes(all, late),
        ];
  const hasTimes = roster?.students.some((each) => each.submittedText !== undefined || each.status?.hasNothing);
  return (each) => {
    const reasons = [
      ...(isOverridden(each) ? [] : disputedTime(each)),
      ...(hasTimes ? missingTime(each, late) : []),
      ...disputedExtension(each, late),
      ...disputedCells(each, late),
      ...timeWithoutWork(each, late),
      ...checks.flatMap((check) => check(each)),
    ];
    const days = each.timing.lateness?.days;
    return reasons.map(({ text, ...facts }): Doubt => ({
      about: "late days",
      days,
      ...facts,
      text: `It counts as ${daysInWords(days)}, but ${text}.`,
    }));
  };
}

/** If the download has the exact time, another one on the roster is the instructor's correction, and only reported. */
function isOverridden({ submittedAtMs, timing }: Owned): boolean {
  return submittedAtMs !== undefined && timing.submittedAtMs !== submittedAtMs;
}

function disputedTime({ timing: { dispute } }: Owned): Dispute[] {
  return dispute === undefined ? [] : [{ ...dispute, text: `its times differ: ${dispute.text}` }];
}

/** Work without a time counts as on time, unless something suggests that it wasn't. */
function missingTime({ isLate, platform, owners, timing }: Owned, late: LateRule): Dispute[] {
  if (timing.submittedAtMs !== undefined) return [];
  if (isLate) return [{ source: "flag", text: 'it has a LATE flag, and no "submitted" time' }];
  if (owners.some(({ status }) => status?.lateMs))
    return [{ source: "gradebook", text: 'it has a late status, and no "submitted" time' }];
  if (platform !== undefined && owners.some(({ status }) => status?.hasNothing))
    return [
      { source: "gradebook", text: "its status shows no submission, so the export or the download is out of date" },
    ];
  const timed = owners.filter(hasTime);
  // Canvas would have flagged a late upload.
  if (platform === "Canvas" || timed.length === 0) return [];
  if (timed.some(({ submittedAtMs }) => !daysLate({ ...timing, submittedAtMs }, late))) return [];
  return [{ source: "teammate", text: `it has no "submitted" time, and that of ${fullLabelsOf(timed)} is late` }];
}

/** A teammate's time counts, but may not be that of any upload. */
function timeWithoutWork({ owners, authors, timing, submittedAtMs: uploadMs }: Owned, late: LateRule): Dispute[] {
  const idle = owners.filter((each) => each.status?.hasNothing && !authors.includes(each));
  const times = owners.filter((each) => !idle.includes(each)).flatMap(({ submittedAtMs }) => submittedAtMs ?? []);
  if (!idle.some(hasTime)) return [];
  const otherDays = daysLate({ ...timing, submittedAtMs: times.length === 0 ? uploadMs : Math.max(...times) }, late);
  if ((otherDays ?? 0) >= (timing.lateness?.days ?? 0)) return [];
  const text = `it is ${daysInWords(otherDays)} without the time of ${fullLabelsOf(idle)}, whose status shows no submission`;
  return [{ source: "teammate", otherDays, text }];
}

/** Moodle counts from the start of the deadline's minute. */
const MINUTE_MS = 60_000;

/** Returns a warning, not a doubt, because the course's deadline may be later than Moodle's. */
export function disputedStatus({ name, isLate, authors, timing }: Owned, late: LateRule): string[] {
  if (late.dueMs === undefined) return [];
  if (isLate && timing.submittedAtMs === undefined)
    return [`${inQuotes(name)} has a LATE flag, but no "submitted" time to count its late days from.`];
  const lateMs = Math.max(0, ...authors.map(({ status }) => status?.lateMs ?? 0));
  const days = daysLate({ ...timing, submittedAtMs: late.dueMs + lateMs - MINUTE_MS }, late) ?? 0;
  if (days <= (timing.lateness?.days ?? 0)) return [];
  return [
    `The work of ${fullLabelsOf(authors)} counts as ${daysInWords(timing.lateness?.days)}, but is ${daysInWords(days)} by its status. Unless Moodle's deadline is earlier than yours, check --due and --time-zone.`,
  ];
}

/** Tries each other reading in the rows of the whole team. */
function disputedCells({ owners, authors, timing }: Owned, late: LateRule): Dispute[] {
  const sources = new Set(owners.flatMap(({ otherReadings = [] }) => otherReadings.map(({ source }) => source)));
  return [...sources].flatMap((source): Dispute[] => {
    const readingOf = ({ otherReadings }: Enrolled): OtherReading | undefined =>
      otherReadings?.find((each) => each.source === source);
    const rows = owners.map((each) => ({ extension: readingOf(each)?.extension ?? each.extension }));
    const times = authors.flatMap((each) => readingOf(each)?.submittedAtMs ?? []);
    const submittedAtMs = times.length === 0 ? timing.submittedAtMs : Math.max(...times);
    const otherDays = daysLate({ extension: longestExtension(rows, late), submittedAtMs }, late);
    if (otherDays === timing.lateness?.days) return [];
    return [{ source: "cell", otherDays, text: `it is ${daysInWords(otherDays)} by ${source}` }];
  });
}

/** Canvas numbers its uploads in order, so a classmate's time may show that a row still has a first attempt's. */
function overtakenTimes(all: readonly Owned[], late: LateRule): Check {
  const flagged = all.filter(({ isLate, uploadOrder, timing }) => isLate && uploadOrder && timing.submittedAtMs);
  flagged.sort((a, b) => a.uploadOrder! - b.uploadOrder!);
  const overtakers = new Map<Owned, Owned>();
  let [latest] = flagged;
  for (const each of flagged) {
    if (latest.timing.submittedAtMs! > each.timing.submittedAtMs!) overtakers.set(each, latest);
    else latest = each;
  }
  return (each) => {
    const last = each.isResubmitted && overtakers.get(each);
    if (!last) return [];
    const otherDays = daysLate({ ...each.timing, submittedAtMs: last.timing.submittedAtMs }, late);
    if (otherDays === each.timing.lateness?.days) return [];
    const text = `it was uploaded after ${inQuotes(last.name)}, whose time would make it ${daysInWords(otherDays)}`;
    return [{ source: "download", otherDays, text }];
  };
}

function disputedExtension({ owners, timing }: Owned, late: LateRule): Dispute[] {
  const exported = owners.map((each) => ({ ...each, extension: each.exportedExtension ?? each.extension }));
  const days = daysLate({ ...timing, extension: longestExtension(exported, late) }, late);
  if (days === timing.lateness?.days) return [];
  return [{ source: "extension", otherDays: days, text: `it is ${daysInWords(days)} by the gradebook's extensions` }];
}

/** A student whom the platform finds less late has an extension there, unless it has a later deadline for everyone. */
function platformExtensions({ students }: Enrollment, late: LateRule): Check {
  const deadlines = students.flatMap(({ submittedAtMs = 0, platformLateMs }) =>
    platformLateMs ? submittedAtMs - platformLateMs : [],
  );
  const isLate = ({ submittedAtMs = 0 }: Enrolled): boolean => submittedAtMs > late.dueMs!;
  const mayShareDeadline =
    students.filter(isLate).length === 1 || deadlines.some((ms) => isSameDeadline(late.dueMs!, ms));
  return ({ authors, timing }) => {
    const spans = authors.flatMap(({ platformLateMs }) => platformLateMs ?? []);
    if (!mayShareDeadline || spans.length === 0) return [];
    const days = daysLate({ extension: "", submittedAtMs: late.dueMs! + Math.min(...spans) }, late);
    if ((days ?? 0) >= (timing.lateness?.days ?? 0)) return [];
    return [
      { source: "extension", otherDays: days, text: `the platform's own lateness makes it ${daysInWords(days)}` },
    ];
  };
}

function hasTime({ submittedAtMs }: Enrolled): boolean {
  return submittedAtMs !== undefined;
}

/** A match moves a submission, but a time stays in its row, and may belong to either the student or the files. */
function movedTimes(all: readonly Owned[], teams: Teams, { directory }: Enrollment, late: LateRule): Check {
  const uploadersOf = (each: Owned): readonly Enrolled[] =>
    matchOf(directory, each.name, { ...each, confirmed: undefined }).owners;
  const namedAfter = (each: Owned): readonly Enrolled[] =>
    each.confirmed === undefined ? each.owners : teams.withTeammates(uploadersOf(each));
  const matched = new Set(all.filter(({ confirmed }) => confirmed !== undefined).flatMap(uploadersOf));
  const isVouchedFor = ({ authors, timing }: Owned): boolean =>
    authors
      .filter((author) => hasTime(author) && !matched.has(author))
      .some(({ submittedAtMs }) => daysLate({ ...timing, submittedAtMs }, late) === timing.lateness?.days);
  const leftBehind = (each: Owned): Enrolled[] => namedAfter(each).filter((student) => !each.owners.includes(student));
  const lost = new Map(all.flatMap((each) => leftBehind(each).map((student) => [student, each.name])));
  const hasOtherOwners = (each: Owned): boolean =>
    leftBehind(each).length > 0 || each.owners.length !== namedAfter(each).length;
  const isMoved = (each: Owned): boolean =>
    namedAfter(each).length > 0 ? hasOtherOwners(each) : each.owners.some((student) => lost.has(student));
  return (each) => {
    // A time in the download moves with the files, so the new owner's row may not be a correction of it.
    if (each.submittedAtMs !== undefined) return isOverridden(each) && isMoved(each) ? disputedTime(each) : [];
    if (each.confirmed === undefined && isVouchedFor(each)) return [];
    const named = namedAfter(each).filter(hasTime);
    if (each.confirmed === undefined || named.length === 0)
      return each.owners
        .filter((student) => hasTime(student) && lost.has(student))
        .map((student) => ({
          source: "match",
          students: [studentKey(student)],
          text: `the time in the row of ${fullLabelOf(student)} may be that of ${inQuotes(lost.get(student)!)}`,
        }));
    if (!hasOtherOwners(each)) return [];
    const submittedAtMs = Math.max(...named.map((student) => student.submittedAtMs!));
    const days = daysLate({ ...each.timing, submittedAtMs }, late);
    if (days === each.timing.lateness?.days) return [];
    const text = `it is ${daysInWords(days)} by the time of ${fullLabelsOf(named)}, which counts without the match`;
    return [{ source: "match", otherDays: days, students: named.map(studentKey), text }];
  };
}

/** A team gets its longest extension, but a section's roster has only its own students'. */
function outsideTeammates(teams: Teams, { students, directory }: Enrollment): Check {
  const outside = students.filter(({ isOffRoster, exportedTeam = "" }) => isOffRoster && !isNoTeam(exportedTeam));
  const byTeam = groupBy(outside, ({ exportedTeam }) => teamOf(exportedTeam!));
  const teammatesOf = ({ team, exportedTeam = "" }: Enrolled): Enrolled[] =>
    teams.areShared && !isNoTeam(team) ? [team, exportedTeam].flatMap((name) => byTeam.get(teamOf(name)) ?? []) : [];
  return ({ owners, submitters = [], confirmed, timing }) => {
    const enrolled = owners.filter(({ isOffRoster }) => !isOffRoster);
    if (timing.lateness?.days === undefined || enrolled.length === 0) return [];
    const authors = confirmed === undefined && submitters.length > owners.length ? submitters : [];
    const others = new Set<KnownStudent>([
      ...owners.filter(({ isOffRoster }) => isOffRoster),
      ...enrolled.flatMap(teammatesOf),
      ...authors.filter((author) => sameStudent(directory, author).owners.length === 0),
    ]);
    if (others.size === 0) return [];
    const text = `a teammate who isn't on the roster may have an extension: ${fullLabelsOf([...others])}`;
    return [{ source: "teammate", students: [...others].map(studentKey), text }];
  };
}
