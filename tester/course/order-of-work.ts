/**
 * Looks up the lab steps of the current course, the stages in which a student should work through each lab part, and
 * sorts tests by them.
 */
import { labsIn } from "./choose-tests";
import type { LabStep } from "./lab-step";
import { isLab, labPart, scenariosOf } from "./registry";

/** The position of whatever belongs to no step. It comes after all of them. */
export const AFTER_STEPS = Number.MAX_SAFE_INTEGER;

interface NamedTest {
  lab: string;
  name: string;
}

/** Returns a lab part's steps, each with only the tests that this course gives points for. */
export function labStepsOf(lab: string): LabStep[] {
  const hasPoints = (name: string): boolean => scenariosOf(lab).some((test) => test.name === name && test.points > 0);
  const steps = isLab(lab) ? (labPart(lab).steps ?? []) : [];
  return steps.map((step) => ({ ...step, tests: step.tests.filter(hasPoints) }));
}

/** Returns the position of a test's step, from 0, or {@link AFTER_STEPS}. */
export function labStepOfTest({ lab, name }: NamedTest): number {
  const position = labStepsOf(lab).findIndex(({ tests }) => tests.includes(name));
  return position < 0 ? AFTER_STEPS : position;
}

/** Sorts each lab part's tests as its steps list them. The other tests follow in their own order. */
export function sortByOrderOfWork<Test extends NamedTest>(tests: readonly Test[]): Test[] {
  return labsIn(tests).flatMap((lab) => {
    const own = tests.filter((test) => test.lab === lab);
    const names = labStepsOf(lab).flatMap((step) => step.tests);
    return [...new Set([...names.flatMap((name) => own.filter((test) => test.name === name)), ...own])];
  });
}
