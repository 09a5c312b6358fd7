/**
 * Decides which failures of a grade get a counterexample (a short run that fails in the same way, which the student can
 * replay), and formats it for the student.
 *
 * A lab part gets one if it fails only in runs that the student's usual command may never play: runs with hidden seeds,
 * walks, and audits (new faults injected into a passing run) of a seed other than 1. GitHub shows it in the summary,
 * but not in the annotations. The instructor's pages always show it.
 */
import { line, paragraph, shown, shownLine, type Shown } from "../base/text/shown";
import { parseToken } from "../course/token";
import { DEFAULT_IMPL, implOption, quoteArgument, WHERE_TO_RUN } from "../report/run-commands";
import { familyOf } from "../extra-runs/family";
import { failedOnHiddenSeed } from "./hidden";
import {
  hasDiagnosis,
  isLabGraded,
  type Grade,
  type GradedCounterexample,
  type LabGrade,
  type TestGrade,
} from "./result";

/**
 * How many failures of a lab part are tried at most. Some can't be written as a list of steps, such as a missed bound
 * on speed.
 */
const TRIED_MAX = 3;

/** Returns the tests to try, the shortest failure first. It returns none if the student's own runs show a failure. */
export function testsToShrink(lab: LabGrade): string[] {
  const failed = lab.tests.filter((test) => test.failure !== undefined && test.points > 0 && !test.hidden);
  if (!isLabGraded(lab) || lab.earned === lab.points || !failed.every(failsOnlyWhenGraded)) return [];
  return failed
    .filter((test) => test.verdict === "fail" && hasDiagnosis(test))
    .sort((a, b) => a.failure!.violation.n - b.failure!.violation.n)
    .slice(0, TRIED_MAX)
    .map(({ scenario }) => scenario);
}

/**
 * Whether the student's usual command may miss this failure. It plays the audits of seed 1, but only a tenth of its
 * walks.
 */
function failsOnlyWhenGraded(test: TestGrade): boolean {
  if (failedOnHiddenSeed(test)) return true;
  const { seed, edits = "" } = parseToken(test.failure!.token) ?? {};
  // The edits in a token are the changes made to the seed's plain run, so only an audit or a walk has any. "random
  // faults" is the family of walks.
  return edits !== "" && (seed !== 1 || familyOf(edits) === "random faults");
}

export function withoutCounterexamples(grade: Grade): Grade {
  const without = (test: TestGrade): TestGrade =>
    test.failure === undefined ? test : { ...test, failure: { ...test.failure, counterexample: undefined } };
  return { ...grade, labs: grade.labs.map((lab) => ({ ...lab, tests: lab.tests.map(without) })) };
}

export const COUNTEREXAMPLE_INTRO =
  "Your code also fails in this simplified run, in which other messages are late or lost:";

/** The command has the whole token, because the student doesn't get the file in which a long one is usually saved. */
export function counterexampleCommand({ token }: GradedCounterexample, impl = DEFAULT_IMPL): Shown {
  return line`npx --no-install raftlab replay ${quoteArgument(token)}${implOption(impl)}`;
}

/** Returns the text for a platform. The command has a line of its own, so that it is easy to copy. */
export function counterexampleText(counterexample: GradedCounterexample, impl?: string): Shown {
  return paragraph([
    line`  ${shown(COUNTEREXAMPLE_INTRO)}`,
    ...counterexample.story.map((sentence, i) => line`    ${i + 1}. ${shownLine(sentence)}`),
    line``,
    line`  ${shown(WHERE_TO_RUN)}`,
    line`  ${counterexampleCommand(counterexample, impl)}`,
  ]);
}
