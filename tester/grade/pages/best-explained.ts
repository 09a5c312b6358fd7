/** Chooses which failed test a student's page shows first: the one that is likely to be easiest to fix. */
import { parseToken } from "../../course/token";
import { byEaseOfFixing, type FailureTraits } from "../../explain/ease-of-fixing";
import { LONG_EVENTS } from "../../run/limits";
import { isOwnError } from "../../run/order/simplicity";
import { extraRunName } from "../extra-runs";
import { failedOnHiddenSeed } from "../hidden";
import type { TestGrade } from "../result";

function traitsOf(test: TestGrade): FailureTraits {
  const { failure, points } = test;
  return {
    hasNoPoints: points === 0,
    cannotReplay: failure === undefined || (failedOnHiddenSeed(test) && failure.counterexample === undefined),
    isExtraRun: failure === undefined || extraRunName(test) !== undefined,
    isLaterSeed: failure === undefined || parseToken(failure.token)?.seed !== 1,
    isOwnError: failure !== undefined && isOwnError(failure),
    clarity: failure?.clarity ?? "law",
    isLong: failure === undefined || failure.violation.n >= LONG_EVENTS,
  };
}

/**
 * Returns the test that the student's terminal would probably show first. If its report names only the broken law, a
 * public failure with the same cause that explains more is used instead.
 */
export function bestExplained(tests: readonly TestGrade[]): TestGrade | undefined {
  const [first, ...others] = tests.toSorted((a, b) => byEaseOfFixing(traitsOf(a), traitsOf(b)));
  if (first?.failure?.clarity !== "law") return first;
  const alike = others.filter(({ failure, points }) => points > 0 && failure?.cause === first.failure!.cause);
  return alike.find((test) => test.failure?.clarity !== "law" && !failedOnHiddenSeed(test)) ?? first;
}
