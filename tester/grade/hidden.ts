/**
 * Limits what students see of a grade. A hidden test shows only its number, verdict and points. Any other run is shown
 * whole, unless it is withheld: until the course releases its results, or for good if the whole class had its seed.
 */
import { redactViolation } from "../report/redaction";
import { parseToken } from "../course/token";
import { familyOf } from "../extra-runs/family";
import { harmlessWarning, type SeenWarning } from "../run/outcome";
import { wordsOfLaw } from "../explain/law-words";
import type { Family } from "../score/families";
import type { Grade, TestGrade, LabGrade, Failure } from "./result";

/**
 * A failure, with the `family` (kind) of its extra run, which a redacted failure can't derive from its token. That
 * field is never stored.
 */
type GradedFailure = Failure & { family?: Family | undefined };

/** The placeholder for a withheld token. It can't be replayed. */
export const HIDDEN_TOKEN = "hidden";

export const WITHHELD_EXPLANATION =
  "Your course withholds this run, and everything that the program printed or threw in it.";

/** Returns the grade as the student may see it. @param isReleased whether the course shows its results by now */
export function forStudents(grade: Grade, isReleased = true): Grade {
  const shown = (lab: LabGrade): LabGrade => {
    if (!isReleased) return withholdRuns(withoutCounterexamples(lab), isSalted);
    return lab.hasOwnSeeds ? lab : withholdRuns(lab, isSalted);
  };
  return { ...grade, labs: grade.labs.map(shown).map(labWithoutHiddenTests) };
}

export function withoutCounterexamples(lab: LabGrade): LabGrade {
  const without = (test: TestGrade): TestGrade =>
    test.failure?.counterexample ? { ...test, failure: { ...test.failure, counterexample: undefined } } : test;
  return { ...lab, tests: lab.tests.map(without) };
}

/** Whether a run of this test has a seed from a salt. Public seeds run from 1 to the number of planned seeds. */
export function isSalted(token: string, { seedsPlanned }: TestGrade): boolean {
  return (parseToken(token)?.seed ?? 0) > seedsPlanned;
}

/**
 * Keeps only the kit's own text and times of the selected runs, because a program could leak their seeds through its
 * output, its errors, its numbers, the goals that it misses, or the line where it throws.
 */
export function withholdRuns(lab: LabGrade, isWithheld: typeof isSalted): LabGrade {
  const tests = lab.tests.map((test): TestGrade => {
    const { failure, cappedBy, warnings, openSeeds, seedsPlanned } = test;
    const isPublic = !lab.hasOwnSeeds && (openSeeds?.planned ?? seedsPlanned) === seedsPlanned;
    const hides = ({ token }: { token: string }): boolean => isWithheld(token, test);
    return {
      ...test,
      failure: failure && hides(failure) ? redactFailure(failure) : failure,
      cappedBy: cappedBy && hides(cappedBy) ? { ...cappedBy, token: HIDDEN_TOKEN } : cappedBy,
      notExercised: isPublic ? test.notExercised : undefined,
      warnings: warnings?.flatMap((each) => (hides(each) ? redactWarning(each) : each)),
    };
  });
  return { ...lab, tests };
}

/** Keeps only the kit's own title of the law, if the warning is about one. */
function redactWarning({ law }: SeenWarning): SeenWarning[] {
  return law === undefined ? [] : [harmlessWarning({ law, title: wordsOfLaw(law).title }, HIDDEN_TOKEN)];
}

/** Returns the family of a failed extra run, or undefined for a test's own run. */
export function familyOfFailure({ token, family }: GradedFailure): Family | undefined {
  const edits = parseToken(token)?.edits;
  return edits ? familyOf(edits) : family;
}

/** A stored counterexample stays, because it is another run, with a public seed. */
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
    message: `${text}\n\n  ${WITHHELD_EXPLANATION}`,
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
