/** Grades a class in six stages: download → ledger → plan → results → grades → outputs. */
import { isWithin } from "../../base/real-path";
import { EXIT, worstExitCode } from "../../run/outcome";
import type { Confined } from "../../run/sandbox/choose-confinement";
import { type ExecutorOptions, verifySample } from "./class-tests";
import { adjustmentsIn, tellUnusedAdjustments } from "../folder/folder-adjustments";
import { HeldFolder, makeOut } from "../folder/graded-folder";
import { gradesFileIn } from "../folder/grades-file";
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
import { termsOf, type TermsAsked } from "./terms";

/**
 * The options of `raftlab grade`. Omitted options default to those that the folder remembers, or to the course's
 * settings.
 */
export interface GradeOptions extends ExecutorOptions, TermsAsked {
  confined: Confined;

  /** The number of submissions to grade a second time, as a check. */
  verify?: number | undefined;
}

interface GradedClass {
  /** The contents of grades.json, or undefined if the grading was stopped before all submissions were tested. */
  graded: GradesFile | undefined;
  /** 0 if every submission has a grade, 2 if some have none yet, 3 after a kit or machine error. */
  exitCode: number;
}

/**
 * Grades the submissions in `folder`, and writes all outputs into `options.out`. It resumes an earlier grading in that
 * folder.
 *
 * @param signal stops the grading; finished lab parts stay in the journal
 * @throws UsageError for bad input, before anything is graded
 * @throws MachineFault if the machine can't grade
 */
export async function gradeClass(
  folder: string,
  options: GradeOptions,
  listener: Listener = noListener,
  signal: AbortSignal = new AbortController().signal,
): Promise<GradedClass> {
  const { out, compare, confined, verify: sample } = options;
  const download = downloadIn(folder);
  checkOut(folder, out);
  const compared = compare === undefined ? undefined : gradesFileIn(compare);
  const asked = termsOf(options, listener);
  const { past, tests } = asked;
  const ledger = ledgerOf(download, { ...asked, typed: options }, listener);
  const plan = planOf(ledger, { tests, shard: asked.options.shard, again: options }, listener);
  const { adjustments, memory } = adjustmentsIn({ out, memory: asked.memory }, plan.list, asked.check, listener);
  const terms = { ...asked, memory };
  makeOut(out);
  tellLines(confined.notice, listener);
  const context = { options, confinement: confined.confinement, signal, listener };
  const held = new HeldFolder(out, listener);
  try {
    const results = await resultsOf(plan, { ...terms, staging: held.copies.path }, context);
    if (results === undefined) return { graded: undefined, exitCode: EXIT.unknown };
    const earlier = [past.before, compared];
    const grades = gradesOf(results, { ...terms, adjustments, earlier });
    const codes = await writeOutputs(grades, terms, held.copies, context);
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
