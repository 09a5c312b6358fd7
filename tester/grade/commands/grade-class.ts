/**
 * `raftlab grade`: grades a class in six stages. It opens the download, builds the ledger (what becomes of each
 * submitted file), plans the work, runs the tests, computes the grades, and writes the outputs.
 */
import { keepOutOfGit } from "../../base/private-files";
import { isWithin } from "../../base/real-path";
import { EXIT, worstExitCode } from "../../run/outcome";
import { verifySample } from "../class/class-tests";

import {
  LockedFolder,
  createOutputFolder,
  revisionOf,
  saveFirstOptions,
  type SubmissionCopies,
} from "../folder/graded-folder";
import { noListener, type Listener, noteLines, warning } from "../listener";
import { pickChoices, OptionError } from "../options";
import type { GradesFile } from "../result";
import { NoticeLog } from "../notices";
import { readAdjustments, type AdjustedGrading, computeGrades } from "../stages/grades";
import { openClass, withoutWrapper } from "../intake/open-download";
import { buildLedger } from "../stages/ledger";
import { withTitleChecked, checkAssignment } from "../class/other-assignment";
import { findZoneDependent } from "../stages/zone";
import { writeOutputs } from "../stages/outputs";
import { planGrading, type ClassPlan } from "../stages/plan";
import { prepareSubmissions, runSubmissions } from "../stages/results";
import { readTables, resolveOptions, type GradeOptions, type Grading } from "../class/resolve-options";
import type { Download } from "../intake/download";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { readMemoryFile } from "../folder/memory-file";
import type { LastGrading } from "../intake/reopened";
import type { Person } from "../roster/table/person";
import { Directory } from "../students/match/directory";
import { withRivals } from "../stages/better-attempt";

interface GradedClass {
  /** The contents of grades.json, or undefined if the grading was stopped before all submissions were tested. */
  graded: GradesFile | undefined;
  /** 0 if every submission has a grade, 2 if some have none yet, 3 after a kit or machine error. */
  exitCode: number;
}

/**
 * Grades the submissions in `folder`, which may be a zip, and writes all outputs into `typed.out`. It resumes an
 * earlier grading in that folder.
 *
 * @param signal stops the grading; finished lab parts stay in the journal
 * @throws UsageError for bad input, before anything is graded
 * @throws MachineError if the machine can't grade
 */
export async function gradeClass(
  folder: string,
  typed: GradeOptions,
  listener: Listener = noListener,
  signal: AbortSignal = new AbortController().signal,
): Promise<GradedClass> {
  return inScratchFolder(async (scratch) => {
    const { out, forget = [] } = typed;
    const revision = revisionOf(out);
    const memory = readMemoryFile(out, [...forget, ...Object.keys(pickChoices(typed))]);
    const download = openClass(folder, scratch, memory?.assignment);
    checkOutputFolder(folder, out);
    keepOutOfGit(folder);
    const log = new NoticeLog(listener, memory?.remarks);
    const { plan, grading } = planClass(download, typed, scratch, log);
    createOutputFolder(out);
    reportConfinement(typed.confined, log.about("class"));
    const heldFolder = new LockedFolder(out, listener, revision);
    try {
      return await runPlan(plan, grading, heldFolder.copies, { log, signal });
    } finally {
      heldFolder.release();
    }
  });
}

/** The stages that write nothing. @throws UsageError */
function planClass(
  download: Download,
  typed: GradeOptions,
  scratch: string,
  log: NoticeLog,
): { plan: ClassPlan; grading: AdjustedGrading } {
  const { assignment, people } = download.manifest;
  const resolved = log.accept(resolveOptions(typed, assignment));
  const grading = log.accept(readTables(resolved, people));
  const unwrapped = withoutWrapper(download, scratch, buildStudentDirectory(grading));
  const readLedger = (tables: Grading) => buildLedger(unwrapped, { ...tables, last: lastGradingOf(tables, scratch) });
  const ledger = log.accept(readLedger(grading));
  const zoneDependent = findZoneDependent(
    ledger,
    unwrapped,
    resolved,
    (other) => readLedger(readTables(other, people).value).value,
  );
  checkAssignment(
    ledger.submissions,
    { ...grading.options, book: grading.book, parts: grading.labs },
    log.about("class"),
  );
  const plan = planGrading(withRivals(withTitleChecked({ ...ledger, zoneDependent }, grading), grading), grading);
  return { plan, grading: log.accept(readAdjustments(plan, grading)) };
}

/** The stages that write into the graded folder. */
async function runPlan(
  plan: ClassPlan,
  grading: AdjustedGrading,
  copies: SubmissionCopies,
  { log, signal }: { log: NoticeLog; signal: AbortSignal },
): Promise<GradedClass> {
  const { options, memory, adjustments } = grading;
  const context = { options, confinement: options.confined.confinement, signal, listener: log.about("grading") };
  const prepared = log.accept(await prepareSubmissions(plan, grading, copies.path));
  saveFirstOptions(options.out, memory);
  const results = await runSubmissions(prepared, plan, grading, context);
  if (results === undefined) return { graded: undefined, exitCode: EXIT.unknown };
  const grades = log.accept(computeGrades(results, grading, adjustments));
  const codes = await writeOutputs(grades, grading, copies, { ...context, log });
  const isVerified = options.verify === undefined || (await verifySample(results, plan.tests, options.verify, context));
  return { graded: grades.graded, exitCode: worstExitCode([...codes, isVerified ? EXIT.pass : EXIT.unknown]) };
}

function reportConfinement({ notice, routineNotice }: GradeOptions["confined"], listener: Listener): void {
  for (const line of notice?.split("\n") ?? []) noteLines(line, line === routineNotice ? listener : warning(listener));
}

function buildStudentDirectory({ roster, book }: Grading): Directory<Person> {
  return new Directory([...(roster?.students ?? []), ...(book?.entries.map(({ person }) => person) ?? [])]);
}

/** Returns the previous grading. For a new output folder, that is the one that `--compare` names. */
function lastGradingOf({ past: { before }, compared, options }: Grading, scratch: string): LastGrading {
  const { out, compare = out } = options;
  return { folder: before ? out : compare, graded: before ?? compared, scratch };
}

function checkOutputFolder(folder: string, out: string): void {
  if (isWithin(folder, out)) {
    throw new OptionError(
      (nameOf) => `${nameOf("out")} ${out} is inside the folder of submissions. Name a folder outside of it.`,
    );
  }
}
