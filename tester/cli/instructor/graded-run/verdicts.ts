/**
 * For `--grades DIR NAME`: describes what a saved grade records about a test, and warns if the runs that the instructor
 * has just made disagree with it.
 */
import { unique } from "../../../base/lists";
import { parseToken } from "../../../course/token";
import { forStudents } from "../../../grade/hidden";
import { testsOf, type Grade, type TestGrade } from "../../../grade/result";
import { isHarmless, type RunOutcome } from "../../../run/outcome";
import { isFailure } from "../../../score/run";
import { describeHarm } from "../../../report/harm-note";

export interface TestName {
  lab: string;
  scenario: string;
}

type RunVerdict = Pick<RunOutcome, "token" | "verdict" | "violation" | "harm">;

/** A token with a long schedule would fill the screen. */
const TOKEN_MAX = 200;

function testIn({ labs }: Grade, { lab, scenario }: TestName): TestGrade | undefined {
  return labs.find((each) => each.lab === lab)?.tests.find((each) => each.scenario === scenario);
}

/**
 * Returns the recorded results of the tests that didn't simply pass. It mentions ungraded tests only if all are
 * ungraded.
 */
export function describeRecordedResults(grade: Grade, names: readonly TestName[]): string[] {
  const graded = names.filter((name) => hasRecordedResult(grade, name));
  return unique((graded.length > 0 ? graded : names).flatMap((name) => describeRecordedResult(grade, name) ?? []));
}

/** Returns the token of the counterexample that the grade has for a failed run. */
export function findCounterexample(grade: Grade, token: string): string | undefined {
  return testsOf(grade).find(({ failure }) => failure?.token === token)?.failure?.counterexample?.token;
}

/** Whether the grade says anything about this test: either its result, or why its whole lab part wasn't graded. */
function hasRecordedResult(grade: Grade, name: TestName): boolean {
  const isLabUngraded = grade.labs.some(({ lab, status }) => lab === name.lab && status !== "graded");
  return isLabUngraded || testIn(grade, name) !== undefined;
}

/** Returns a test's recorded result in words, or undefined if it passed without a warning. */
function describeRecordedResult(grade: Grade, name: TestName): string | undefined {
  const part = grade.labs.find(({ lab }) => lab === name.lab);
  const lab = `Lab ${name.lab.toUpperCase()}`;
  const title = `${name.lab}/${name.scenario}`;
  if (part === undefined) return `${lab} wasn't graded in this folder.`;
  if (part.status !== "graded") return `In the grading, no test of ${lab} counted. ${part.because ?? ""}`.trim();
  const test = testIn(grade, name);
  if (test === undefined) return `${title} wasn't graded in this folder.`;
  const isSecret = testIn(forStudents(grade), name)?.failure !== test.failure;
  if (test.verdict !== "pass") return `In the grading, ${title} ${describeNonPass(test, isSecret)}`;
  return test.warnings && `In the grading, ${title} passed with a warning, which cost no points.`;
}

function describeNonPass(test: TestGrade, isSecret: boolean): string {
  const { verdict, failure, note = "" } = test;
  if (verdict === "not-started") return "reached code that isn't written yet.";
  if (verdict !== "fail") return "got no verdict.";
  if (failure === undefined) return `failed. ${note}`.trim();
  const token = failure.token.length > TOKEN_MAX ? "the failure's token in grades.json" : failure.token;
  const caution = isSecret ? " The next token is secret, so keep it from students." : "";
  const why = failure.isRepeated ? ` ${describeHarm({ harm: "repeated" })}` : "";
  return `failed (${failure.violation.title}).${why}${caution} The grade shows the run ${token}. ${note}`.trim();
}

/** Returns a message if these runs of one test give another result than the grade has. */
export function describeDisagreement(grade: Grade, runs: readonly RunVerdict[]): string | undefined {
  const testName = runs.length === 0 ? undefined : parseToken(runs[0].token);
  if (testName === undefined || !hasRecordedResult(grade, testName)) return undefined;
  const test = testIn(grade, testName);
  // The test passed in the grading, so any failure that would cost points is a disagreement.
  if (test?.verdict === "pass")
    return runs.some((run) => isFailure(run) && !isHarmless(run))
      ? `This result differs from the grade. In the grading, ${testName.lab}/${testName.scenario} passed on all its seeds.`
      : undefined;
  // The test didn't pass in the grading, but its failing run passes here, or breaks a different law.
  const rerunOfFailure = runs.find(({ token }) => token === test?.failure?.token);
  if (rerunOfFailure !== undefined && rerunOfFailure.violation?.law !== test!.failure!.violation.law)
    return `This result differs from the grade, although the token is the same. ${describeRecordedResult(grade, testName)} The student's report page has its message.`;
  // Other runs all passed, which the instructor could mistake for the graded result.
  const hasPassed = runs.every(({ verdict }) => verdict === "pass");
  return hasPassed ? `This pass is not the graded result. ${describeRecordedResult(grade, testName)}` : undefined;
}
