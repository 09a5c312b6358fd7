/** The kit's side of the step counter and the branch coverage that instrument.ts adds to the submission's script. */

import { STEPS_MAX } from "../wire";
import { bare } from "./builtins";

type SetSteps = (steps: number) => void;

let set: SetSteps = () => undefined;
let isOver = false;
let branches = "";
/** The branches that have run in this turn, and the last turn in which each branch ran. */
let ran = "";
let turn = 0;
const lastTurns = bare<number>();

export function takeSteps(setSteps: SetSteps): void {
  set = setSteps;
}

export function resetSteps(): void {
  if (!isOver) set(0);
}

/** Moves the step counter to its limit, so that the following steps are checked for an endless loop. */
export function exhaustSteps(): void {
  set(STEPS_MAX);
}

/** Makes every further step of the submission throw. Anything that it does afterward is ignored. */
export function endSteps(): void {
  isOver = true;
  set(Infinity);
}

/**
 * Records that a branch ran. Unless the realm is inspected, the script calls this only the first time that each branch
 * runs.
 */
export function noteBranch(branch: number, atUs: number): void {
  if (lastTurns[branch] === turn) return;
  if (lastTurns[branch] === undefined) branches += "," + branch + "," + atUs;
  lastTurns[branch] = turn;
  ran += "," + branch;
}

export function takeRan(): string {
  const taken = ran;
  ran = "";
  turn++;
  return taken;
}

export function notedBranches(): string {
  return branches;
}

export function areStepsOver(): boolean {
  return isOver;
}
