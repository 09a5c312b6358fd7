/** Tests that bugs which need a cluster at rest, or unlucky random draws, lose points in their own lab parts. */
import { walkEventsOf } from "../../tester/course/scenario";
import { findScenario, labPart } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { handleRequest } from "../../tester/extra-runs/handle-request";
import { runOnce } from "../../tester/run/run-once";
import { SearchBudget } from "../../tester/extra-runs/search/budget";
import { searchByWalks } from "../../tester/extra-runs/walks/walker";
import { Suspicions } from "../../tester/extra-runs/suspicions";
import { shrinkRun } from "../../tester/extra-runs/search/shrink/counterexample";
import { buildProgram } from "./build";
import { PROGRESS_BUGS } from "./progress-bugs";

/** Plays the bug's test as a grade does, and returns the outcome of the run that costs points, if any. */
async function grade(name: string) {
  const [lab, scenario] = PROGRESS_BUGS[name].test.split("/");
  const test = findScenario(lab, scenario)!;
  const program = new LoadedProgram(await buildProgram(PROGRESS_BUGS[name].program, labPart(lab).role));
  const options = { isShared: true, walks: "grade" } as const;
  const suspicions = new Suspicions(program, test, 1, options);
  const run =
    walkEventsOf(test) > 0
      ? (await searchByWalks(program, test, 1, { ...options, suspicions })).failed
      : await runOnce(program, test, 1, "", options);
  return { program, outcome: run?.outcome };
}

test.each(["election-jitter-drawn-once", "steps-back-over-missing-entries"])("%s fails its test", async (name) => {
  expect((await grade(name)).outcome?.violation?.law).toMatch(PROGRESS_BUGS[name].law);
});

test.each([
  ["next-index-stuck-below-match", { kind: "check", demand: "heartbeats" }],
  ["failed-call-repeated-at-once", { kind: "check", demand: "retries" }],
  ["any-later-term-restarts-timer", { kind: "hasty" }],
  ["snapshot-trigger-lost-during-build", { kind: "check", demand: "burst" }],
])("%s fails a walk, whose counterexample has the step %j", async (name, step) => {
  const { program, outcome } = await grade(name);
  expect(outcome?.violation?.law).toMatch(PROGRESS_BUGS[name].law);
  const budgets = [new SearchBudget(30, { costOf: () => 1 })];
  const { counterexample } = await shrinkRun(outcome!, { run: (request) => handleRequest(program, request), budgets });
  expect(counterexample?.list.steps).toContainEqual(expect.objectContaining(step));
});
