import { Positions } from "../../engine/runtime/source-map";
import { limitsOf } from "../limits";
import { makeRunawayOutcome, makeUnknownOutcome } from "./runaway";
import { outcomeWith } from "../result.fixture";

const REQUEST = { lab: "2a", scenario: "initial-election", seed: 3, edits: "", trace: "never" as const };
/** Maps line 1 of the script to line 1 of raft.ts. */
const MAP = JSON.stringify({ version: 3, sources: ["submission:raft.ts"], names: [], mappings: "AAAA" });
const positions = new Positions(MAP);

test("an infinite loop is reported with its server, time and location", () => {
  const location = { server: 1, atUs: 312_000, frames: ["at spin (submission.js:1:1)"] };
  const { verdict, token, violation } = makeRunawayOutcome(REQUEST, "cpu", location, positions, limitsOf(1_024));
  expect({ verdict, token }).toEqual({ verdict: "fail", token: "2a/initial-election/3" });
  expect(violation).toMatchObject({
    law: "endless-event",
    servers: [1],
    atUs: 312_000,
    frames: ["at spin (raft.ts:1)"],
    what: "S1 is stuck in spin (raft.ts:1) and never finishes handling an event.",
  });
});

test("without a stack sample, the message reports only what is known", () => {
  const early = makeRunawayOutcome(REQUEST, "cpu", { server: 1, atUs: 5 }, positions, limitsOf(1_024));
  expect(early.violation!.what).toBe("S1 is stuck and never finishes handling an event.");
  const moving = makeRunawayOutcome(REQUEST, "cpu", { server: 1, atUs: 5, goesOn: true }, positions, limitsOf(1_024));
  expect(moving.violation!.what).toBe("The run took more than 5 s of CPU time. S1 was running when it was stopped.");
  expect(early.violation!.often).toMatch(/^an endless loop/);
  const blind = makeRunawayOutcome(REQUEST, "memory", undefined, positions, limitsOf(1_024));
  expect(blind.violation).toMatchObject({ servers: [], what: "The run exceeded the memory limit." });
});

test("a timeout in an event that may yet end blames no line, and no single cause", () => {
  const location = { server: 1, atUs: 5, frames: ["at spin (submission.js:1:1)"], goesOn: true as const };
  const { violation } = makeRunawayOutcome(REQUEST, "cpu", location, positions, limitsOf(1_024));
  expect(violation!.often).toContain("can't tell");
  expect(violation!.frames).toEqual([]);
  expect(makeRunawayOutcome(REQUEST, "memory", location, positions, limitsOf(1_024)).violation!.frames).toHaveLength(1);
});

test("a failure that doesn't reproduce gets the verdict unknown", () => {
  expect(makeUnknownOutcome("memory", outcomeWith())).toMatchObject({
    verdict: "unknown",
    reason: "The run used too much memory once, but not when it was repeated on its own.",
  });
});
