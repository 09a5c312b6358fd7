/** The solutions that stop at each step of Labs 2 and 3, and each step's usual mistakes. All are model-written. */
import { REFERENCE, sourcesOf } from "../bank";
import type { Changed } from "../change";
import { raftWork } from "./raft-work";
import { serviceWork } from "./service-work";
import { changesOf, type Edit, type WorkByLab } from "./step-work";

export interface StepPrograms {
  lab: string;
  /** The step's number, from 1. */
  step: number;
  /** The solution that stops before this step. */
  before: Changed;
  /** The solution that stops after this step. */
  after: Changed;
  mistakes: Changed[];
}

export function stepPrograms(): StepPrograms[] {
  return [raftWork, serviceWork].flatMap(programsOf);
}

function programsOf(work: WorkByLab): StepPrograms[] {
  const reference = sourcesOf(REFERENCE);
  const steps = Object.entries(work).flatMap(([lab, own]) => own.map((each, i) => ({ ...each, lab, step: i + 1 })));
  return steps.map(({ lab, step, undo, mistakes }, i) => {
    const undoLater = steps
      .slice(i + 1)
      .reverse()
      .flatMap((later) => later.undo);
    const program = (suffix: string, edits: readonly Edit[]): Changed => {
      const name = `${lab}-step-${step}-${suffix}`;
      return { name, changes: changesOf(name, reference, [...undoLater, ...edits]) };
    };
    return {
      lab,
      step,
      before: program("not-begun", undo),
      after: program("done", []),
      mistakes: Object.entries(mistakes).map(([name, edits]) => program(name, edits)),
    };
  });
}
