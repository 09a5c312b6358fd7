import type { Fault, TraceEvent } from "../../engine/trace/event";
import { recordedFault } from "../../engine/trace/fault-text";
import { remainingSteps } from "./describe-run";

const stepsOf = (faults: Fault[]) =>
  remainingSteps(
    faults.map((fault, n) => ({ ...recordedFault(fault, 0, 3), n, atUs: n * 1_000_000 }) as TraceEvent),
    3,
  );

test("faults that change nothing aren't listed", () => {
  const steps = stepsOf([
    { verb: "heal" },
    { verb: "hold", messages: "messages" },
    { verb: "release", count: 0, messages: "messages", isAbandoned: false },
    { verb: "cut", link: [0, 1] },
    { verb: "heal" },
    { verb: "heal" },
  ]);
  expect(steps).toEqual(["3.000 s  cut S0 → S1", "4.000 s  heal all links"]);
});

test("a long list keeps the steps just before the failure", () => {
  const steps = stepsOf(
    Array.from({ length: 25 }, (_, i) => ({ verb: "network", profile: `number ${"x".repeat(i)}` })),
  );
  expect([steps[0], steps.length, steps.at(-1)]).toEqual([
    "(5 earlier lines)",
    21,
    expect.stringMatching(/^24\.000 s/),
  ]);
});
