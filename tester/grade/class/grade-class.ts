/** Grades a class in six stages: download → ledger → plan → results → grades → outputs. */
import { isWithin } from "../../base/real-path";
import { EXIT, worstExitCode } from "../../run/outcome";
import { verifySample } from "./class-tests";
import { adjustmentsIn, tellUnusedAdjustments } from "../folder/folder-adjustments";
import { HeldFolder, makeOut } from "../folder/graded-folder";
import { tellOutdated } from "../folder/resubmissions";
import { noListener, type Listener, tellLines } from "../listener";
import { OptionError } from "../options";
import type { GradesFile } from "../result";
import { downloadIn } from "../stages/download";
import { gradesOf } from "../stages/grades";
import { ledgerOf } from "../stages/ledger";
import { writeOutputs } from "../stages/outputs";
import { planOf } from "../stages/plan";
import { resultsOf } from "../stages/results";
import { tellComparison } from "./publication";
import { resolveOptions, type GradeOptions } from "./resolve-options";

interface GradedClass {
  /** The contents of grades.json, or undefined if the grading was stopped before all submissions were tested. */
  graded: GradesFile | undefined;
  /** 0 if every submission has a grade, 2 if some have none yet, 3 after a kit or machine error. */
  exitCode: number;
}

/**
 * Grades the submissions in `folder`, and writes all outputs into `typed.out`. It resumes an earlier grading in that
 * folder.
 *
 * @param signal stops the grading; finished lab parts stay in the journal
 * @throws UsageError for bad input, before anything is graded
 * @throws MachineFault if the machine can't grade
 */
export async function gradeClass(
  folder: string,
  typed: GradeOptions,
  listener: Listener = noListener,
  signal: AbortSignal = new AbortController().signal,
): Promise<GradedClass> {
  const download = downloadIn(folder);
  checkOut(folder, typed.out);
  const grading = resolveOptions(typed, listener);
  const { options, past, compared, tests } = grading;
  const { out, confined, verify: sample } = options;
  const ledger = ledgerOf(download, grading, listener);
  const plan = planOf(ledger, grading, listener);
  const { adjustments, memory } = adjustmentsIn({ out, memory: grading.memory }, plan.list, grading.check, listener);
  // The folder also remembers the adjustments that it carries over, which depend on the class.
  grading.memory = memory;
  makeOut(out);
  tellLines(confined.notice, listener);
  const context = { options, confinement: confined.confinement, signal, listener };
  const held = new HeldFolder(out, listener);
  try {
    const results = await resultsOf(plan, grading, held.copies.path, context);
    if (results === undefined) return { graded: undefined, exitCode: EXIT.unknown };
    const grades = gradesOf(results, grading, adjustments, [past.before, compared]);
    const codes = await writeOutputs(grades, grading, held.copies, context);
    tellUnusedAdjustments(adjustments, grades.graded.grades, listener);
    if (compared !== undefined) tellComparison(compared, grades.graded, listener);
    tellOutdated(grades.graded.grades, past.before ?? compared, listener);
    const isVerified = sample === undefined || (await verifySample(results, tests, sample, context));
    return { graded: grades.graded, exitCode: worstExitCode([...codes, isVerified ? EXIT.pass : EXIT.unknown]) };
  } finally {
    held.release();
  }
}

function checkOut(folder: string, out: string): void {
  if (isWithin(folder, out)) {
    throw new OptionError(
      (nameOf) => `${nameOf("out")} ${out} is inside the folder of submissions. Name a folder outside of it.`,
    );
  }
}
