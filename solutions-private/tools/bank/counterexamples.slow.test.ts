/** Tests lists of steps with whole programs: a wrong one gets a short list, and a correct one passes every list. */
import { findScenario, labPart } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { randomnessOf } from "../../../tester/engine/sim/random";
import { printStepListEdit } from "../../../tester/engine/trace/edit";
import type { TraceEvent } from "../../../tester/engine/trace/event";
import { FINAL_CHECK } from "../../../tester/engine/trace/steps";
import { Trace } from "../../../tester/engine/trace/trace";
import { withPool } from "../../../tester/run/child/with-pool";
import { runOnce } from "../../../tester/run/run-once";
import { shrinkBudget, shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { isListable } from "../../../tester/extra-runs/search/shrink/first-lists";
import { recordSteps } from "../../../tester/extra-runs/search/shrink/recorder";
import { allMutants, allVariants, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { editedList, listOfRun } from "./edited-lists.fixture";
import { PROOFS } from "../../programs/story-proofs";

const named = (wanted: string) => [...allMutants, ...allVariants].find(({ name }) => name === wanted)!;
const edited = (program: Changed, find: string, replace: string) => ({
  ...program,
  changes: [...program.changes, { find, replace }],
});

const COUNTS_OLD_VOTES = named("stale-vote-replies-counted");
const TIMEOUT = "t0.0.5000.send.requestVote.";
const LATE_VOTE = `2a/initial-election/1+y3.0.4_${TIMEOUT}_q1.0.requestVote.1.0_${TIMEOUT}_r0.1.requestVote.2.0`;

async function play(program: Changed, token: string) {
  const { lab, scenario, seed, edits } = parseToken(token)!;
  const loaded = new LoadedProgram(await buildProgram(program, labPart(lab).role));
  return runOnce(loaded, findScenario(lab, scenario)!, seed, edits);
}

async function shrink(program: Changed, token: string, work = 200_000) {
  const options = { jobs: 1, signal: new AbortController().signal };
  return withPool(await buildProgram(program, "raft"), options, (run) =>
    shrinkRun(parseToken(token)!, { run, budgets: [shrinkBudget(work)] }),
  );
}

test("a stored list fails with other timeouts too, and applies in full after the fix", async () => {
  const slower = edited(COUNTS_OLD_VOTES, "TIMEOUT_MAX_MS = 500", "TIMEOUT_MAX_MS = 1500");
  for (const wrong of [COUNTS_OLD_VOTES, slower])
    expect((await play(wrong, LATE_VOTE)).outcome.violation?.law).toBe("elected-by-a-majority");
  expect((await play(REFERENCE, LATE_VOTE)).outcome).toMatchObject({ verdict: "pass", skippedSteps: 0 });
});

test("a failure on a secret seed shrinks to a few messages on a public one", async () => {
  const { counterexample, isComplete } = await shrink(
    named("own-vote-not-saved"),
    "2c/random-faults/987654321+g3.17v15",
  );
  expect(isComplete).toBe(true);
  expect(counterexample).toMatchObject({ list: { servers: 3 } });
  expect(counterexample!.messages).toBeLessThanOrEqual(8);
  expect((await play(REFERENCE, counterexample!.reply.outcome.token)).outcome.verdict).toBe("pass");
});

test("heartbeats that are too frequent get a counterexample, whatever the words of the limit", async () => {
  const eager = edited(REFERENCE, "HEARTBEAT_MS = 100", "HEARTBEAT_MS = 10");
  const { original, counterexample } = await shrink(eager, "2a/heartbeats/1");
  expect(counterexample!.list.steps.at(-1)).toMatchObject({ kind: "check", demand: "heartbeats" });

  const violation = original.outcome.violation!;
  const events = Trace.parse(original.trace!).events;
  const reworded = events.map((event) => (event.kind === "unmet" ? { ...event, expected: "", got: "" } : event));
  expect(isListable({ events: reworded, violation })).toBe(true);
  expect(isListable({ events, violation: { traffic: { bound: "upper" } } })).toBe(false);
});

test("a stuck run ends with its whole time limit, also if the budget runs out", async () => {
  const { counterexample, isComplete } = await shrink(
    PROOFS["half-caught-up"].program,
    "2b/basic-agreement/1+q60.1.caught-up.silence",
    10_000,
  );
  expect(isComplete).toBe(false);
  const { events } = Trace.parse(counterexample!.reply.trace!);
  const start = events.find((event) => event.kind === "step" && event.text === FINAL_CHECK)!;
  expect(events.at(-1)).toMatchObject({ kind: "unmet", demand: "agreement" });
  expect(events.at(-1)!.atUs - start.atUs).toBeGreaterThan(5_000_000);
});

test.each([
  ["a restart in Lab 2B", "2b/basic-agreement/1+y3.0.2_x0_b0"],
  ["a command in Lab 2A", "2a/initial-election/1+y3.0.1_c0.1.0"],
  ["a message that was never sent", "2a/initial-election/1+y3.0.1_q1.0.requestVote.0.0"],
  ["a server that doesn't exist", "2a/initial-election/1+y3.0.1_x9"],
  ["a check of a minority", "2a/initial-election/1+y3.0.1_eprogress.0."],
  ["a step after the check", "2a/initial-election/1+y3.0.2_eprogress.0-1-2._x0"],
  ["a timer that doesn't fire in time", "2a/initial-election/1+y3.0.2_t0.0.30.send.requestVote._x1"],
  ["an operation that the service lacks", "3a/basic/1+y3.0.2_n3._o3.pop.-5b5d."],
])("%s is skipped", async (_, token) => {
  expect((await play(REFERENCE, token)).outcome).toMatchObject({ verdict: "pass", skippedSteps: 1 });
});

test.each([REFERENCE, named("ready-loop")])("a list that goes by the clock repeats a run of $name", async (program) => {
  const { trace } = await play(program, "2c/servers-restart/1+g3.4v15");
  const { steps } = recordSteps(trace.events, "clock");
  const copy = await play(
    program,
    `2c/servers-restart/1+${printStepListEdit({ servers: 3, snapshotBytes: 0, steps })}`,
  );
  const changesIn = ({ events }: Trace) =>
    events.flatMap((event) =>
      event.kind === "state"
        ? `S${event.server} in ${event.term}`
        : event.kind === "apply"
          ? `S${event.server} at ${event.index}`
          : [],
    );
  const byServer = (a: string, b: string) => Number(a[1]) - Number(b[1]);
  // Servers that act at the same instant may trade places.
  expect(changesIn(copy.trace).sort(byServer)).toEqual(changesIn(trace).sort(byServer));
});

/** Returns the messages that overtook a timer, although it was overdue at an input that came before they were sent. */
function overtaking(events: readonly TraceEvent[]): TraceEvent[] {
  const timers: Map<number, { dueUs: number; overdueAt?: number }>[] = [];
  const sentAt = new Map<string, number>();
  const paused = new Set<number>();
  return events.filter((event) => {
    if (event.kind === "boot") timers[event.server] = new Map();
    if (event.kind === "arm") timers[event.server].set(event.timer, { dueUs: event.atUs + event.delayUs + 2_000 });
    if (event.kind === "disarm" || event.kind === "fire") timers[event.server].delete(event.timer);
    if (event.kind === "send" || event.kind === "answer") sentAt.set(`${event.call} ${event.to}`, event.n);
    if (event.kind === "pause") paused.add(event.server);
    if (event.kind === "resume" || event.kind === "boot") paused.delete(event.server);
    if ((event.kind !== "deliver" && event.kind !== "return") || paused.has(event.server)) return false;
    const overdue = [...timers[event.server].values()].filter(({ dueUs }) => dueUs < event.atUs);
    for (const timer of overdue) timer.overdueAt ??= event.n;
    return overdue.some(({ overdueAt }) => overdueAt! < sentAt.get(`${event.call} ${event.server}`)!);
  });
}

test.each([
  ["prevote", "2c"],
  ["set-interval-ticker", "2d"],
  ["lease-reads", "3a"],
])("%s passes randomly edited lists in Lab %s, whose timers keep Node's order", async (name, lab) => {
  const loaded = new LoadedProgram(await buildProgram(named(name), labPart(lab).role));
  const scenario = findScenario(lab, "random-faults")!;
  const rng = randomnessOf(1).stream("edits");
  for (let seed = 1; seed <= 4; seed++) {
    const walk = await runOnce(loaded, scenario, seed, `g3.${seed}v15`, { skipsHash: true });
    const edits = printStepListEdit(editedList(listOfRun(walk.trace.events, rng), rng));
    const { outcome, trace } = await runOnce(loaded, scenario, seed, edits, { skipsHash: true });
    expect(outcome.verdict === "pass" || outcome.token).toBe(true);
    expect(overtaking(trace.events)).toEqual([]);
  }
});
