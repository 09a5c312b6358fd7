/** Chooses the cause under which a page lists a failure, and which failure it shows first: the easiest to fix. */
import { byEaseOfFixing, type FailureTraits } from "../../explain/ease-of-fixing";
import { LONG_EVENTS } from "../../run/limits";
import { isOwnError } from "../../run/order/simplicity";
import { extraRunName } from "../extra-runs";
import { HIDDEN_TOKEN } from "../hidden";
import type { TestGrade, Failure } from "../result";

function traitsOf(test: TestGrade): FailureTraits {
  const { failure, points } = test;
  return {
    hasNoPoints: points === 0,
    cannotReplay: failure === undefined || failure.token === HIDDEN_TOKEN,
    isExtraRun: failure === undefined || extraRunName(test) !== undefined,
    isLaterSeed: test.seedsPassed > 0,
    isOwnError: failure !== undefined && isOwnError(failure),
    clarity: failure?.clarity ?? "law",
    isLong: failure === undefined || failure.violation.n >= LONG_EVENTS,
  };
}

/**
 * Returns the test that the student's terminal would probably show first. If its report names only the broken law, a
 * failure with the same cause that explains more is used instead.
 */
export function bestExplained(tests: readonly TestGrade[]): TestGrade | undefined {
  const [first, ...others] = tests.toSorted((a, b) => byEaseOfFixing(traitsOf(a), traitsOf(b)));
  if (first?.failure?.clarity !== "law") return first;
  const alike = others.filter(({ failure, points }) => points > 0 && failure?.cause === first.failure!.cause);
  return alike.find(({ failure }) => failure!.clarity !== "law" && failure!.token !== HIDDEN_TOKEN) ?? first;
}

/**
 * Returns the cause under which a failure is listed. One without a diagnosis, as of a long run, joins a mistake that
 * breaks its law only if the submission has shown no other mistake. Several mistakes can break one law.
 */
export function causeAmong(failure: Failure, tests: readonly TestGrade[]): string {
  const isDiagnosed = ({ clarity }: Failure): boolean => clarity !== "law";
  if (isDiagnosed(failure)) return failure.cause;
  const diagnosed = tests.flatMap((test) => (!test.hidden && test.failure) || []).filter(isDiagnosed);
  const isAlike = ({ violation }: Failure): boolean => violation.law === failure.violation.law;
  const causes = new Set(
    diagnosed.filter((each) => isAlike(each) || each.clarity === "cause").map(({ cause }) => cause),
  );
  return causes.size === 1 && diagnosed.some(isAlike) ? [...causes][0] : failure.cause;
}
