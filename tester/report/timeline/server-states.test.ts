import { NO_EXPLANATION } from "../../explain/diagnosis";
import { RULES } from "../../explain/raft/rule";
import { TraceBuilder } from "../../explain/raft/trace-builder.fixture";
import { FAILED } from "../../run/result.fixture";
import type { NarrativeStep } from "../narrative/step";
import { withDisk } from "./page-content";

test.each([
  ["saved-before-answered", { server: 0, first: 1, terms: [1, 2] }],
  ["one-vote-a-term", undefined],
] as const)("the step of another mistake has the saved log only if it is about saving: %s", (rule, disk) => {
  const trace = new TraceBuilder(3, "2c");
  trace.save(0, 2, { log: [1, 2] });
  const { n, atUs } = trace.events.at(-1)!;
  const otherMistake = { rule, ...RULES[rule], servers: [0], n, atUs, what: "" };
  const diagnosis = { ...NO_EXPLANATION, otherMistake, readAgain: "" };
  const step = { kind: "mistake", n, atUs } as NarrativeStep;
  expect(withDisk(step, trace.events, { run: FAILED, diagnosis }).disk).toEqual(disk);
});
