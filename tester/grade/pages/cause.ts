import type { TestGrade } from "../result";

type Failure = NonNullable<TestGrade["failure"]>;

/**
 * Returns the cause under which a failure is listed. One without a diagnosis, as of a long run, joins the submission's
 * other failures of its law, if those have only one cause.
 */
export function causeAmong(failure: Failure, tests: readonly TestGrade[]): string {
  const isDiagnosed = ({ clarity }: Failure): boolean => clarity !== "law";
  if (isDiagnosed(failure)) return failure.cause;
  const alike = tests.flatMap((test) =>
    !test.hidden && test.failure?.violation.law === failure.violation.law ? test.failure : [],
  );
  const causes = new Set(alike.filter(isDiagnosed).map(({ cause }) => cause));
  return causes.size === 1 ? [...causes][0] : failure.cause;
}
