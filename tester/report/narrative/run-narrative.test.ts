import { runReportOf } from "../../explain/wording/failure";
import type { Broken } from "../../explain/diagnosis";
import type { Violation } from "../../laws/violation";
import { FAILED, VIOLATION } from "../../run/result.fixture";
import { RunBuilder } from "../cluster-view/run.fixture";
import { renderRunSvg } from "../timeline/run-svg";
import { findOpeningStep } from "../timeline/steps";
import { buildRunNarrative } from "./run-narrative";
import { renderStepLines } from "./narrative-text";

/** Tells a run that ends in a violation. */
function tell({ events }: RunBuilder, violation: Partial<Violation> = {}, cause?: Partial<Broken>) {
  const { n, atUs } = events[events.length - 1];
  const outcome = {
    ...FAILED,
    violation: { ...VIOLATION, n, atUs, ...violation },
    stats: { ...FAILED.stats, servers: 3 },
  };
  const rule = { rule: "a-rule", words: "a rule", source: "", servers: [1], n, atUs, what: "S1 errs" };
  const diagnosis = { broken: cause ? [{ ...rule, ...cause }] : [], waiting: [], hidden: [], readAgain: "" };
  const runReport = runReportOf(outcome, diagnosis);
  const told = buildRunNarrative(runReport, events);
  return { ...told, runReport, texts: told.steps.map(({ text }) => text), kinds: told.steps.map(({ kind }) => kind) };
}

/** Lets a timer of a server fire, with these effects. Returns the number of the last one. */
function turn(run: RunBuilder, server: number, ...effects: object[]): number {
  const all = [{ kind: "fire", timer: 99 }, ...effects].map((each) => ({ ...each, server }));
  run.wait(1).add(...(all as Parameters<RunBuilder["add"]>));
  return run.events.length - 1;
}

function applies(run: RunBuilder, server: number, command: string, index = 1): number {
  return turn(run, server, { kind: "apply", index, command: `"${command}"` });
}

/** Returns what the story says that the tester did between two conflicting applies. */
function faultsOf(act: (run: RunBuilder) => unknown) {
  const run = new RunBuilder();
  applies(run, 2, "a");
  act(run.wait(1));
  applies(run, 0, "b");
  return tell(run).steps.at(-1)!.faults;
}

test("a story has the earlier event that the broken rule refers to, and the history of its entry", () => {
  const run = new RunBuilder();
  const earlier = applies(run, 1, "first", 5);
  applies(run, 2, "other", 7);
  const n = applies(run, 1, "second", 6);
  applies(run, 0, "b");
  const told = (cause: Partial<Broken>) => tell(run, {}, { n, ...cause }).texts.join(" ");
  expect(told({})).not.toMatch(/first|other/);
  expect(told({ earlier })).toContain('S1 applies "first" at index 5.');
  expect(told({ index: 7 })).toContain('S2 applies "other" at index 7.');
});

test("a failure of progress follows the entry that was owed, and its page opens at the end", () => {
  const run = new RunBuilder();
  for (const index of [51, 52, 93])
    run
      .wait(1)
      .add(
        { kind: "start", server: 1, command: `"c${index}"` },
        { kind: "started", server: 1, index, term: 1, isLeader: true },
      );
  const n = applies(run, 2, "a");
  run.wait(5_000).add({ kind: "unmet", demand: "agreement", servers: [0], expected: "", got: "" });
  const { texts, steps } = tell(run, { law: "agreement", debt: { sinceUs: 0, index: 52 } }, { n, isHint: true });
  expect(texts.filter((text) => text.includes("owed"))).toEqual([
    expect.stringMatching(/index 52.* The entry at index 52 is owed\.$/),
  ]);
  expect(findOpeningStep(steps)).toBe(steps.length - 1);
});

test("a story shows a kill", () => {
  expect(faultsOf((run) => run.add({ kind: "kill", server: 0 }))?.text).toBe("S0 gets kill().");
});

test("a story has the cause, the event that the failure contradicts and the failure, and at most ten steps", () => {
  const run = new RunBuilder();
  applies(run, 2, "a");
  const others = Array.from({ length: 30 }, (_, i) => applies(run, 1, "x", i + 2));
  applies(run, 0, "b");
  const { texts, kinds } = tell(run, { servers: [2, 0] }, { n: others[20] });
  expect(texts.length).toBeLessThanOrEqual(10);
  expect(texts).toContain('S2 applies "a" at index 1.');
  expect(texts[kinds.indexOf("cause")]).toBe('S1 applies "x" at index 22.');
  expect([kinds.at(-1), texts.at(-1)]).toEqual(["violation", 'S0 applies "b" at index 1, where S2 applied "a".']);
});

test("the terminal and the animation show the same steps, and call an unproven cause likely", () => {
  const run = new RunBuilder();
  const n = applies(run, 2, "a");
  applies(run, 0, "b");
  const { steps, runReport } = tell(run, {}, { n, isHint: true });
  expect(renderStepLines(steps, 100).join("\n")).toContain('▲ Likely cause: S2 applies "a" at index 1.');
  const { svg } = renderRunSvg({ runReport, events: run.events, impl: "starter" });
  expect(svg).toContain("Likely cause");
  expect(svg).toContain("S1 errs.");
});

