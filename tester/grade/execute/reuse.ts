/**
 * Avoids grading a program twice. An earlier result is also valid for other files that compile to the same program. If
 * the kit's explanations have changed, only its failing runs are repeated, for their messages.
 *
 * With reuse, a change to server.ts doesn't rerun the Raft labs, which take more than half of the time. Reuse has two
 * limits:
 *
 * - With `safetyCap: "scale"`, a failed lab part is reused whole or not at all, because the extra (spare) seeds that
 * each test runs depend on all its tests.
 * - If the sources differ and a passing run printed a source position, its whole lab part runs again.
 */
import type { Program } from "../../engine/runtime/program";
import { compiledHash } from "../../run/gate/compiled-hash";
import { testsToShrink } from "../counterexamples";
import type { LabPlan } from "../plan";
import { type Unit, type LabGrade, hasDiagnosis, isLabGraded } from "../result";
import { faultGrade, gradeSoFar, type UnitRun } from "./unit";
import { parseToken } from "../../course/token";

type KeptUnit = Pick<Unit, "result" | "program">;

/** An earlier result for the same plan. It can be reused only if it is also for the same program. */
export interface EarlierResult extends KeptUnit {
  /**
   * Whether the result is for this submission or identical files. If not, its failures must never be shown to this
   * student.
   */
  isOwn: boolean;
  /** True if the stored failure messages are the ones that this kit would write. */
  hasThisKitsWords: boolean;
}

/**
 * Returns the program's identity, for reusing its result. Undefined if the machine or a timeout may have affected the
 * result.
 */
export function programOf({ result, controlReason, logsLines }: UnitRun, program: Program): Unit["program"] {
  const isFinal = controlReason === undefined && isLabGraded(result);
  return isFinal ? { compiled: compiledHash(program), sources: program.hash, logsLines } : undefined;
}

/**
 * Returns a reusable earlier result, and the tests that must still run. A failure or a warning quotes source lines, so
 * its test runs again unless the sources are identical.
 */
export function reuseFor(
  program: Program,
  lab: LabPlan,
  earlier: readonly EarlierResult[],
): { kept: KeptUnit; rest: LabPlan } | undefined {
  const compiled = compiledHash(program);
  const hasSameSources = (each: KeptUnit): boolean => each.program!.sources === program.hash;
  const fitting = earlier.filter(
    (each) => each.program?.compiled === compiled && (hasSameSources(each) || !each.program.logsLines),
  );
  const whole = fitting.find((each) => each.isOwn && each.hasThisKitsWords && hasSameSources(each));
  const found = whole ?? fitting.at(0);
  if (found === undefined) return undefined;
  const { result } = found;
  // Spare seeds depend on all tests of a lab part, so the failed ones can't run again by themselves.
  const hasSpares =
    lab.safetyCap === "scale" && result.tests.some(({ verdict, points }) => verdict !== "pass" && points > 0);
  if (hasSpares && found !== whole) return undefined;
  const known = new Set(
    result.tests
      .filter(({ verdict, warnings }) => found === whole || (verdict === "pass" && warnings === undefined))
      .map(({ scenario }) => scenario),
  );
  return {
    kept: { result, program: { ...found.program!, sources: program.hash } },
    rest: { ...lab, tests: lab.tests.filter(({ name }) => !known.has(name)) },
  };
}

/** Replaces stored test results with the results of the tests that were just rerun. */
export function withRest(lab: LabPlan, kept: KeptUnit, { result, program }: KeptUnit): KeptUnit {
  if (result.status !== "graded") return { result: faultGrade(lab, result.because!) };
  const whole = gradeSoFar(lab, [...kept.result.tests, ...result.tests]);
  return { result: { ...whole, ...(result.notes && { notes: result.notes }) }, program: program && kept.program };
}

/** Returns a plan with only the runs that the result's messages describe. */
export function failingRuns(result: LabGrade, plan: LabPlan): LabPlan {
  const tests = plan.tests.flatMap(({ schedule, ...test }) => {
    const failed = result.tests.find((each) => each.scenario === test.name && hasDiagnosis(each));
    const run = failed && parseToken(failed.failure!.token);
    return run === undefined ? [] : [{ ...test, seeds: [run.seed] }];
  });
  return { ...plan, tests, toShrink: testsToShrink(result) };
}

/** Returns `saved`, with each failure replaced by the one in `rerun` if both are for the same run and the same law. */
export function withMessages(kept: LabGrade, again: LabGrade): LabGrade {
  const tests = kept.tests.map((test) => {
    const failure = again.tests.find((each) => each.scenario === test.scenario && hasDiagnosis(each))?.failure;
    const isSame = failure?.token === test.failure?.token && failure?.violation.law === test.failure?.violation.law;
    return failure !== undefined && isSame ? { ...test, failure } : test;
  });
  return { ...kept, tests };
}
