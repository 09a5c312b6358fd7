/** Says in sentences how the results of a submission's tests differ between two gradings. */
import { indexBy } from "../../base/index-by";
import { counted } from "../../base/text/counted";
import type { Deduction } from "../../score/part-score";
import { LAB_POINTS } from "../../score/round-points";
import type { Grade, LabGrade, TestGrade } from "../result";
import { deductionsInWords, deductionsOf } from "../sheet";

/** @param testsMax how many tests to name in each lab part */
export function describeTestChanges(before: Grade, after: Grade, testsMax: number): string[] {
  const old = indexBy(before.labs, "lab");
  const gone = before.labs.filter(({ lab }) => !after.labs.some((each) => each.lab === lab));
  const weightChanges = after.labs.flatMap(({ lab }) => {
    const [was, is] = [before, after].map(({ worth }) => worth?.[lab] ?? LAB_POINTS);
    return was === is || !old.has(lab)
      ? []
      : [`Lab ${lab.toUpperCase()} was worth ${was} points and is now worth ${is}.`];
  });
  return [
    ...after.labs.flatMap((lab) => describeLabChange(old.get(lab.lab), lab, testsMax)),
    ...gone.map(({ lab }) => `Lab ${lab.toUpperCase()} is no longer graded.`),
    ...weightChanges,
  ];
}

function describeLabChange(before: LabGrade | undefined, after: LabGrade, testsMax: number): string[] {
  const { lab } = after;
  if (before === undefined) return [`Lab ${lab.toUpperCase()} wasn't graded before.`];
  if (after.isByHand && !before.isByHand) return [`Lab ${lab.toUpperCase()} is now graded by hand.`];
  if (before.status !== after.status)
    return [`Lab ${lab.toUpperCase()} was ${describeStatus(before)} and is now ${describeStatus(after)}.`];
  const now = new Set(after.tests.map(({ scenario }) => scenario));
  const gone = before.tests.filter(({ scenario, earned }) => !now.has(scenario) && earned > 0);
  const tests = [
    ...describeChangedTests(before, after),
    ...gone.map(({ scenario, earned }) => `${lab}/${scenario} was removed. It had earned ${earned} points.`),
  ];
  const rest = tests.length > testsMax ? [`${counted(tests.length - testsMax, "more test")} changed.`] : [];
  const maximum = `Lab ${lab.toUpperCase()} now has ${after.points} points instead of ${before.points}.`;
  const isOnlyMaximum = tests.length === 0 && before.points !== after.points;
  return [
    ...describeDeductionChanges(before, after),
    ...tests.slice(0, testsMax),
    ...rest,
    ...(isOnlyMaximum ? [maximum] : []),
  ];
}

function describeDeductionChanges(before: LabGrade, after: LabGrade): string[] {
  const [was, is] = [before, after].map(deductionsOf);
  const isIn = (all: readonly Deduction[], { name, points }: Deduction): boolean =>
    all.some((each) => each.name === name && each.points === points);
  const gone = was.filter(({ name }) => is.every((each) => each.name !== name));
  return [
    ...deductionsInWords({ ...after, deductions: is.filter((each) => !isIn(was, each)) }),
    ...gone.map(({ name }) => `Lab ${after.lab.toUpperCase()} no longer has the deduction "${name}".`),
  ];
}

function describeStatus({ status, because }: LabGrade): string {
  const word = { graded: "graded", rejected: "rejected", "not-run": "not run", fault: "ungraded" }[status];
  return because === undefined ? word : `${word} (${because.replace(/\.$/, "")})`;
}

/** Tests whose losses changed most come first, because points that move between passing tests explain nothing. */
function describeChangedTests(before: LabGrade, after: LabGrade): string[] {
  const old = indexBy(before.tests, "scenario");
  const lossOf = (test?: TestGrade): number => (test === undefined ? 0 : test.points - test.earned);
  const weightOf = (test: TestGrade): number => Math.abs(lossOf(test) - lossOf(old.get(test.scenario)));
  const hasChanged = (test: TestGrade, was?: TestGrade): boolean =>
    was?.earned !== test.earned || was.verdict !== test.verdict || was.points !== test.points;
  return after.tests
    .filter((test) => hasChanged(test, old.get(test.scenario)))
    .sort((a, b) => weightOf(b) - weightOf(a))
    .map((test) => describeChangedTest(after.lab, old.get(test.scenario), test));
}

function describeChangedTest(lab: string, before: TestGrade | undefined, after: TestGrade): string {
  const name = `${lab}/${after.scenario}`;
  if (before === undefined) return `${name} is a new test: ${after.verdict}.`;
  const failure = after.failure ?? before.failure;
  const tokenSuffix = failure === undefined ? "" : ` (${failure.token})`;
  const worth =
    before.points === after.points ? "" : ` It was worth ${before.points} points and is now worth ${after.points}.`;
  const isWarned = after.warnings?.some(({ law }) => law !== undefined && law === before.failure?.violation.law);
  const verdict = after.verdict === "pass" && isWarned ? "only a warning" : after.verdict;
  if (before.earned === after.earned && before.verdict !== after.verdict)
    return `${name} changed from ${before.verdict} to ${verdict}${tokenSuffix}, but earns the same points.${worth}`;
  return `${name} changed from ${before.verdict} with ${before.earned} points to ${verdict} with ${after.earned}${tokenSuffix}.${worth}`;
}
