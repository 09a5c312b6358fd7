/** For tests: grades a lab part as the grader does, but from scripted run outcomes. */
import { tokenOf } from "../course/token";
import { addSpareSeeds, Tally } from "../run/order/tally";
import type { RunOutcome } from "../run/outcome";
import { FAILED } from "../run/result.fixture";
import { explainFailure } from "./execute/failure";
import { buildTestGrade } from "./execute/test-grade";
import { gradeSoFar } from "./execute/unit";
import { scheduleOf, type LabPlan, type PlannedTest } from "./plan";
import type { LabGrade } from "./result";

const ENDINGS = {
  pass: { verdict: "pass", violation: undefined },
  "misses its goal": { verdict: "pass", violation: undefined, goals: [{ name: "a duel", isReached: false }] },
  "reaches its goal": { verdict: "pass", violation: undefined, goals: [{ name: "a duel", isReached: true }] },
  slow: { verdict: "fail" },
  unsafe: { verdict: "fail", breaksSafety: true },
  "audit fails": { verdict: "fail", edits: "a7.0-1", followUps: 1, failedFamilies: ["crashes"] },
  "not-started": { verdict: "not-started" },
  unknown: { verdict: "unknown", violation: undefined, reason: "Nobody knows." },
} satisfies Record<string, Partial<RunOutcome>>;

/** `missing` means that time ran out before the run finished. */
export type PlayedEnding = keyof typeof ENDINGS | "missing";

function outcomeOf({ lab, name: scenario }: PlannedTest, seed: number, ending: keyof typeof ENDINGS): RunOutcome {
  const run = { ...FAILED, lab, scenario, seed, edits: "", ...ENDINGS[ending] };
  return { ...run, token: tokenOf(run) };
}

/** @param endingOf returns the outcome of each run, given the test's index, and the seed's position and value */
export function playLab(
  plan: LabPlan,
  endingOf: (test: number, position: number, seed: number) => PlayedEnding,
): LabGrade {
  const tallies = plan.tests.map(
    (test) => new Tally(test, scheduleOf(test), { stopsAt: "lost points", takesSpares: test.points > 0 }),
  );
  do {
    for (const [i, tally] of tallies.entries())
      for (let next = tally.take(); next !== undefined; next = tally.take()) {
        const ending = endingOf(i, next.position, next.seed);
        const reply = ending === "missing" ? undefined : { outcome: outcomeOf(plan.tests[i], next.seed, ending) };
        tally.recordReply(next.position, reply);
      }
  } while (addSpareSeeds(tallies));
  const results = tallies.map((tally) => tally.result());
  return gradeSoFar(
    plan,
    results.map((result) => buildTestGrade(result, plan, explainFailure(result, "starter"))),
  );
}
