/**
 * Chooses a command's scope: which tests and checks count. A course can derive it from the submission's language, so
 * that such code is held only to what its own course requires. Also finds the optional tests beyond that scope.
 */
import { UsageError } from "../base/usage-error";
import { currentCourse } from "../course/course";
import { labsIn, type ListedScenario } from "../course/choose-tests";
import { testsOutsideScope, useScope } from "../course/registry";
import { walkEventsOf } from "../course/scenario";
import { EVERYTHING } from "../course/scope";
import { languageOfFiles } from "../submission/languages";
import { readSubmittedFiles } from "./course-numbers";

const BEYOND_EXTRA_RUNS = "it demands progress only after the faults have ended.";

/**
 * Sets the scope that the grader uses for this submission. Call it before choosing tests. With the setting "auto", it
 * is the scope of the course that goes with the submission's language. Otherwise, or for TypeScript, the course's own
 * scope applies.
 */
export function chooseScope({ impl }: { impl: string }): void {
  useScope(currentCourse().scope === "auto" ? languageOfFiles(readSubmittedFiles(impl))?.course.scope : undefined);
}

/**
 * Returns the tests that go beyond the course, in the same lab parts as `tests`. A test with walks is among them,
 * because the scope leaves out its situations and the ends of its ranges.
 *
 * @throws UsageError if there are none
 */
export function findTestsBeyondCourse(tests: readonly ListedScenario[]): ListedScenario[] {
  const narrowed = tests.filter((test) => walkEventsOf(test) > 0 && test.abilities!.scope !== EVERYTHING);
  const widened = narrowed.map((test) => ({ ...test, points: 0, beyond: BEYOND_EXTRA_RUNS }));
  const beyond = [...labsIn(tests).flatMap(testsOutsideScope), ...widened];
  if (beyond.length === 0) throw new UsageError("These lab parts have no tests that go beyond your course.");
  return beyond;
}
