/** Sorts the points that a submission lost by what caused the loss. Each lost point belongs to exactly one loss. */
import { groupBy } from "../../../base/group-by";
import { sumBy } from "../../../base/sum";
import type { Deduction } from "../../../score/part-score";
import { isHandGraded } from "../../hand-graded";
import { type LabGrade, type TestGrade, isAwaited } from "../../result";
import type { GradeSheet, LabSheet } from "../../sheet";

/** The failed tests of one lab part that have the same cause. */
export interface FailedTests {
  kind: "tests";
  /** In points of the total, before the corrections. The same goes for the other losses. */
  cost: number;
  lab: LabGrade;
  part: LabSheet;
  tests: TestGrade[];
  /** The points that the tests themselves didn't earn. */
  unearned: number;
  /** The deductions that `cost` includes. */
  deductions: Deduction[];
  /** The other deductions that these tests caused, each with the test in whose loss it is counted. */
  shared: { deduction: Deduction; countedWith: TestGrade }[];
}

/** A deduction that names no failed test, as when a hidden test caused it. */
export interface LoneDeduction {
  kind: "deduction";
  cost: number;
  part: LabSheet;
  deduction: Deduction;
}

/** The lab parts that were rejected, or not run, for the same reason. */
export interface UntestedLabs {
  kind: "labs";
  cost: number;
  labs: LabGrade[];
}

export type Loss = FailedTests | LoneDeduction | UntestedLabs;

/** Returns the losses, the most expensive first. Those with equal costs stay in the order of the tests. */
export function lossesOf(labs: readonly LabGrade[], { parts }: GradeSheet): Loss[] {
  const tested = parts.flatMap((part, i) => lossesIn(labs[i], part));
  return [...tested, ...untestedLabs(labs, parts)].sort((a, b) => b.cost - a.cost);
}

/**
 * A deduction that several failures caused is counted with the first of them. Deductions aren't final while runs are
 * missing.
 */
function lossesIn(lab: LabGrade, part: LabSheet): Loss[] {
  const failed = part.tests.filter((test) => test.verdict !== "pass" && !isAwaited(test));
  const causes = (part.certainty === "final" ? part.deductions : []).map((deduction) => ({
    deduction,
    by: deduction.tests.flatMap((name) => failed.filter(({ scenario }) => scenario === name)),
  }));
  const groups = [...groupBy(failed, keyOf).values()].map((tests): FailedTests => {
    const caused = causes.filter(({ by }) => by.some((test) => tests.includes(test)));
    const deductions = caused.filter(({ by }) => tests.includes(by[0])).map(({ deduction }) => deduction);
    const shared = caused
      .filter(({ by }) => !tests.includes(by[0]))
      .map(({ deduction, by }) => ({ deduction, countedWith: by[0] }));
    const unearned = sumBy(tests, ({ points, earned }) => points - earned);
    const cost = (unearned + sumBy(deductions, ({ points }) => points)) * part.weight;
    return { kind: "tests", cost, lab, part, tests, unearned, deductions, shared };
  });
  const lone = causes
    .filter(({ by }) => by.length === 0)
    .map(({ deduction }): Loss => ({ kind: "deduction", cost: deduction.points * part.weight, part, deduction }));
  return [...groups, ...lone];
}

/** A test with no failure, or with its own note, gets its own group. */
function keyOf({ failure, note, scenario, verdict }: TestGrade): string {
  return failure === undefined || note !== undefined ? `test ${scenario}` : `${verdict} ${failure.cause}`;
}

function untestedLabs(labs: readonly LabGrade[], parts: readonly LabSheet[]): UntestedLabs[] {
  const untested = labs.filter((lab) => (lab.status === "rejected" || lab.status === "not-run") && !isHandGraded(lab));
  const byReason = groupBy(untested, ({ status, because, problems }) => JSON.stringify([status, because, problems]));
  return [...byReason.values()].map((same) => ({
    kind: "labs",
    cost: sumBy(same, (lab) => parts[labs.indexOf(lab)].weighted.points),
    labs: same,
  }));
}
