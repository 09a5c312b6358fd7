/**
 * Avoids grading a program twice. An earlier result is also valid for other files that compile to the same program. If
 * the kit's explanations have changed, only its failing runs are repeated, for their messages.
 *
 * With reuse, a change to server.ts doesn't rerun the Raft labs, which take more than half of the time. Reuse has two
 * limits:
 *
 * - A failed lab part is reused whole or not at all, because the extra (spare) seeds that each test runs depend on all
 *   its tests.
 * - If the sources differ and a passing run printed a source position, its whole lab part runs again.
 */
import type { Program } from "../../engine/runtime/program";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import type { LabPlan } from "../plan";
import { type Unit, type LabGrade, hasDiagnosis, isLabGraded } from "../result";
import { faultGrade, gradeSoFar, type UnitRun } from "./unit";
import { parseToken } from "../../course/token";

type SavedResult = Pick<Unit, "result" | "program">;

/** An earlier result for the same plan. It can be reused only if it is also for the same program. */
export interface EarlierResult extends SavedResult {
  /**
   * Whether the result is for this submission or identical files. If not, its failures must never be shown to this
   * student.
   */
  isOwn: boolean;
  /** True if the stored failure messages are the ones that this kit would write. */
  hasCurrentMessages: boolean;
}

/**
 * Returns the program's identity, for reusing its result. Undefined if the machine or a timeout may have affected the
 * result.
 */
export function programIdentityOf({ result, controlReason, logsLines }: UnitRun, program: Program): Unit["program"] {
  const isFinal = controlReason === undefined && isLabGraded(result);
  return isFinal ? { compiled: hashCompiledProgram(program), sources: program.hash, logsLines } : undefined;
}

/**
 * Returns a reusable earlier result, and the tests that must still run. A failure or a warning quotes source lines, so
 * its test runs again unless the sources are identical.
 */
export function findReusableResult(
  program: Program,
  lab: LabPlan,
  earlier: readonly EarlierResult[],
): { kept: SavedResult; rest: LabPlan } | undefined {
  const compiled = hashCompiledProgram(program);
  const hasSameSources = (each: SavedResult): boolean => each.program!.sources === program.hash;
  // With different sources, a result is unusable if a passing run printed a source position (`logsLines`), which may
  // have moved.
  const sameProgram = earlier.filter(
    (each) => each.program?.compiled === compiled && (hasSameSources(each) || !each.program.logsLines),
  );
  // An exact result can be reused whole, with its failure messages. From any other, only the tests that passed without
  // warnings are reused.
  const exact = sameProgram.find((each) => each.isOwn && each.hasCurrentMessages && hasSameSources(each));
  const found = exact ?? sameProgram.at(0);
  if (found === undefined) return undefined;
  const { result } = found;
  // Spare seeds depend on all tests of a lab part, so the failed ones can't run again by themselves.
  const hasSpares = result.tests.some(({ verdict, points }) => verdict !== "pass" && points > 0);
  if (hasSpares && found !== exact) return undefined;
  const reusableTests = new Set(
    result.tests
      .filter(({ verdict, warnings }) => found === exact || (verdict === "pass" && warnings === undefined))
      .map(({ scenario }) => scenario),
  );
  return {
    kept: { result, program: { ...found.program!, sources: program.hash } },
    rest: { ...lab, tests: lab.tests.filter(({ name }) => !reusableTests.has(name)) },
  };
}

/** Replaces stored test results with the results of the tests that were just rerun. */
export function mergeRerunTests(lab: LabPlan, saved: SavedResult, { result, program }: SavedResult): SavedResult {
  if (result.status !== "graded") return { result: faultGrade(lab, result.because!) };
  const whole = gradeSoFar(lab, [...saved.result.tests, ...result.tests]);
  return { result: { ...whole, ...(result.notes && { notes: result.notes }) }, program: program && saved.program };
}

/** Returns a plan with only the runs that the result's messages describe. Their seeds are final. */
export function planFailingRuns(result: LabGrade, plan: LabPlan): LabPlan {
  const tests = plan.tests.flatMap(({ schedule, ...test }) => {
    const failed = result.tests.find((each) => each.scenario === test.name && hasDiagnosis(each));
    const run = failed && parseToken(failed.failure!.token);
    return run === undefined ? [] : [{ ...test, seeds: [run.seed] }];
  });
  return { ...plan, tests, seedKey: undefined };
}

/** Returns `saved`, with each failure replaced by the one in `rerun` if both are for the same run and the same law. */
export function withMessages(saved: LabGrade, rerun: LabGrade): LabGrade {
  const tests = saved.tests.map((test) => {
    const failure = rerun.tests.find((each) => each.scenario === test.scenario && hasDiagnosis(each))?.failure;
    const isSame = failure?.token === test.failure?.token && failure?.violation.law === test.failure?.violation.law;
    return failure !== undefined && isSame ? { ...test, failure } : test;
  });
  return { ...saved, tests };
}
