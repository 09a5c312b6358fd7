/**
 * Groups the points that a submission lost by their cause, for the student's page. No lost point belongs to two losses.
 */
import { groupsBy } from "../../../base/lists";
import { sumBy } from "../../../base/sum";
import { type LabGrade, type TestGrade, isPending } from "../../result";
import { causeAmong } from "../best-explained";
import type { GradeSheet, LabSheet } from "../../sheet";

/** The failed tests of one lab part that have the same cause. */
export interface FailedTests {
  kind: "tests";
  /** In points of the total, before any late penalty or adjustment. The same goes for the other losses. */
  cost: number;
  lab: LabGrade;
  part: LabSheet;
  tests: TestGrade[];
  /** Set if these tests also cause a deduction that is counted with other tests. */
  sharesDeduction: boolean;
}

/** The lab parts that were rejected, or not run, for the same reason. */
export interface UntestedLabs {
  kind: "labs";
  cost: number;
  labs: LabGrade[];
}

export type Loss = FailedTests | UntestedLabs;

/** Returns the losses, the most expensive first. Those with equal costs stay in the order of the tests. */
export function groupLosses(labs: readonly LabGrade[], { parts }: GradeSheet): Loss[] {
  const tested = parts.flatMap((part, i) => groupLossesInLab(labs[i], part));
  return [...tested, ...untestedLabs(labs, parts)].sort((a, b) => b.cost - a.cost);
}

/**
 * A deduction that several failures caused is counted with the first of them. Deductions aren't final while runs are
 * missing.
 */
function groupLossesInLab(lab: LabGrade, part: LabSheet): Loss[] {
  const failed = part.tests.filter((test) => test.verdict !== "pass" && !isPending(test));
  const causes = (part.certainty === "final" ? part.deductions : []).map((deduction) => ({
    deduction,
    by: deduction.tests.flatMap((name) => failed.filter(({ scenario }) => scenario === name)),
  }));
  return groupsBy(failed, (test) => keyOf(test, failed)).map((tests): FailedTests => {
    const caused = causes.filter(({ by: causingTests }) => causingTests.some((test) => tests.includes(test)));
    const countedHere = caused.filter(({ by: causingTests }) => tests.includes(causingTests[0]));
    const lost =
      sumBy(tests, ({ points, earned }) => points - earned) + sumBy(countedHere, ({ deduction }) => deduction.points);
    return {
      kind: "tests",
      cost: lost * part.weight,
      lab,
      part,
      tests,
      sharesDeduction: caused.length > countedHere.length,
    };
  });
}

/** A hidden test gets its own group on the instructor's page too, so that both pages number the groups alike. */
function keyOf({ failure, note, hidden, scenario, verdict }: TestGrade, all: readonly TestGrade[]): string {
  return failure === undefined || note !== undefined || hidden
    ? `test ${scenario}`
    : `${verdict} ${causeAmong(failure, all)}`;
}

function untestedLabs(labs: readonly LabGrade[], parts: readonly LabSheet[]): UntestedLabs[] {
  const untested = labs.filter((lab) => (lab.status === "rejected" || lab.status === "not-run") && !lab.isByHand);
  const byReason = Map.groupBy(untested, ({ status, because, problems }) =>
    JSON.stringify([status, because, problems]),
  );
  return [...byReason.values()].map((same) => ({
    kind: "labs",
    cost: sumBy(same, (lab) => parts[labs.indexOf(lab)].weighted.points),
    labs: same,
  }));
}
