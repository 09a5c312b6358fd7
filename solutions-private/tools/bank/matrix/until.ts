/** The stopping rules, which decide when a program needs no more runs. */
import type { Cell } from "./cell";

/** A mutant with fewer kills than this may have been caught by luck, and may survive the next change to the kit. */
export const KILLS_WANTED = 3;

/** For each rule, the number of kills after which it stops, and whether they are counted per program or per cell. */
const ENDS = {
  first: { of: "program", kills: 1 },
  third: { of: "program", kills: KILLS_WANTED },
  cell: { of: "cell", kills: 1 },
  "cell-third": { of: "cell", kills: KILLS_WANTED },
} as const;

export type Until = keyof typeof ENDS;

export const UNTIL = Object.keys(ENDS) as Until[];

export function isByCell(until: Until): boolean {
  return ENDS[until].of === "cell";
}

/** Whether a program has enough kills to stop running it. */
export function isOver({ kills }: { kills: number }, until: Until): boolean {
  return !isByCell(until) && kills >= ENDS[until].kills;
}

/** Whether a cell has enough kills to stop running its test. */
export function isSettled({ kills }: Pick<Cell, "kills">, until: Until): boolean {
  return isByCell(until) && kills >= ENDS[until].kills;
}