test("faults are told between the steps, and only if they last", () => {
  expect(faultsOf((run) => run.fault({ verb: "disconnect", nodes: [1] }))!.text).toBe("Only S1 is cut off.");
  expect(
    faultsOf((run) => [run.fault({ verb: "disconnect", nodes: [1] }), run.fault({ verb: "heal" })]),
  ).toBeUndefined();
  expect(faultsOf((run) => run.fault({ verb: "hold", messages: "answers" }))!.text).toBe(
    "The network holds back answers.",
  );
});

test("a one-way cut, a pause and a crash are drawn", () => {
  expect(faultsOf((run) => run.fault({ verb: "cut", link: [0, 1] }))).toMatchObject({
    text: "The network cuts S0 → S1.",
    arrows: [{ from: 0, to: 1, look: "cut" }],
  });
  const crash = { kind: "crash", server: 2, incarnation: 1, kept: 0, cut: 2 } as const;
  expect(faultsOf((run) => run.add({ kind: "pause", server: 1 } as never, crash))).toMatchObject({
    text: "S1 is paused. S2 crashes mid-event.",
    signs: [
      { node: 1, text: "‖" },
      { node: 2, text: "↯" },
    ],
  });
});

test("a story has the stall that a failure continues, and the snapshot that its server applied", () => {
  const run = new RunBuilder();
  turn(run, 1, { kind: "applySnapshot", index: 4, term: 1, data: "" });
  turn(run, 1, { kind: "stall", stall: 1, place: "raft.go:7" });
  run.add({ kind: "unstall", server: 1, stall: 1 } as never, { kind: "state", server: 1, term: 1, isLeader: true });
  expect(tell(run).texts.join(" ")).toMatch(/snapshot up to index 4.*stalled at raft.go:7.*goroutine from step \d/);
});

test("a step doesn't refer to one that was left out", () => {
  const run = new RunBuilder();
  turn(run, 1, { kind: "stall", stall: 1, place: "raft.go:7" });
  run.add({ kind: "unstall", server: 1, stall: 1 } as never, { kind: "state", server: 1, term: 1, isLeader: true });
  const { texts, textsWithout } = tell(run);
  const stallStep = 1 + texts.findIndex((text) => text.includes("stalled at"));
  expect(textsWithout!(stallStep - 1).at(-1)).toContain(`the stalled goroutine from step ${stallStep}`);
  expect(textsWithout!(stallStep).at(-1)).toContain("the stalled goroutine and");
});

test("an unmarked frame is no likely cause, but a step down after it is if no election comes", () => {
  const suspectFor = (demand: "leader" | "agreement", isUnmarked: boolean) => {
    const run = new RunBuilder();
    const n = turn(run, 0);
    turn(run, 0, { kind: "state", term: 2, isLeader: false });
    run.add({ kind: "unmet", demand, servers: [0], expected: "", got: "" });
    const { steps } = buildRunNarrative(tell(run).runReport, run.events, { site: { n, isUnmarked } as never });
    return steps.find(({ kind }) => kind === "suspect")?.text;
  };
  expect(suspectFor("leader", true)).toBe("S0 steps down in term 2.");
  expect(suspectFor("agreement", true)).toBeUndefined();
  expect(suspectFor("agreement", false)).toContain("sends nothing");
});

test("the story of a clerk that waits has the start of its operation", () => {
  const run = new RunBuilder();
  run.add({ kind: "invoke", server: 3, operation: 0, op: "get", key: "k" });
  run.idle(14);
  run.add({ kind: "unmet", demand: "operation", servers: [3], expected: "", got: "" });
  expect(tell(run, { servers: [3] }).texts).toContain('C0 calls get("k").');
});

test("a stale read is shown with the write that it missed, as steps and as bars", () => {
  const run = new RunBuilder();
  run.add(
    { kind: "invoke", server: 4, operation: 1, op: "put", key: "x", value: "new" },
    { kind: "ok", server: 4, operation: 1 },
  );
  run.add(
    { kind: "invoke", server: 3, operation: 2, op: "get", key: "x" },
    { kind: "ok", server: 3, operation: 2, value: "old" },
  );
  const { texts, operations } = tell(run, { servers: [3, 4], expected: '"new"' });
  expect(texts.slice(-2)).toEqual(['C1\'s put("x", "new") completes.', 'C0\'s get("x") returns "old".']);
  expect(operations!.bars).toMatchObject([
    { clerk: 4, label: 'put "new"', look: "cited" },
    { clerk: 3, label: 'get → "old"', look: "wrong" },
  ]);
});

test("evidence from a lab's law becomes a step if it refers to an event", () => {
  const run = new RunBuilder();
  const n = applies(run, 1, "a", 5);
  applies(run, 0, "b");
  const { texts } = tell(run, { evidence: ["0.660 s  a copy arrives", "9.000 s  no event is named"], evidenceAt: [n] });
  expect(texts).toContain("A copy arrives.");
  expect(texts.join()).not.toContain("no event is named");
});
