/** Limits what students see of a run with a hidden seed, which is a seed derived from the salt. */
import { outlineOf } from "../report/outline";
import { parseToken } from "../course/token";
import type { Grade, TestGrade } from "./result";

type GradedFailure = NonNullable<TestGrade["failure"]>;

/** The placeholder for a withheld token. It can't be replayed. */
export const HIDDEN_TOKEN = "hidden";

const WHY = "This run's seed is hidden, and so is everything that the program printed or threw.";

/**
 * Returns whether a test failed on a hidden seed. Public seeds run from 1 to at most the number of planned seeds, so
 * any larger seed is hidden. A hidden seed that happens to be that small is harmless to show.
 */
export function failedOnHiddenSeed({ failure, seedsPlanned }: Pick<TestGrade, "failure" | "seedsPlanned">): boolean {
  return failure !== undefined && isHiddenToken(failure.token, seedsPlanned);
}

function isHiddenToken(token: string, seedsPlanned: number): boolean {
  const seed = parseToken(token)?.seed;
  return token === HIDDEN_TOKEN || (seed !== undefined && seed > seedsPlanned);
}

/** Drops the warnings and the missed goals of hidden runs, since a program controls their text. */
function withPublicRemarks({ warnings = [], notExercised, ...test }: TestGrade): TestGrade {
  const open = warnings.filter(({ token }) => !isHiddenToken(token, test.seedsPlanned));
  const isPublic = test.openSeeds?.planned === test.seedsPlanned;
  return { ...test, ...(open.length > 0 && { warnings: open }), ...(isPublic && notExercised && { notExercised }) };
}

/**
 * Returns the grade as the student may see it. A hidden run keeps only the kit's own text and times, because a program
 * could leak the seed through its output, its errors, its numbers, or the line where it throws.
 */
export function forStudents(grade: Grade): Grade {
  // Drop the coverage statistics too, because a program could leak the seed through them.
  const labs = grade.labs.map(({ thoroughness, ...lab }) => ({ ...lab, tests: lab.tests.map(withPublicRemarks) }));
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

/**
 * The run that triggered the safety cap may have a hidden seed. Hides its token, unless it is the test's reported
 * failure.
 */
function withoutOtherToken(test: TestGrade): TestGrade {
  const { cappedBy, failure } = test;
  if (cappedBy === undefined || cappedBy.token === failure?.token) return test;
  return { ...test, cappedBy: { ...cappedBy, token: HIDDEN_TOKEN } };
}

function withheld({ violation, outline, cause }: GradedFailure): GradedFailure {
  const left = outlineOf(violation);
  const text = outline ?? left.title;
  // If the cause is the law's title, use the kit's own copy. The stored one came from the untrusted child process.
  return {
    token: HIDDEN_TOKEN,
    violation: left,
    outline: text,
    message: `${text}\n\n  ${WHY}`,
    cause: cause === violation.title ? left.title : cause,
  };
}
