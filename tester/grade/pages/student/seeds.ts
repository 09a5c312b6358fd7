/** Describes how a test's seeds fared. */
import { SEEDS_MAX } from "../../../course/tiers";
import { breaksOnlyUnchecked } from "../../../score/run";
import { isOutOfControl } from "../../../run/order/early-stop";
import { isMasked } from "../../hidden-test";
import type { TestGrade } from "../../result";
import { keepsPoints } from "../../sheet";

/** Says why the tests have different numbers of seeds, if the scale gave them spare ones. */
export function whySeedsDiffer(tests: readonly TestGrade[]): string | undefined {
  if (!tests.some(({ verdict, seedsMax }) => verdict === "fail" && seedsMax === SEEDS_MAX)) return undefined;
  return "Each test earns the share of its seeds that pass, and after a failure the grader tries more seeds where the points are least certain.";
}

function whyPointsStay(test: TestGrade): string {
  return breaksOnlyUnchecked(test)
    ? "it passes without the laws that the course's own tests don't check"
    : "only an audit or a run with random faults failed";
}

/** A test stops at the first failing seed, unless each seed earns a share of the points. */
export function seedsInWords(test: TestGrade): string {
  const { verdict, earned, seedsRun, seedsPassed, seedsPlanned } = test;
  if (isMasked(test)) return "not shown";
  if (test.notExercised !== undefined) return `${seedsPassed} passed; not exercised: ${test.notExercised.join("; ")}`;
  if (verdict === "pass") return seedsPlanned === 1 ? "1 passed" : `all ${seedsPlanned} passed`;
  if (keepsPoints(test)) return `${seedsRun} run; the test keeps its points, because ${whyPointsStay(test)}`;
  if (seedsPassed === seedsRun) return `${seedsRun} of ${seedsPlanned} run`;
  if (earned === 0 && seedsPassed === seedsRun - 1 && test.seedsMax === undefined)
    return `stopped at seed ${seedsRun} of ${seedsPlanned}`;
  return shareInWords(test);
}

function shareInWords(test: TestGrade): string {
  const { verdict, seedsRun, seedsPassed, seedsPlanned } = test;
  if (test.seedsMax === SEEDS_MAX && seedsPassed === 0 && test.failure !== undefined && isOutOfControl(test.failure))
    return `0 of ${seedsPlanned} passed; a loop or a flood ends a test`;
  const isShort = verdict !== "unknown" && seedsRun < seedsPlanned;
  const rest = isShort ? `; the ${seedsPlanned - seedsRun} that didn't run count as failed` : "";
  return `${seedsPassed} of ${seedsPlanned} passed${rest}`;
}
