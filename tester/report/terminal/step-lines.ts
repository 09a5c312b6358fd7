/**
 * Tells a student which lab step a failed run belongs to, such as "Lab 2A, step 2 of 4: ask for votes". The lab steps
 * are the suggested order of work within a lab part.
 */
import { line, shownLine, type Shown } from "../../base/text/shown";
import { labStepsOf } from "../../course/order-of-work";
import { labStepOfRun } from "../../run/order/step-of-run";
import type { RunOutcome } from "../../run/outcome";
import { languageWithId } from "../../submission/languages";
import { labName } from "./test-lines";

/** Removes the marks around code, and spells it as the run's language does. */
function withoutMarkup(text: string, { language }: RunOutcome): Shown {
  const spell = languageWithId(language)?.spell;
  return shownLine(text.replace(/`([^`]*)`/g, (_, code: string) => spell?.(code) ?? code));
}

/** Returns a line such as `Lab 2A, step 2 of 4: ask for votes`, or undefined if the run tests no step. */
export function stepHeading(run: RunOutcome): Shown | undefined {
  const steps = labStepsOf(run.lab);
  const position = labStepOfRun(run);
  const step = steps.at(position);
  return (
    step && line`Lab ${labName(run.lab)}, step ${position + 1} of ${steps.length}: ${withoutMarkup(step.title, run)}`
  );
}

/** Returns the heading for a run that fails after the last step, or undefined if its lab part has no steps. */
export function finalCheckHeading({ lab }: RunOutcome): Shown | undefined {
  const hasSteps = labStepsOf(lab).length > 0;
  return hasSteps ? line`Lab ${labName(lab)}, final check: look for the mistakes that the steps missed` : undefined;
}

/** Returns what else to know about a run's step. It includes the steps just before it that this course doesn't test. */
export function stepDetails(run: RunOutcome): Shown[] {
  const steps = labStepsOf(run.lab);
  const position = labStepOfRun(run);
  if (position >= steps.length) return [];
  const earlier = steps.slice(0, position);
  const firstUntested = earlier.findLastIndex(({ tests }) => tests.length > 0) + 1;
  const included = earlier
    .slice(firstUntested)
    .map(({ title }, i) => `This includes step ${firstUntested + i + 1}: ${title}.`);
  // The details describe the starter's interface. A program in another language follows its own course's handout.
  const details = run.language === undefined ? steps[position].details : undefined;
  return [...included, details ?? []].flat().map((text) => withoutMarkup(text, run));
}
