import { isDeepStrictEqual } from "node:util";
import type { GraderContext } from "./grader";
import type { Candidate } from "../candidate/candidate";
import { planFor, type GradingPlan } from "../plan";
import type { Grade, LabGrade, TestGrade } from "../result";
import { indexBy } from "../../base/group-by";

/** A lab part whose result changed when it was graded again. */
export interface ChangedPart {
  submission: string;
  lab: string;
  what: string;
}

/** Returns `count` evenly spaced items. */
export function sampleOf<T>(all: readonly T[], count: number): T[] {
  const taken = Math.min(count, all.length);
  return Array.from({ length: taken }, (_, i) => all[Math.floor((i * all.length) / taken)]);
}

/** Grades a sample again. The same submission, kit and seeds must give the same verdicts, messages and traces. */
export async function verify(
  sample: readonly Candidate[],
  grades: readonly Grade[],
  plan: GradingPlan,
  { execute }: Pick<GraderContext, "execute">,
  signal: AbortSignal,
): Promise<ChangedPart[]> {
  const known = indexBy(grades, "submission");
  const differences: ChangedPart[] = [];
  for (const candidate of sample) {
    for (const before of known.get(candidate.name)!.labs) {
      const lab = plan.labs.find((each) => each.lab === before.lab)!;
      // A lab part that wasn't run or ended in a fault has no grade to compare.
      if (before.status === "not-run" || before.status === "fault" || signal.aborted) continue;
      const done = await execute(candidate, planFor(candidate, lab), "", []);
      const what = done && differenceOf(before, done.result);
      if (what !== undefined) differences.push({ submission: candidate.name, lab: lab.lab, what });
    }
  }
  return differences;
}

function differenceOf(before: LabGrade, after: LabGrade): string | undefined {
  if (isDeepStrictEqual(plain(before), plain(after))) return undefined;
  const test = before.tests.find((each, i) => !isDeepStrictEqual(plain(each), plain(after.tests[i])));
  if (test === undefined) return `the status changed from ${before.status} to ${after.status}`;
  const other = after.tests.find(({ scenario }) => scenario === test.scenario);
  return `${test.scenario} changed from ${test.verdict} (${test.hash.slice(0, 12)}) to ${other?.verdict} (${other?.hash.slice(0, 12)})`;
}

/** Returns the value as the journal stores it. A machine-dependent test keeps only its verdict, points and note. */
function plain(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (_, field: Partial<TestGrade> | null) => {
    const { scenario, points, earned, verdict, note } = field ?? {};
    return scenario === undefined || note === undefined ? field : { scenario, points, earned, verdict, note };
  });
}
