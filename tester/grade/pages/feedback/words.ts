/** The names, marks, anchors and amounts that the sections of a student's page share. */
import { counted } from "../../../base/text/counted";
import { listed } from "../../../base/text/shown";
import { roundPoints } from "../../../score/round-points";
import type { LabGrade, TestGrade } from "../../result";
import { keepsPoints } from "../../sheet";
import { MARKS, type GradeMark } from "../class-data";
import { markOf } from "../test-column";

/** Returns a phrase such as `Lab 2A` or `Labs 2B and 2C`. */
export function labsInWords(labs: readonly { lab: string }[]): string {
  return `${labs.length === 1 ? "Lab" : "Labs"} ${listed(labs.map(({ lab }) => lab.toUpperCase()))}`;
}

/** Returns how a page marks a test. One that keeps all its points isn't marked as failed. */
export function markFor(lab: LabGrade, test: TestGrade): { mark: GradeMark; sign: string; word: string } {
  const mark = markOf(lab, test.scenario);
  return keepsPoints(test) ? { mark: "u", sign: "!", word: "run failed" } : { mark, ...MARKS[mark] };
}

export function labAnchor(lab: string): string {
  return `lab-${lab}`;
}

export function testAnchor(lab: string, { scenario }: { scenario: string }): string {
  return `${lab}-${scenario}`;
}

export const NO_GRADE_ANCHOR = "no-grade";

export function pointsInWords(points: number): string {
  return counted(roundPoints(points), "point");
}

/** Six digits hide the noise of floating point, and are enough for a product with two decimals. */
export function weightInWords(weight: number): string {
  return String(Number(weight.toPrecision(6)));
}
