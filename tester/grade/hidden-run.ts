/** Limits what students see of a run with a hidden seed, which is a seed derived from the salt. */
import { outlineOf } from "../report/outline";
import { parseToken } from "../course/token";
import type { Grade, TestGrade } from "./result";

type Failure = NonNullable<TestGrade["failure"]>;

/** The placeholder for a withheld token. It can't be replayed. */
export const HIDDEN_TOKEN = "hidden";

const WHY = "This run's seed is hidden, and so is everything that the program printed or threw.";

/**
 * Returns whether a test failed on a hidden seed. Open seeds start at 1 and never exceed the number of planned seeds. A hidden
 * seed that happens to fall in that range reveals no more than an open one.
 */
export function failedOnHiddenSeed({ failure, seedsPlanned }: Pick<TestGrade, "failure" | "seedsPlanned">): boolean {
  if (failure === undefined) return false;
  const seed = parseToken(failure.token)?.seed;
  return failure.token === HIDDEN_TOKEN || (seed !== undefined && seed > seedsPlanned);
}

/**
 * Returns the grade as the student may see it. A hidden run keeps only its law, its rule and its times. Anything that the program
 * controls could encode the seed: its output, its errors, its numbers, and the line where it throws.
 */
export function forStudents(grade: Grade): Grade {
  // The number of situations that the program reaches could also encode a seed.
  const labs = grade.labs.map(({ thoroughness, ...lab }) => lab);
  return withholdRuns({ ...grade, labs }, failedOnHiddenSeed);
}

/** Returns the grade with the failures that `isWithheld` selects reduced to their outlines. */
export function withholdRuns<T extends Pick<Grade, "labs">>(grade: T, isWithheld: (test: TestGrade) => boolean): T {
  const labs = grade.labs.map((lab) => ({
    ...lab,
    tests: lab.tests
      .map((test) =>
        test.failure !== undefined && isWithheld(test) ? { ...test, failure: withheld(test.failure) } : test,
      )
      .map(withoutOtherToken),
  }));
  return { ...grade, labs };
}

/** Hides the token of the run that caps a lab part, since it may contain a hidden seed, unless that run is the one shown. */
function withoutOtherToken(test: TestGrade): TestGrade {
  const { cappedBy, failure } = test;
  if (cappedBy === undefined || cappedBy.token === failure?.token) return test;
  return { ...test, cappedBy: { ...cappedBy, token: HIDDEN_TOKEN } };
}

function withheld({ violation, outline, cause }: Failure): Failure {
  const left = outlineOf(violation);
  const text = outline ?? left.title;
  // The cause is either a rule's text or the law's title. The stored title came from the untrusted child process, so use the
  // kit's own.
  return {
    token: HIDDEN_TOKEN,
    violation: left,
    outline: text,
    message: `${text}\n\n  ${WHY}`,
    cause: cause === violation.title ? left.title : cause,
  };
}
