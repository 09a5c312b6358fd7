/** Defines a lab step: one stage in the order in which a student should work through a lab part. */
import { UsageError } from "../base/usage-error";
import { checkDefinition, NAME, optional, TEXT, TITLE, type FieldRule } from "./definition";

/** A piece of work that a student finishes before she starts the next. Both texts may have `code`. */
export interface LabStep {
  /** What to do, in at most about 55 characters: `ask for votes, and send heartbeats`. */
  title: string;
  /** One or two more sentences, which watch mode shows below the title. */
  details?: string;
  /** The tests that show that it is done. Their own runs must not need a later step, but their extra runs may. */
  tests: readonly string[];
}

const FIELDS: Readonly<Record<keyof LabStep, FieldRule>> = {
  title: TITLE,
  details: optional(TEXT),
  tests: {
    wanted: "a list of one or more test names",
    fits: (value) => Array.isArray(value) && value.length > 0 && value.every(NAME.fits),
  },
};

/** @throws UsageError if a step is malformed, or if a test is listed twice */
export function checkSteps(owner: string, steps: readonly LabStep[]): void {
  steps.forEach((step, i) => checkDefinition(`step ${i + 1} of ${owner}`, step, FIELDS));
  const twice = steps.flatMap(({ tests }) => tests).find((name, i, all) => all.indexOf(name) < i);
  if (twice !== undefined) throw new UsageError(`In ${owner}, the steps list the test "${twice}" twice.`);
}

/** Returns the number of each test's step, for the tests that aren't among `listed`. */
export function unlistedTestsOf(steps: readonly LabStep[], listed: readonly string[]): Record<string, number> {
  const all = steps.flatMap(({ tests }, i) => tests.map((name) => [name, i + 1] as const));
  return Object.fromEntries(all.filter(([name]) => !listed.includes(name)));
}
