import type { DemandName } from "../../engine/trace/event";
import { runReportOf } from "../../explain/run-report";
import type { Broken, Fact, KeyEvent } from "../../explain/diagnosis";
import type { Violation } from "../../laws/violation";
import { FAILED, VIOLATION } from "../../run/result.fixture";
import { RunBuilder } from "../cluster-view/run.fixture";
import { timelineReport } from "./page-content";
import { openingOf, stepsOf } from "./steps";

/** Returns the key events of a run that ends in a violation, and the step at which its page opens. */
function keyEventsOf(
  { events }: RunBuilder,
  violation: Partial<Violation>,
  cause?: Partial<Broken>,
  story: KeyEvent[] = [],
  facts: Fact[] = [],
) {
  const { n, atUs } = events[events.length - 1];
  const outcome = {
    ...FAILED,
    violation: { ...VIOLATION, n, atUs, ...violation },
    stats: { ...FAILED.stats, servers: 3 },
  };
  const rule = { rule: "a-rule", words: "a rule", source: "", servers: [1], n, atUs, what: "S1 errs" };
  const diagnosis = {
    broken: cause ? [{ ...rule, ...cause }] : [],
    facts,
    story,
    waiting: [],
    hidden: [],
    readAgain: "",
  };
  const steps = stepsOf(timelineReport({ runReport: runReportOf(outcome, diagnosis), events, impl: "starter" }).data);
  return { steps, texts: steps.map(({ text }) => text), opening: steps[openingOf(steps, events)] };
}

function timedOut(demand: DemandName = "agreement"): { run: RunBuilder; last: number } {
  const run = new RunBuilder();
  const last = run.wait(660).add({ kind: "apply", server: 1, index: 1, command: '"a"' });
  run.idle(14);
  run.add({ kind: "unmet", demand, servers: [2], expected: "", got: "" });
  return { run, last };
}

test.each([
  ["no cause is known", undefined],
  ["a hint only describes the end", { isHint: true }],
] as const)("the timeline of a timeout opens where progress stopped if %s", (_, cause) => {
  const { run, last } = timedOut();
  const { opening, steps } = keyEventsOf(run, { servers: [2] }, cause);
  expect(opening).toMatchObject({ place: last, kind: "stuck" });
  expect(opening.text).toMatch(/^S1 applies index 1: "a"\. In the 14\.\d+ s after this, nothing is applied/);
  expect(steps.length).toBeGreaterThanOrEqual(5);
});

test("progress stops at a clerk's operation, and not at the leader, if the facts are about the clerk", () => {
  const run = new RunBuilder();
  const invoked = run.add({ kind: "invoke", server: 3, operation: 0, op: "get", key: "k" });
  run.wait(400).add({ kind: "state", server: 0, term: 2, isLeader: true });
  run.idle(14);
  run.add({ kind: "unmet", demand: "operation", servers: [3], expected: "", got: "" });
  const { opening } = keyEventsOf(
    run,
    { servers: [3] },
    undefined,
    [],
    [{ kind: "no-leader-asked", text: "", nodes: [3] }],
  );
  expect(opening).toMatchObject({ place: invoked, kind: "stuck" });
  expect(opening.text).toMatch(/^C0 .* the operation doesn't return/);
});

test("a state-size failure opens at the violation, not at an idle period", () => {
  expect(keyEventsOf(timedOut("state-size").run, {}).opening.kind).toBe("violation");
});

test("the timeline of a timeout opens at its cause, if known", () => {
  const { opening, steps } = keyEventsOf(timedOut().run, {}, { n: 9 });
  expect(opening).toMatchObject({ place: 9, kind: "cause", text: "S1 errs" });
  expect(steps.map(({ kind }) => kind).filter((kind) => kind !== "event")).toEqual(["cause", "violation"]);
});

test("a long list of key events keeps ten, with the cause and the event that the last one contradicts", () => {
  const run = new RunBuilder();
  run.add({ kind: "apply", server: 2, index: 1, command: '"a"' });
  const lines = Array.from({ length: 12 }, () => ({
    n: run.wait(1).fault({ verb: "disconnect", nodes: [1] }),
    atUs: 0,
    text: "tester",
  }));
  run.add({ kind: "apply", server: 0, index: 1, command: '"b"' });
  const { texts, opening } = keyEventsOf(run, { servers: [2, 0], expected: '"a"' }, { n: 4 }, lines);
  expect(opening.kind).toBe("cause");
  expect(texts).toHaveLength(10);
  expect(texts.slice(0, 3)).toEqual(["S1 errs", 'S2 applies index 1: "a"', "S1 is cut off"]);
  expect(texts.at(-1)).toBe('S0 applies index 1: "b". Expected: "a"');
});

test("a stale read is shown with the write that it missed", () => {
  const run = new RunBuilder();
  run.add(
    { kind: "invoke", server: 4, operation: 1, op: "put", key: "x", value: "new" },
    { kind: "ok", server: 4, operation: 1 },
  );
  run.add(
    { kind: "invoke", server: 3, operation: 2, op: "get", key: "x" },
    { kind: "ok", server: 3, operation: 2, value: "old" },
  );
  expect(keyEventsOf(run, { servers: [3, 4], expected: '"new"' }).texts.slice(-2)).toEqual([
    'C1\'s put("x", "new") completes',
    'C0\'s get("x") returns "old". Expected: "new"',
  ]);
});

test("evidence from a lab's law becomes the key events if it refers to specific events", () => {
  const { run, last } = timedOut("operation");
  const evidence = ["0.000 s  C0 writes", "0.660 s  a copy of the install arrives", "9.000 s  no event is named"];
  const { texts } = keyEventsOf(run, { evidence, evidenceAt: [last - 1, last] });
  expect(texts).toContain("C0 writes");
  expect(texts.join()).not.toContain("no event is named");
});
