/**
 * Controls two things that instrument.ts adds to the submission's script: a counter of loop iterations and calls
 * ("steps"), which stops endless loops, and a record of the branches that ran. The counter is a variable in that
 * script, so this file reaches it through a setter.
 */

import { STEPS_MAX } from "../wire";
import { node } from "./node";

type SetSteps = (steps: number) => void;

let setCounter: SetSteps = () => undefined;

export function registerStepSetter(setSteps: SetSteps): void {
  setCounter = setSteps;
}

export function resetSteps(): void {
  setCounter(node.isStopped ? Infinity : 0);
}

/** Moves the step counter to its limit, so that the following steps are checked for an endless loop. */
export function exhaustSteps(): void {
  setCounter(STEPS_MAX);
}

/** Makes every further step of the submission throw. Anything that it does afterward is ignored. */
export function endSteps(): void {
  node.isStopped = true;
  setCounter(Infinity);
}

/**
 * Records that a branch ran. Unless the realm is inspected, the script calls this only the first time that each branch
 * runs.
 */
export function noteBranch(branch: number, atUs: number): void {
  if (node.lastTurns[branch] === node.turn) return;
  if (node.lastTurns[branch] === undefined) node.branches += "," + branch + "," + atUs;
  node.lastTurns[branch] = node.turn;
  node.ran += "," + branch;
}

/** Returns the branches that ran while the node handled the latest event, such as `,7,9`, and starts a new list. */
export function takeRan(): string {
  const taken = node.ran;
  node.ran = "";
  node.turn++;
  return taken;
}
