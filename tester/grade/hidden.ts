/**
 * Limits what students see of a grade. A run with a hidden seed, which is derived from the course's secret salt, shows
 * only a redacted text. A hidden test shows only its number, verdict and points.
 */
import { redactViolation } from "../report/redaction";
import { parseToken } from "../course/token";
import { familyOf } from "../extra-runs/family";
import { harmlessWarning, type SeenWarning } from "../run/outcome";
import { wordsOfLaw } from "../explain/law-words";
import type { Family } from "../score/families";
import type { Grade, TestGrade, LabGrade } from "./result";

/**
 * A failure, with the `family` (kind) of its extra run, which a redacted failure can't derive from its token. That
 * field is never stored.
 */
type GradedFailure = NonNullable<TestGrade["failure"]> & { family?: Family | undefined };

/** The placeholder for a withheld token. It can't be replayed. */
export const HIDDEN_TOKEN = "hidden";

const HIDDEN_RUN_EXPLANATION = "This run's seed is hidden, and so is everything that the program printed or threw.";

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

/** A hidden run's warning keeps only the kit's own title of the law, if it is about one. */
function publicWarning(warning: SeenWarning, { seedsPlanned }: TestGrade): SeenWarning[] {
  const { law, token } = warning;
  if (!isHiddenToken(token, seedsPlanned)) return [warning];
  return law === undefined ? [] : [harmlessWarning({ law, title: wordsOfLaw(law).title }, HIDDEN_TOKEN)];
}

/** Drops what a program could write into the warnings, the missed goals and the times of hidden runs. */
function withPublicRemarks({ warnings = [], notExercised, curves, ...test }: TestGrade): TestGrade {
  const publicWarnings = warnings.flatMap((each) => publicWarning(each, test));
  const isPublic = test.openSeeds?.planned === test.seedsPlanned;
  return {
    ...test,
    ...(publicWarnings.length > 0 && { warnings: publicWarnings }),
    ...(isPublic && notExercised && { notExercised }),
  };
}

/**
 * Returns the grade as the student may see it. A hidden run keeps only the kit's own text and times, because a program
 * could leak the seed through its output, its errors, its numbers, or the line where it throws.
 */
export function withoutHiddenRuns(grade: Grade): Grade {
  // Drop the coverage statistics too, because a program could leak the seed through them.
  const labs = grade.labs.map(({ thoroughness, ...lab }) => ({ ...lab, tests: lab.tests.map(withPublicRemarks) }));
  return withholdRuns({ ...grade, labs }, failedOnHiddenSeed);
}

/** Returns the grade with the failures that `isWithheld` selects reduced to their redacted texts. */
export function withholdRuns<T extends Pick<Grade, "labs">>(grade: T, isWithheld: (test: TestGrade) => boolean): T {
  const labs = grade.labs.map((lab) => ({
    ...lab,
    tests: lab.tests
      .map((test) =>
        test.failure !== undefined && isWithheld(test) ? { ...test, failure: redactFailure(test.failure) } : test,
      )
      .map(withoutCapToken),
  }));
  return { ...grade, labs };
}

/**
 * The run that triggered the safety cap may have a hidden seed. Hides its token, unless it is the test's reported
 * failure.
 */
function withoutCapToken(test: TestGrade): TestGrade {
  const { cappedBy, failure } = test;
  if (cappedBy === undefined || cappedBy.token === failure?.token) return test;
  return { ...test, cappedBy: { ...cappedBy, token: HIDDEN_TOKEN } };
}

/** Returns the family of a failed extra run, or undefined for a test's own run. */
export function familyOfFailure({ token, family }: GradedFailure): Family | undefined {
  const edits = parseToken(token)?.edits;
  return edits ? familyOf(edits) : family;
}

/**
 * Returns the failure without anything that could reveal its seed. The counterexample stays, because it is another run,
 * with a public seed.
 */
function redactFailure(failure: GradedFailure): GradedFailure {
  const { violation, outline, cause, counterexample, isRepeated } = failure;
  const redacted = redactViolation(violation);
  const text = outline || redacted.title;
  // If the cause is the law's title, use the kit's own copy. The stored one came from the untrusted child process.
  return {
    token: HIDDEN_TOKEN,
    family: familyOfFailure(failure),
    violation: redacted,
    outline: text,
    message: `${text}\n\n  ${HIDDEN_RUN_EXPLANATION}`,
    cause: cause === violation.title ? redacted.title : cause,
    // The true clarity depends on what the submission threw, so it could leak a bit of the seed.
    clarity: cause === violation.title ? "clue" : "cause",
    ...(counterexample && { counterexample }),
    ...(isRepeated && { isRepeated }),
  };
}

export const HIDDEN_TEST_EXPLANATION =
  "This test is hidden. It counts toward your grade, and only your instructor can see its runs.";

const HIDDEN_FAULT_MESSAGE =
  "The details may reveal a hidden test, so only the instructor can see them, with raftlab grade.";

/** Returns the title that students see for a hidden test, such as `hidden test 1`. */
export function hiddenTitle({ tests }: LabGrade, test: TestGrade): string {
  return `hidden test ${tests.filter(({ hidden }) => hidden).indexOf(test) + 1}`;
}

/**
 * Copies only the listed fields, so that a new field can't leak. The placeholder name contains `_`, unlike any real
 * test's.
 */
function maskTest(lab: LabGrade, test: TestGrade): TestGrade {
  const { points, earned, verdict } = test;
  const title = hiddenTitle(lab, test);
  const seeds = { seedsPlanned: 0, seedsRun: 0, seedsPassed: 0 };
  return { scenario: title.replaceAll(" ", "_"), title, hidden: true, points, earned, verdict, ...seeds, hash: "" };
}

export function isMasked({ hidden, hash }: TestGrade): boolean {
  return hidden === true && hash === "";
}

/** Returns a lab part as the student may see it. A fault's message is replaced, because it may quote a hidden test. */
export function labWithoutHiddenTests(lab: LabGrade): LabGrade {
  const tests = lab.tests.map((test) => (test.hidden ? maskTest(lab, test) : test));
  if (lab.isOpen) return { ...lab, because: "Your instructor has to look at this submission before it gets a grade." };
  return { ...lab, tests, ...(lab.status === "fault" && lab.hasHiddenTests && { because: HIDDEN_FAULT_MESSAGE }) };
}

/** Masks the hidden tests in a whole grade. No option turns this off. */
export function withoutHiddenTests<T extends Pick<Grade, "labs">>(grade: T): T {
  return { ...grade, labs: grade.labs.map(labWithoutHiddenTests) };
}
