import { programOf, raftWith } from "../../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../../engine/runtime/realm";
import { Tally } from "../../run/order/tally";
import { handleRequest } from "../handle-request";
import { outcomeWith, resultWith, VIOLATION } from "../../run/result.fixture";
import type { Runner } from "../../run/runner";
import { firstFailureShrinker } from "./shrink-first";

/** Each run reports a minute of CPU time, regardless of how long it takes. */
const RUN_MS = 60_000;

const SILENT = { begins: () => undefined, foundSmaller: () => undefined };

/** Returns the number of runs that the search executes for a Raft that never elects a leader. */
async function runsWithin(cpuMs: number): Promise<number> {
  const program = new LoadedProgram(await programOf({ "raft.ts": raftWith("begin() {}") }));
  let runs = -1;
  const runner: Runner = {
    async run(request) {
      runs++;
      const reply = await handleRequest(program, request);
      return { ...reply, outcome: { ...reply.outcome, cpuMs: RUN_MS } };
    },
    beside: () => runner,
    close: () => undefined,
  };
  const reply = await runner.run({ lab: "2a", scenario: "re-election", seed: 1, edits: "", trace: "always" });
  const tally = new Tally(
    { lab: "2a", name: "re-election", title: "", points: 1 },
    { seeds: [1] },
    { stopsAt: "any failure" },
  );
  const shrink = firstFailureShrinker(() => true, SILENT);
  await shrink([tally.resultOf(reply)], runner, cpuMs);
  return runs;
}

afterEach(() => jest.useRealTimers());

test("the search times out even if no run is ever scheduled", async () => {
  const stuck: Runner = { run: () => new Promise(() => undefined), beside: () => stuck, close: () => undefined };
  const shown = outcomeWith({ verdict: "fail", violation: VIOLATION, cpuMs: 1 });
  const failed = resultWith([shown], { trace: "" });
  const shrink = firstFailureShrinker(() => true, SILENT);
  expect(await shrink([failed], stuck, 20)).toBeUndefined();
});

test("shrinking stops when its CPU time is spent, and doesn't begin without time for one run", async () => {
  // On a busy machine, the wall-clock limit could end the search first.
  jest.useFakeTimers({ doNotFake: ["nextTick", "queueMicrotask", "setImmediate", "performance"] });
  expect(await runsWithin(RUN_MS / 2)).toBe(0);
  // The shrinker also records the failure, and confirms its result.
  expect(await runsWithin(3 * RUN_MS)).toBeLessThanOrEqual(3 + 2);
  expect(await runsWithin(Infinity)).toBeGreaterThan(3 + 2);
});
