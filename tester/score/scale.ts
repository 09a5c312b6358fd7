/**
 * The deductions, called the scale. A safety violation costs a lab part 10%, and each family of extra runs that fails
 * (families.ts) costs 2%. Each is a percentage of what the tests earned, so a better program still scores higher.
 *
 * A separate item for safety would take its points from the tests, and a program that does nothing would earn it.
 *
 * A fix can still lower a score. No rule helps when the same seeds pass with both bugs. When a stuck cluster hides an
 * unsafe bug, only charging safe and unsafe bugs alike would help. But a deduction for every failure takes up to 10
 * more points from each safe program, and without any deduction an unsafe program can earn 97.
 */
import { sumBy } from "../base/sum";
import type { Deduction, NamedTestScore } from "./deduction";
import { FAMILIES, UNCHECKED } from "./families";
import { roundPoints } from "./round-points";
import type { TestScore } from "./test-score";

const SAFETY_PERCENT = 10;

/**
 * Kept small, because a family may fail with one set of hidden seeds and pass with another. Two such families together
 * still move fewer than five points.
 */
const FAMILY_PERCENT = 2;

export const SAFETY = "safety";
const ROUNDING = "rounding";

interface Charge {
  name: string;
  percent: number;
  /** The start of the reason. */
  what: string;
  isCausedBy: (test: TestScore) => boolean;
}

const CHARGES: readonly Charge[] = [
  {
    name: SAFETY,
    percent: SAFETY_PERCENT,
    what: "A run broke a safety law",
    isCausedBy: ({ penalizedBy }) => penalizedBy?.because === "safety",
  },
  ...FAMILIES.map((family): Charge => ({
    name: family,
    percent: FAMILY_PERCENT,
    what:
      family === UNCHECKED
        ? "A run broke a law that the course's own tests don't check"
        : `An extra run with ${family} failed`,
    isCausedBy: ({ failedFamilies = [] }) => failedFamilies.includes(family),
  })),
];

/**
 * The percentage of the tests' points that is left if every deduction applies. It omits "lost messages", a family that
 * occurs only in grades stored by older versions.
 */
export const PERCENT_LEFT_MIN = 100 - sumBy(CHARGES, ({ name, percent }) => (name === "lost messages" ? 0 : percent));

/** Charges that only hidden tests caused become one deduction, which gives only their sum. */
export function scaleDeductions(tests: readonly NamedTestScore[]): Deduction[] {
  const tested = roundPoints(sumBy(tests, (test) => test.earned));
  const deduction = (name: string, what: string, percent: number, causes: readonly NamedTestScore[]): Deduction => ({
    name,
    points: roundPoints((tested * percent) / 100),
    reason: `${what}, which costs ${percent}% of the ${tested} points that the tests earned.`,
    tests: causes.flatMap(({ scenario }) => scenario ?? []),
  });
  const deductions: Deduction[] = [];
  let hiddenPercent = 0;
  for (const { name, percent, what, isCausedBy } of CHARGES.filter((each) => tests.some(each.isCausedBy))) {
    const causes = tests.filter((test) => isCausedBy(test) && !test.hidden);
    if (causes.length === 0) hiddenPercent += percent;
    else deductions.push(deduction(name, `${what}${describePlace(causes[0])}`, percent, causes));
  }
  deductions.push(deduction("hidden tests", "A hidden test failed", hiddenPercent, []));
  const remaining = roundPoints(tested - sumBy(deductions, ({ points }) => points));
  return [...deductions, buildRoundingDeduction(remaining)].filter(({ points }) => points > 0);
}

/**
 * Decimals would claim more precision than the seeds give. Rounding down keeps 100 for programs that pass everything.
 */
function buildRoundingDeduction(score: number): Deduction {
  const reason = `The score of ${score} is rounded down to whole points.`;
  return { name: ROUNDING, points: roundPoints(score - Math.floor(score)), reason, tests: [] };
}

/** Whether a deduction only rounds the score down. It appears on the score sheet, but isn't the program's fault. */
export function isRounding({ name }: Pick<Deduction, "name">): boolean {
  return name === ROUNDING;
}

function describePlace({ title }: NamedTestScore): string {
  return title === undefined ? "" : ` in "${title}"`;
}
