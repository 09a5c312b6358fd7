/** Assembles the page with one submission's results. Its numbers come from the score sheet. */
import { DEFAULT_IMPL, implOption, WHERE_TO_RUN } from "../../report/run-commands";
import { documentOf, escape, isolate } from "../../report/markup";
import { forStudents } from "../hidden";
import { shortHash } from "../candidate/submission";
import { hasTotal, isOneOfSeveral, noGradeWords, type Grade } from "../result";
import { severalSubmissionsInWords } from "../student";
import { sheetOf, type GradeSheet } from "../sheet";
import { nameMarkup, visibleName, BANNER } from "./markup";
import type { FailedTestOptions } from "./student/failed-tests";
import { labSection } from "./student/lab-section";
import { lossesSection, warningsSection } from "./student/losses-section";
import { noGradeSection } from "./student/no-grade-section";
import { shownCorrections, totalTable } from "./student/total-table";
import { fullLabelOf } from "../students/match/match";

interface StudentPageOptions extends Omit<FailedTestOptions, "impl" | "folder"> {
  /** The grader's copy of the files. Only the instructor's page has it. */
  impl?: string | undefined;
  style: string;
  /** The version of the kit that made the grade. */
  version?: string | undefined;
}

const RULES_LINE = `<p class="faint">In your handout, <code>docs/students/running-tests.md</code> explains the points under “How you earn points”, and <code>glossary.md</code> beside it explains words such as seed and safety law.</p>`;

/** The page has no script, mentions no other student, and reveals no hidden seed unless `showHidden` is set. */
export function studentPage(all: Grade, options: StudentPageOptions): string {
  const grade = options.showHidden ? all : forStudents(all);
  const { submissionHash, labs, folder = DEFAULT_IMPL } = grade;
  const { impl = folder } = options;
  const sheet = sheetOf(grade);
  const isInstructor = options.impl !== undefined;
  const said = hasTotal(grade) ? `${sheet.earned} of ${sheet.points} points` : noGradeWords(grade);
  const hasResults = labs.some(({ status }) => status !== "fault");
  const names = namesOf(grade);
  const header = [
    `<h1>${names.map(nameMarkup).join(" and ")}: ${said}</h1>`,
    ...noGradeSection(grade, { isInstructor }),
    ...(hasResults ? [totalTable(labs, sheet)] : []),
    ...otherNotes(grade, sheet).map((note) => `<p>${isolate(note)}</p>`),
    ...timesLine(grade),
    ...(isInstructor ? instructorLines(grade) : []),
  ];
  const footer = [
    ...(submissionHash === "" || !hasResults ? [] : [hashLine(submissionHash, folder)]),
    `<p class="faint">${escape(WHERE_TO_RUN)}</p>`,
    ...versionLine(options.version),
    ...(hasResults ? [RULES_LINE] : []),
  ];
  const main = [
    ...lossesSection(grade, sheet, { ...options, impl, folder }),
    ...warningsSection(labs, impl, folder),
    ...labs.flatMap((lab, i) => labSection(lab, sheet.parts[i])),
  ];
  const body = `${isInstructor ? `${BANNER}\n` : ""}<header>
${header.join("\n")}
</header>
<main>
${main.join("\n")}
</main>
<footer>
${footer.join("\n")}
</footer>`;
  return documentOf({ title: `${names.map(visibleName).join(" and ")}: ${said}`, style: options.style, body });
}

/** Returns whom the page is for. A submission may be named after someone else. */
function namesOf({ students = [], submission }: Grade): string[] {
  const names = students.map(fullLabelOf).filter(Boolean);
  return names.length === 0 ? [submission] : names;
}

function instructorLines({ students, submission, timeDispute }: Grade): string[] {
  return [
    ...(students === undefined ? [] : [`<p class="faint">The submission is ${nameMarkup(submission)}.</p>`]),
    ...(timeDispute ? [`<p>The time is disputed: ${escape(timeDispute)}.</p>`] : []),
  ];
}

/** Returns the notes, except for those whose facts the page states in another place. */
function otherNotes(grade: Grade, sheet: GradeSheet): string[] {
  const stated = new Set([
    ...shownCorrections(sheet).map(({ reason }) => reason),
    ...(isOneOfSeveral(grade)
      ? grade.students!.filter(({ submissions }) => submissions).map(severalSubmissionsInWords)
      : []),
  ]);
  return grade.notes.filter((note) => !stated.has(note));
}

function timesLine({ times }: Grade): string[] {
  if (times === undefined) return [];
  const [submitted, due] = [times.submitted, times.due].map((time) => escape(timeInWords(time)));
  return [`<p class="faint">The submission counts as made on ${submitted}. It was due on ${due}.</p>`];
}

/** Turns `2026-12-07T23:59:59.999-08:00` into `2026-12-07 at 23:59:59 (UTC-08:00)`. */
function timeInWords(time: string): string {
  return time.replace(/T([\d:]+)(?:\.\d+)?Z?(.*)/, " at $1 (UTC$2)");
}

function versionLine(version: string | undefined): string[] {
  if (version === undefined) return [];
  return [`<p class="faint">Graded with raftlab ${escape(version)}. Use that version to replay a run.</p>`];
}

function hashLine(hash: string, folder: string): string {
  return `<p class="faint">The graded files have the hash <code>${escape(shortHash(hash))}</code>. Run <code>npx --no-install raftlab submit-check${escape(implOption(folder))}</code> to see the hash of your files.</p>`;
}
