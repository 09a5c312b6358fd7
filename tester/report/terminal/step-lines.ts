/** Tells a student which step of her lab part she is at. */
import { line, shownLine, type Shown } from "../../base/text/shown";
import { stepsOf } from "../../course/order-of-work";
import { stepOfRun } from "../../run/order/step-of-run";
import type { RunOutcome } from "../../run/outcome";
import { labName } from "./test-lines";

function withoutMarkup(text: string): Shown {
  return shownLine(text.replaceAll("`", ""));
}

/** Returns a line such as `Lab 2A, step 2 of 4: ask for votes`, or undefined if the run tests no step. */
export function stepHeading(run: RunOutcome): Shown | undefined {
  const steps = stepsOf(run.lab);
  const position = stepOfRun(run);
  const step = steps.at(position);
  return step && line`Lab ${labName(run.lab)}, step ${position + 1} of ${steps.length}: ${withoutMarkup(step.title)}`;
}

/** Returns the heading for a run that fails after the last step, or undefined if its program follows no steps. */
export function finalCheckHeading({ lab, language }: RunOutcome): Shown | undefined {
  const hasSteps = language === undefined && stepsOf(lab).length > 0;
  return hasSteps ? line`Lab ${labName(lab)}, final check: look for the mistakes that the steps missed` : undefined;
}

/** Returns what else to know about a run's step. It includes the steps just before it that this course doesn't test. */
export function stepDetails(run: RunOutcome): Shown[] {
  const steps = stepsOf(run.lab);
  const position = stepOfRun(run);
  if (position >= steps.length) return [];
  const earlier = steps.slice(0, position);
  const untested = earlier.slice(earlier.findLastIndex(({ tests }) => tests.length > 0) + 1);
  return [...untested.map(({ title }) => `First, ${title}.`), steps[position].details ?? []].flat().map(withoutMarkup);
}
