/** When the bank needs no more runs of a program. */
import type { Cell } from "./cell";

/** A wrong program that fewer runs kill is caught by luck: after the next change of the kit it may get through. */
export const KILLS_WANTED = 3;

/** How many kills are enough: of the program, or of each of its cells. */
const ENDS = {
  first: { of: "program", kills: 1 },
  third: { of: "program", kills: KILLS_WANTED },
  cell: { of: "cell", kills: 1 },
  "cell-third": { of: "cell", kills: KILLS_WANTED },
} as const;

export type Until = keyof typeof ENDS;

export const UNTIL = Object.keys(ENDS) as Until[];

/** Whether each cell has its own kills. */
export function isByCell(until: Until): boolean {
  return ENDS[until].of === "cell";
}

/** Whether a program with so many kills needs no more runs. */
export function isOver({ kills }: { kills: number }, until: Until): boolean {
  return !isByCell(until) && kills >= ENDS[until].kills;
}

/** Whether it needs no more runs of this test. */
export function isSettled({ kills }: Pick<Cell, "kills">, until: Until): boolean {
  return isByCell(until) && kills >= ENDS[until].kills;
}
