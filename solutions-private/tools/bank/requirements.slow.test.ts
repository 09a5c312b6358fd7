/** Tests what walks demand beside progress, and their shapes and sizes. */
import { walkEventsOf } from "../../../tester/course/scenario";
import { findScenario, labPart, scenariosOf } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { DEMANDS } from "../../../tester/laws/demands";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { runOnce } from "../../../tester/run/run-once";
import { SearchBudget } from "../../../tester/extra-runs/search/budget";
import { shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { REQUIREMENTS } from "../../../tester/extra-runs/walks/requirements/list";
import { parseToken } from "../../../tester/course/token";
import { allVariants, bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Change, Changed } from "../../programs/change";
import { membersBank } from "../../programs/members/bank";
import { PROOFS } from "../../programs/story-proofs";
import { printStepListEdit } from "../../../tester/engine/trace/edit";
import { sampled } from "../../../tester/dev/sample.fixture";

const changed = (...changes: Change[]): Changed => ({ ...REFERENCE, changes });

/** Plays a few walks on three servers, until one doesn't pass. */
async function walk(source: Changed, lab: string, ending: string, draws: number) {
  const program = new LoadedProgram(await buildProgram(source, labPart(lab).role));
  const test = scenariosOf(lab).find((each) => walkEventsOf(each) > 0)!;
  for (let draw = 1; draw <= draws; draw++) {
    const { outcome } = await runOnce(program, test, 1, `g3.${draw}${ending}`, { isShared: true, skipsHash: true });
    if (outcome.verdict !== "pass") return { program, outcome };
  }
  return undefined;
}

test("ordinary walks demand every requirement, and the reference meets them", async () => {
  const spies = Object.entries(REQUIREMENTS).map(([name, each]) => ({ name, spy: jest.spyOn(each, "demand") }));
  expect(await walk(REFERENCE, "2a", "v8", 20)).toBeUndefined();
  expect(await walk(REFERENCE, "2d", "v13", 6)).toBeUndefined();
  expect(await walk(REFERENCE, "3a", "v8", 1)).toBeUndefined();
  expect(await walk(REFERENCE, "3b", "v13", 4)).toBeUndefined();
  expect(await walk(membersBank.variants[0], "6a", "v13", 3)).toBeUndefined();
  expect(spies.filter(({ spy }) => spy.mock.calls.length === 0).map(({ name }) => name)).toEqual([]);
  jest.restoreAllMocks();
});

test("every demand that isn't about safety is a requirement, unless it depends on a test's workload", () => {
  const names: Record<string, string> = { traffic: "heartbeats", "state-size": "short-log", operation: "answer" };
  const others = Object.entries(DEMANDS)
    .filter(([name, { isSafety }]) => !isSafety && !((names[name] ?? name) in REQUIREMENTS))
    .map(([name]) => name);
  const inEveryRun = ["recovery", "end"];
  expect(others.sort()).toEqual([...inEveryRun, "own", "snapshot-size", "longest-wait", "operation-speed"].sort());
});

const REPLICATE = "  private async replicate(peer: number): Promise<void> {";
const NO_REPLY = "    if (reply === undefined) {\n      this.nextIndex[peer] = Math.max(";

const backsOffTo = (capMs: number) =>
  changed(
    {
      find: REPLICATE,
      replace: `private heardAt: number[] = []; private sentAt: number[] = [];\n${REPLICATE}
        const isAway = Date.now() - (this.heardAt[peer] ??= Date.now()) > 9_000;
        if (isAway && Date.now() - this.sentAt[peer] < ${capMs}) return;
        this.sentAt[peer] = Date.now();`,
    },
    {
      find: '    if (this.killed || this.role !== "leader" || this.currentTerm !== args.term) return;\n' + NO_REPLY,
      replace: `if (reply) this.heardAt[peer] = Date.now();
        if (this.killed || this.role !== "leader" || this.currentTerm !== args.term) return;\n${NO_REPLY}`,
    },
  );

const BEATS_EVER_FASTER = changed({
  find: "this.heartbeat(), HEARTBEAT_MS)",
  replace: "this.heartbeat(), this.currentTerm > 20 ? 20 : HEARTBEAT_MS)",
});

const DROPS_SLOW_REPLIES = changed(
  { find: REPLICATE, replace: `${REPLICATE}\nconst sentAt = Date.now();` },
  { find: NO_REPLY, replace: NO_REPLY.replace("undefined", "undefined || Date.now() - sentAt > 100") },
);

const SNAPSHOTS_ONLY_WHEN_OLD = changed({
  file: "server.ts",
  find: "if (this.maxRaftState !== -1 &&",
  replace: "if (Date.now() - ((this as any).firstAt ??= Date.now()) > 20_000 && this.maxRaftState !== -1 &&",
});

const WAITS_FOR_A_SILENT_SERVER = changed({
  file: "client.ts",
  find: "return Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]);",
  replace:
    "return Promise.race([call, sleep(PATIENCE_MS).then(() => 0 as const)]).then((r) => (r === 0 ? this.ask(operation) : r));",
});

const REVIVED_BY_A_MESSAGE = changed({
  find: "    if (this.killed) return;\n    const spread",
  replace: "const spread",
});

sampled(test, 5).each([
  ["v8.kilobytes100", "2b", /^same-command-same-index$/, PROOFS["large-commands"].program],
  ["v8.absence120", "2b", /^(calm|same-term)$/, backsOffTo(9_000)],
  ["v8.backlog600", "2b", /^agreement$/, PROOFS.backlog.program],
  ["v8.losses48", "2b", /^(agreement|calm)$/, PROOFS.flapping.program],
  ["v8", "3a", /^operation$/, WAITS_FOR_A_SILENT_SERVER],
])("a walk like %s in Lab %s ends with %s", async (ending, lab, law, source) => {
  expect((await walk(source, lab, ending, 30))?.outcome.violation?.law).toMatch(law);
});

sampled(test, 2).each([
  ["v8.elections48", "2a", "traffic", "heartbeats", BEATS_EVER_FASTER],
  ["v8", "2b", "killed-is-silent", "silence", REVIVED_BY_A_MESSAGE],
  ["v8.delay60", "2b", "agreement", "slow-links", DROPS_SLOW_REPLIES],
  ["v8.restarts48", "3b", "state-size", "short-log", SNAPSHOTS_ONLY_WHEN_OLD],
])(
  "a walk like %s in Lab %s ends with %s, and its counterexample checks %s",
  async (ending, lab, law, demand, source) => {
    const { program, outcome } = (await walk(source, lab, ending, 30))!;
    expect(outcome.violation?.law).toBe(law);
    const budgets = [new SearchBudget(6, { costOf: () => 1 })];
    const { counterexample } = await shrinkRun(outcome, { run: (request) => handleRequest(program, request), budgets });
    expect(counterexample?.list.steps.at(-1)).toMatchObject({ kind: "check", demand });
  },
);

test("calm allows for a back-off of 2 s", async () => {
  expect(await walk(backsOffTo(2_000), "2b", "v8.absence20", 3)).toBeUndefined();
});

test.each(["g3.1v7.delay9", "g2.1v8.delay9", "g3.1v8.restarts9"])("%s has no verdict in Lab 2B", async (edits) => {
  const program = new LoadedProgram(await buildProgram(REFERENCE, "raft"));
  const { outcome } = await runOnce(program, findScenario("2b", "random-faults")!, 1, edits);
  expect(outcome).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("This extra run can't have") });
});

