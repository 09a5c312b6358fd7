/** Tests what walks demand beside progress, and their shapes and sizes. */
import { walkEventsOf } from "../../../tester/course/scenario";
import { findScenario, labPart, scenariosOf } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { runOnce } from "../../../tester/run/run-once";
import { SearchBudget } from "../../../tester/extra-runs/search/budget";
import { shrinkRun } from "../../../tester/extra-runs/search/shrink/counterexample";
import { parseToken } from "../../../tester/course/token";
import { allVariants, bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Change, Changed } from "../../programs/change";
import { membersBank } from "../../programs/members/bank";
import { WALK_PROOFS } from "../../programs/story-proofs";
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

test.each([
  ["2a", REFERENCE, 20],
  ["2d", REFERENCE, 6],
  ["3a", REFERENCE, 1],
  ["3b", REFERENCE, 4],
  ["6a", membersBank.variants[0], 3],
])("the reference passes ordinary walks of %s", async (lab, source, draws) => {
  expect(await walk(source, lab, "v15", draws)).toBeUndefined();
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
  ["v15.kilobytes100", "2b", /^same-command-same-index$/, WALK_PROOFS["large-commands"].program],
  ["v15.absence120", "2b", /^(calm|same-term)$/, backsOffTo(9_000)],
  ["v15.backlog600", "2b", /^agreement$/, WALK_PROOFS.backlog.program],
  ["v15.losses48", "2b", /^(agreement|calm)$/, WALK_PROOFS.flapping.program],
  ["v15", "3a", /^operation$/, WAITS_FOR_A_SILENT_SERVER],
])("a walk like %s in Lab %s ends with %s", async (ending, lab, law, source) => {
  expect((await walk(source, lab, ending, 30))?.outcome.violation?.law).toMatch(law);
});

sampled(test, 2).each([
  ["v15.elections48", "2a", "traffic", "heartbeats", BEATS_EVER_FASTER],
  ["v15", "2b", "killed-is-silent", "silence", REVIVED_BY_A_MESSAGE],
  ["v15.delay60", "2b", "agreement", "slow-links", DROPS_SLOW_REPLIES],
  ["v15.restarts48", "3b", "state-size", "short-log", SNAPSHOTS_ONLY_WHEN_OLD],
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
  expect(await walk(backsOffTo(2_000), "2b", "v15.absence20", 3)).toBeUndefined();
});

test.each(["g2.1v15.delay9", "g3.1v15.restarts9"])("%s has no verdict in Lab 2B", async (edits) => {
  const program = new LoadedProgram(await buildProgram(REFERENCE, "raft"));
  const { outcome } = await runOnce(program, findScenario("2b", "random-faults")!, 1, edits);
  expect(outcome).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("This extra run can't have") });
});

test("a walk never repeats a server's calls to itself", async () => {
  const source = allVariants.find(({ name }) => name === "calls-itself")!;
  const program = new LoadedProgram(await buildProgram(source, "raft"));
  const { trace, outcome } = await runOnce(program, findScenario("2a", "random-faults")!, 1, "g1.73515v15");
  expect(trace.events.some((event) => event.kind === "deliver" && event.copy > 0)).toBe(false);
  expect(outcome.verdict).toBe("pass");
});

sampled(test, 4).each([
  ["raft", "unhurried", "3a/random-faults/8108032+g3.825093v15.elections48"],
  ["px", "reference", "3b/crashes-around-saves/1204494556030269+g3.370422v15.elections48"],
  ["px", "batching", "3b/crashes-around-saves/2008633460138499+g3.25285v15.elections48"],
  ["px", "one-message-at-a-time", "3b/crashes-around-saves/8108815+g3.738538v15.elections48"],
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
  const { outcome } = await runOnce(program, test, 7844107027094763, "g3.301966v15,i2814.0-1");
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
});

test("a killed server's replies reach nobody", async () => {
  const source = changed({
    find: "  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {",
    replace: "  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {\nif (this.killed) return null as never;",
  });
  expect(await walk(source, "2b", "v15", 15)).toBeUndefined();
});

test("a list's final check is judged by every requirement", async () => {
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
  expect(await outcomeOf(resigns)).toMatchObject({ verdict: "fail", violation: { law: "calm" } });
});
