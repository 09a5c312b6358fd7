/** Reads a folder's grades.json, and reports a summary of the grades. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { GRADES_FILE } from "./outputs";
import { completeGradesFile } from "./upgrade/required-fields";
import { upgradeFolder } from "./upgrade/upgrade-folder";
import {
  gradesFileSchema,
  hasTotal,
  isGraded,
  rowProblemsOf,
  describeZodError,
  untaken,
  whyOpen,
  type Grade,
  type GradesFile,
  exitCodeOf,
  testsOf,
} from "../result";
import { counted } from "../../base/text/counted";
import { MachineError } from "../../base/fault";
import { tryParseJson } from "../../base/text/json";
import { parseStored } from "../../base/text/stored";
import { UsageError } from "../../base/usage-error";
import { UNSUPPORTED_ADVICE } from "../hand-graded";
import { unknownLatenessOf } from "../students/missing-time";
import { warning, warnOf, type Listener } from "../listener";
import { fullLabelsOf } from "../students/match/match";
import { recipientsOf, splitByMember } from "../students/own-grade";
import { hasAllPoints } from "../sheet";
import { buildTestColumns, nameOfTest } from "../pages/test-column";

/** Returns whether a grading has finished in the folder. */
export function hasGrades(folder: string): boolean {
  return existsSync(join(folder, GRADES_FILE));
}

/** Reads a folder's grades.json, in today's form. @throws MachineError if the file is damaged */
export function readGradesFile(folder: string): GradesFile {
  const file = join(folder, GRADES_FILE);
  if (!hasGrades(folder)) throw new UsageError(`There is no ${file}. Name an output folder of raftlab grade.`);
  const read = parseStored(gradesFileSchema, completeGradesFile(tryParseJson(readFileSync(file, "utf8"))));
  if (read.success) return upgradeFolder(folder, read.data);
  throw new MachineError(
    `${file} is damaged (${describeZodError(read.error)}). Run that grade command again to rewrite it.`,
  );
}

/** Reports how many submissions were graded, and which have no grade. @returns the exit code */
export function reportGrades(stored: readonly Grade[], out: string, listener: Listener): number {
  const grades = splitByMember(stored);
  const ungraded = grades.filter((each) => !isGraded(each));
  const [graded, full] = [hasTotal, hasAllPoints].map(
    (fits) => new Set(grades.filter(fits).map(({ submission }) => submission)).size,
  );
  const file = join(out, "grades.csv");
  listener.result(`${counted(graded, "submission")} graded, ${full} with full points: ${file}`);
  const isForAll =
    grades.length > 0 && grades.every(({ labs }) => labs.some(({ openKind }) => openKind === "lab parts"));
  if (isForAll) listener.result(`Nobody has a grade yet. ${whyOpen(grades[0])}`);
  else for (const grade of ungraded) listener.result(whyUngraded(grade));
  for (const grade of grades)
    for (const { text } of rowProblemsOf(grade))
      warning(listener).result(`${ownerLabelOf(grade)} has no grade yet. ${text}`);
  reportUnknownLateness(grades, listener);
  reportUnpassedTests(stored, listener);
  return exitCodeOf(grades);
}

/** A test that everybody fails may be wrong, unless they also fail most others. */
function reportUnpassedTests(grades: readonly Grade[], listener: Listener): void {
  const tests = buildTestColumns(grades);
  const unpassed = tests.filter(({ passed, failed }) => passed === 0 && failed > 1).map(nameOfTest);
  const advice = "If a test is your own, try it on a correct solution before you publish these grades.";
  if (unpassed.length > 0 && 2 * unpassed.length <= tests.length)
    warning(listener).result(`Nobody passes ${unpassed.join(", ")}. ${advice}`);
}

function ownerLabelOf(grade: Grade): string {
  const students = recipientsOf(grade);
  return students?.length === 1 ? fullLabelsOf(students) : grade.submission;
}

function reportUnknownLateness(grades: readonly Grade[], listener: Listener): void {
  for (const [words, waiting] of Map.groupBy(grades, unknownLatenessOf)) {
    if (words === undefined) continue;
    const names = waiting.map((grade) => {
      const { students, submission, times } = grade;
      const pushed = times?.seen ? `, pushed between ${times.submitted} and ${times.seen}` : "";
      return (students ? `${fullLabelsOf(recipientsOf(grade)!)}, submission ${submission}` : submission) + pushed;
    });
    warnOf([`These students have no grade yet, because ${words.heading}:`, ...names], listener);
    warning(listener).result(words.advice);
  }
}

function whyUngraded(grade: Grade): string {
  const name = grade.submission;
  const open = whyOpen(grade);
  if (open !== undefined) return `${name} has no grade yet. ${open}`;
  const labs = untaken(grade).join(", ");
  const reason = testsOf(grade).find(({ verdict }) => verdict === "unknown")?.reason;
  if (labs === "" && reason !== undefined)
    return `${name} has no grade yet. Run the same command again once this is resolved: ${reason}`;
  if (labs === "") return `${name} has no grade yet. Run the same command again to retry.`;
  return `${name} has no grade: raftlab can't test Lab ${labs} in this submission. Grading again won't help. grades.csv has the reason. ${UNSUPPORTED_ADVICE}`;
}
