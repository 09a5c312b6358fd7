/**
 * Tests audits with whole programs: an audit exposes a bug that a passing run missed, and replays like any other run.
 */
import { findScenario, labPart } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { TraceEvent } from "../../../tester/engine/trace/event";
import { diagnose } from "../../../tester/explain/explainers";
import { describeAudit } from "../../../tester/report/audit-note";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { simulate } from "../../../tester/extra-runs/kinds";
import { runOnce } from "../../../tester/run/run-once";
import { SearchBudget } from "../../../tester/extra-runs/search/budget";
import { shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { parseToken } from "../../../tester/course/token";
import { allMutants, allVariants, bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";

const LATE_SAVE = allMutants.find(({ name }) => name === "own-entry-saved-after-it-is-applied")!;
const RESTART = { lab: "2c", scenario: "servers-restart", seed: 1, edits: "", trace: "never" } as const;

const lastApply = (events: readonly TraceEvent[]) => events.filter(({ kind }) => kind === "apply").at(-1)!;
const load = async (changed: Changed, lab: string) => new LoadedProgram(await buildProgram(changed, labPart(lab).role));

test("an audit fails a passing run, and its token replays and is diagnosed", async () => {
  const program = await load(LATE_SAVE, "2c");
  expect((await handleRequest(program, RESTART)).outcome.verdict).toBe("pass");
  const { outcome } = await handleRequest(program, { ...RESTART, followUpPlan: QUICK_FOLLOW_UPS });
  expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "same-command-same-index" } });
  expect(outcome.token).toMatch(/^2c\/servers-restart\/1\+a\d+\.\d-\d$/);
  const again = await runOnce(program, findScenario("2c", "servers-restart")!, 1, outcome.edits);
  expect(again.outcome.traceHash).toBe(outcome.traceHash);
  expect(diagnose(again.trace.events, outcome.violation!).broken[0].rule).toBe("saved-before-answered");
  expect(describeAudit(outcome)).toMatch(/from \d\.\d+ s, the tester cut power to .* S\d and S\d first/);
});

test("the bug is also found when the saved state can't be parsed", async () => {
  const backwards = (text: string) => `[...${text}].reverse().join("")`;
  const changes = [
    ...LATE_SAVE.changes,
    { find: "this.persister.save(state,", replace: `this.persister.save(${backwards("state")},` },
    { find: "JSON.parse(state)", replace: `JSON.parse(${backwards("state")})` },
  ];
  const { outcome } = await handleRequest(await load({ ...LATE_SAVE, changes }, "2c"), {
    ...RESTART,
    followUpPlan: QUICK_FOLLOW_UPS,
  });
  expect(outcome.violation?.law).toBe("same-command-same-index");
});

test("an audit shrinks to a smaller one that fails the same way", async () => {
  const program = await load(LATE_SAVE, "2c");
  const { outcome } = await handleRequest(program, {
    ...RESTART,
    scenario: "reliable-churn",
    followUpPlan: QUICK_FOLLOW_UPS,
  });
  const budgets = [new SearchBudget(40, { costOf: () => 1 })];
  const { original, counterexample } = await shrinkRun(outcome, {
    run: (request) => handleRequest(program, request),
    budgets,
  });
  expect(counterexample!.messages).toBeLessThan(original.runSize!.delivered / 2);
  const again = await handleRequest(program, { ...parseToken(counterexample!.reply.outcome.token)!, trace: "never" });
  expect(again.outcome.violation?.law).toBe("same-command-same-index");
});

test.each([
  ["2d", "install-after-crash"],
  ["3b", "retry-over-a-snapshot"],
])("a power cut simulated from the saves of %s/%s matches a full replay of its token", async (lab, name) => {
  const program = await load(REFERENCE, lab);
  const scenario = findScenario(lab, name)!;
  const { events } = (await runOnce(program, scenario, 1, "")).trace;
  const { n } = lastApply(events);
  const quick = await simulate(program, scenario, 1, `a${n}.2-0`, { beforePowerCut: events });
  const { outcome, trace } = await runOnce(program, scenario, 1, `a${n}.2-0`);
  expect(outcome).toMatchObject({ verdict: "pass", traceHash: quick.trace.hash() });
  expect(trace.events.slice(1, n + 1)).toEqual(events.slice(1, n + 1));
  expect(trace.events.slice(n + 1).filter(({ kind }) => kind === "boot")[0]).toMatchObject({ server: 2 });
  expect(lastApply(trace.events).n).toBeGreaterThan(n);
});

const background = allVariants.find(({ folder }) => folder?.endsWith("background-saves"))!;

test.each([
  ["a", background, "2c", "crash-around-save"],
  ["i", REFERENCE, "2b", "stale-append-replies"],
  ["i", REFERENCE, "3a", "late-requests"],
  ["i", bankOf("vr").variants[0], "vr-2", "servers-restart"],
  ["a", bankOf("px").variants[0], "px-2", "servers-restart"],
])("a correct program passes an audit at any event: %s, case %#", async (letter, changed, lab, name) => {
  const program = await load(changed, lab);
  const scenario = findScenario(lab, name)!;
  const { length } = (await runOnce(program, scenario, 1, "")).trace.events;
  for (let step = 0; step <= 6; step++) {
    const edits = `${letter}${Math.floor((length * step) / 6)}.${step % 3}`;
    const { outcome } = await runOnce(program, scenario, 1, edits);
    expect([edits, outcome.verdict]).toEqual([edits, "pass"]);
    if (step < 6) expect(outcome.auditedAtUs).toBeDefined();
  }
});

test("follow-ups can stop before one of them, and keep the earlier failures", async () => {
  const program = await load(LATE_SAVE, "2c");
  const followedUp = async (stopsBefore?: number) => {
    const begun: string[] = [];
    const request = { ...RESTART, followUpPlan: { audits: "all", walks: "quick", stopsBefore } } as const;
    const { outcome } = await handleRequest(program, request, undefined, (notice) => {
      if (notice.kind === "follow-up") begun.push(notice.edits);
    });
    return { outcome, begun };
  };
  const all = await followedUp();
  const throughFailure = all.begun.slice(0, all.begun.lastIndexOf(all.outcome.edits) + 1);
  expect(throughFailure.length).toBeLessThan(all.begun.length);
  expect(await followedUp(throughFailure.length + 1)).toMatchObject({
    outcome: { token: all.outcome.token, breaksSafety: true },
    begun: throughFailure,
  });
  expect(await followedUp(1)).toMatchObject({ outcome: { verdict: "pass" }, begun: [] });
});