test.each([
  ["v7", true],
  ["v8", false],
])("a walk of %s repeats a server's calls to itself: %s", async (version, repeats) => {
  const source = allVariants.find(({ name }) => name === "calls-itself")!;
  const program = new LoadedProgram(await buildProgram(source, "raft"));
  const { trace, outcome } = await runOnce(program, findScenario("2a", "random-faults")!, 1, `g1.73515${version}`);
  expect(trace.events.some((event) => event.kind === "deliver" && event.copy > 0)).toBe(repeats);
  expect(outcome.verdict).toBe("pass");
});

sampled(test, 4).each([
  ["raft", "unhurried", "3a/random-faults/8108032+g3.825093v9.elections48"],
  ["px", "reference", "3b/crashes-around-saves/1204494556030269+g3.370422v9.elections48"],
  ["px", "batching", "3b/crashes-around-saves/2008633460138499+g3.25285v9.elections48"],
  ["px", "one-message-at-a-time", "3b/crashes-around-saves/8108815+g3.738538v9.elections48"],
])("a walk allows for the entries that a service has proposed in vain: %s, %s", async (protocol, name, token) => {
  const { lab, scenario, seed, edits } = parseToken(token)!;
  const source = bankOf(protocol).variants.find((each) => each.name === name)!;
  const program = new LoadedProgram(await buildProgram(source, "kv"));
  const { outcome } = await runOnce(program, findScenario(lab, scenario)!, seed, edits, { isShared: true });
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
});

test("an audit that begins in the instant of a walk's kill demands nothing of a killed server", async () => {
  const source = bankOf("vr").variants.find(({ name }) => name === "batches")!;
  const program = new LoadedProgram(await buildProgram(source, "raft"));
  const test = findScenario("vr-2", "random-faults-with-snapshots")!;
  const { outcome } = await runOnce(program, test, 7844107027094763, "g3.301966v9,i2814.0-1");
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
});

test("a killed server's replies reach nobody", async () => {
  const source = changed({
    find: "  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {",
    replace: "  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {\nif (this.killed) return null as never;",
  });
  expect(await walk(source, "2b", "v8", 15)).toBeUndefined();
});

test("a list's final check counts as skipped if elections leave it nothing to count", async () => {
  const resigns = changed({
    find: "this.heartbeat(), HEARTBEAT_MS)",
    replace: "this.becomeFollower(this.currentTerm + 1), HEARTBEAT_MS)",
  });
  const steps = [{ kind: "check" as const, demand: "heartbeats" as const, nodes: [0, 1, 2], apart: [] }];
  const edits = printStepListEdit({ servers: 3, snapshotBytes: 0, steps });
  const outcomeOf = async (source: Changed) => {
    const program = new LoadedProgram(await buildProgram(source, "raft"));
    return (await runOnce(program, findScenario("2a", "random-faults")!, 1, edits)).outcome;
  };
  expect(await outcomeOf(REFERENCE)).toMatchObject({ verdict: "pass", skippedSteps: 0 });
  expect(await outcomeOf(resigns)).toMatchObject({ verdict: "pass", skippedSteps: 1 });
});
