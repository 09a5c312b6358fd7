import { limitsOf } from "../../run/limits";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { outcomeWith } from "../../run/result.fixture";
import { crashedOutcome, runawayOutcome } from "../../run/child/runaway";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { REQUEST } from "../../run/child/stub.fixture";
import { doubtAboutProblems, doubtAboutTests, Witness } from "./witness";

const NOWHERE = { rewriteFrames: () => [] } as never;
const doubtAbout = (...runs: RunOutcome[]) => doubtAboutTests([{ runs } as ScenarioResult]);
const runaway = (excess: "cpu" | "memory") => runawayOutcome(REQUEST, excess, undefined, NOWHERE, limitsOf(512));

test("exceeded limits and crashes need a control run, but law violations don't", () => {
  expect(doubtAbout(runaway("memory"), runaway("cpu"))).toBe("time");
  expect(doubtAbout(runaway("memory"))).toBe("other");
  expect(doubtAbout(crashedOutcome(REQUEST, "SIGABRT"))).toBe("other");
  const counted = { ...runaway("cpu"), traceHash: "a".repeat(64) };
  expect(doubtAbout(counted, outcomeWith({ verdict: "pass", traceHash: "b".repeat(64) }))).toBeUndefined();
});

test("every rejection needs a control run", () => {
  const text = "The type check took too long: more than 20 s of CPU time.";
  expect(doubtAboutProblems([{ text, isOutOfTime: true }])).toBe("time");
  expect(doubtAboutProblems([{ file: "raft.ts", line: 1, text }])).toBe("other");
});

/** Returns a witness whose control runs give these results in order, and a record of which runs were checking a timeout. */
function witnessWith(...failures: (string | undefined)[]) {
  const runs: (boolean | undefined)[] = [];
  const witness = new Witness({ confinement: UNCONFINED, signal: new AbortController().signal }, async (conditions) => {
    runs.push(conditions.isAboutTime);
    await new Promise((resolve) => setImmediate(resolve));
    return failures.shift();
  });
  return { witness, runs };
}

test("only one control run precedes grading, however many callers request it", async () => {
  const { witness, runs } = witnessWith();
  await Promise.all([witness.check("here"), witness.check("here")]);
  await witness.check("here");
  expect(runs).toEqual([false]);
});

test("a control run must start after the suspect result, and waiting callers share it", async () => {
  const { witness, runs } = witnessWith();
  const first = witness.vouch("time", "here");
  await new Promise((resolve) => setImmediate(resolve));
  await Promise.all([first, witness.vouch("time", "here"), witness.vouch("time", "here")]);
  expect(runs).toEqual([true, true]);
});

test("no result is accepted after a control run fails", async () => {
  const { witness, runs } = witnessWith(undefined, "broke down");
  await witness.check("here");
  await expect(witness.vouch("other", "here")).rejects.toThrow(/^No grades were given, .* broke down: run npx/);
  await expect(witness.check("here")).rejects.toThrow(/broke down/);
  await expect(witness.vouch("other", "here")).rejects.toThrow(/broke down/);
  expect(runs).toHaveLength(2);
});
