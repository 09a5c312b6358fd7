/**
 * The deductions of `safetyCap: "scale"`. Each is a percentage of what the tests earned, so differences between
 * programs survive it.
 */
import { sumBy } from "../base/sum";
import type { Deduction, NamedTestScore } from "./deduction";
import { FAMILIES, UNCHECKED } from "./families";
import { roundPoints } from "./round-points";
import type { TestScore } from "./test-score";

const SAFETY_PERCENT = 10;

/**
 * A family may fail under one salt and pass under another. Two such families together still move fewer than five
 * points.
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

/** The percentage of the tests' points that is left after all deductions. Only stored grades have "lost messages". */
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
    else deductions.push(deduction(name, `${what}${placeOf(causes[0])}`, percent, causes));
  }
  deductions.push(deduction("hidden tests", "A hidden test failed", hiddenPercent, []));
  const left = roundPoints(tested - sumBy(deductions, ({ points }) => points));
  return [...deductions, roundingDown(left)].filter(({ points }) => points > 0);
}

/**
 * Decimals would claim more precision than the seeds give. Rounding down keeps 100 for programs that pass everything.
 */
function roundingDown(score: number): Deduction {
  const reason = `The score of ${score} is rounded down to whole points.`;
  return { name: ROUNDING, points: roundPoints(score - Math.floor(score)), reason, tests: [] };
}

/** Rounding is a line of the sum, but no fault of the program. */
export function isRounding({ name }: Pick<Deduction, "name">): boolean {
  return name === ROUNDING;
}

function placeOf({ title }: NamedTestScore): string {
  return title === undefined ? "" : ` in "${title}"`;
}
