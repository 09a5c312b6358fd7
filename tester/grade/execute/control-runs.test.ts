import { limitsOf } from "../../run/limits";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { outcomeWith } from "../../run/result.fixture";
import { makeCrashedOutcome, makeRunawayOutcome } from "../../run/child/runaway";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { REQUEST } from "../../run/child/stub.fixture";
import { controlReasonForProblems, controlReasonForTests, ControlRuns } from "./control";

const NOWHERE = { rewriteFrames: () => [] } as never;
const reasonFor = (...runs: RunOutcome[]) => controlReasonForTests([{ runs } as ScenarioResult]);
const runaway = (excess: "cpu" | "memory") => makeRunawayOutcome(REQUEST, excess, undefined, NOWHERE, limitsOf(512));

test("exceeded limits and crashes need a control run, but law violations don't", () => {
  expect(reasonFor(runaway("memory"), runaway("cpu"))).toBe("time");
  expect(reasonFor(runaway("memory"))).toBe("other");
  expect(reasonFor(makeCrashedOutcome(REQUEST, "SIGABRT"))).toBe("other");
  const counted = { ...runaway("cpu"), traceHash: "a".repeat(64) };
  expect(reasonFor(counted, outcomeWith({ verdict: "pass", traceHash: "b".repeat(64) }))).toBeUndefined();
});

test("every rejection needs a control run", () => {
  const text = "The type check took too long: more than 20 s of CPU time.";
  expect(controlReasonForProblems([{ text, isOutOfTime: true }])).toBe("time");
  expect(controlReasonForProblems([{ file: "raft.ts", line: 1, text }])).toBe("other");
});

/** Returns control runs that give these results in order, and a record of which runs were checking a timeout. */
function controlsWith(...failures: (string | undefined)[]) {
  const runs: (boolean | undefined)[] = [];
  const controls = new ControlRuns(
    { confinement: UNCONFINED, signal: new AbortController().signal },
    async (conditions) => {
      runs.push(conditions.isAboutTime);
      await new Promise((resolve) => setImmediate(resolve));
      return failures.shift();
    },
  );
  return { controls, runs };
}

test("only one control run precedes grading, however many callers request it", async () => {
  const { controls, runs } = controlsWith();
  await Promise.all([controls.check("here"), controls.check("here")]);
  await controls.check("here");
  expect(runs).toEqual([false]);
});

test("a control run must start after the suspect result, and waiting callers share it", async () => {
  const { controls, runs } = controlsWith();
  const first = controls.recheck("time", "here");
  await new Promise((resolve) => setImmediate(resolve));
  await Promise.all([first, controls.recheck("time", "here"), controls.recheck("time", "here")]);
  expect(runs).toEqual([true, true]);
});

test("no result is accepted after a control run fails", async () => {
  const { controls, runs } = controlsWith(undefined, "broke down");
  await controls.check("here");
  await expect(controls.recheck("other", "here")).rejects.toThrow(/^No grades were given, .* broke down: run npx/);
  await expect(controls.check("here")).rejects.toThrow(/broke down/);
  await expect(controls.recheck("other", "here")).rejects.toThrow(/broke down/);
  expect(runs).toHaveLength(2);
});
