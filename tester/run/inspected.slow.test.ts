import { programOf, raftWith } from "../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { findScenario } from "../course/registry";
import type { Inspected } from "../engine/trace/inspected";
import { firstDifference } from "../engine/trace/trace";
import type { FailuresToChooseFrom } from "./order/first-failure";
import { handleRequest } from "../extra-runs/handle-request";
import type { ScenarioResult } from "./result";
import { runOnce } from "./run-once";
import type { Runner } from "./runner";
import { runSuiteWith } from "./suite/suite";

/** A program that counts terms, saves, uses random numbers, reads the clock and uses proxies. */
const MEMBERS = `
  begin() {
    const inner = new Proxy({ votes: 0 }, { set(target, key, value) { target[key] = value; return true; } });
    Object.assign(this, { currentTerm: 0, votedFor: null, log: [], role: "follower", inner });
    const tick = async () => {
      this.currentTerm++;
      this.inner.votes++;
      this.log.push({ term: this.currentTerm, command: Math.random() });
      this.persister.save(JSON.stringify([this.log.length, Date.now(), String(Proxy.name), this.inner.votes]));
      await Promise.all(this.peers.map((peer) => peer.call("Raft.requestVote", { term: this.currentTerm })));
      setTimeout(tick, 50 * Math.random());
    };
    setTimeout(tick, 10);
  }
  getState() { return { term: this.currentTerm, isLeader: false }; }`;

async function playElection(states?: Inspected[]): ReturnType<typeof runOnce> {
  const program = new LoadedProgram(await programOf({ "raft.ts": raftWith(MEMBERS) }));
  const scenario = findScenario("2a", "re-election")!;
  return runOnce(program, scenario, 3, "", { states });
}

test("inspecting a run doesn't change its trace, and each state is attached to its event", async () => {
  const states: Inspected[] = [];
  const plain = await playElection();
  const inspected = await playElection(states);
  expect(plain.trace.events.length).toBeGreaterThan(500);
  expect(firstDifference(plain.trace, inspected.trace)).toBeUndefined();
  expect(inspected.outcome.traceHash).toBe(plain.outcome.traceHash);
  expect(states.length).toBeGreaterThan(50);
  for (const { n, server, fields } of states.slice(0, 50)) {
    const { events } = inspected.trace;
    const { currentTerm } = JSON.parse(fields) as { currentTerm?: number };
    const said = events.slice(0, n + 1).filter((event) => event.kind === "state" && event.server === server);
    if (currentTerm !== undefined) expect(said.at(-1)).toMatchObject({ term: currentTerm });
  }
});

/** Runs a failing test. Returns its early failure, its result, and the number of inspected runs. */
async function failing(isSameRun: boolean): Promise<{ reported: ScenarioResult[]; inspections: number }> {
  const gated = await programOf({ "raft.ts": raftWith("") });
  const loaded = new LoadedProgram(gated);
  const reported: ScenarioResult[] = [];
  let inspections = 0;
  const runner: Runner = {
    run(request) {
      if (request.inspects) inspections++;
      return handleRequest(loaded, request.inspects && !isSameRun ? { ...request, seed: 2 } : request);
    },
    beside: () => runner,
    close: () => undefined,
  };
  const scenario = findScenario("2a", "initial-election")!;
  const plan = {
    scenarios: [scenario],
    early: [{ ...scenario, seed: 1 }],
    chooseFirst: async ({ failure }: FailuresToChooseFrom) => failure,
    seeds: { kind: "count", count: 1 },
    base: 1,
  } as const;
  const tell = (result: ScenarioResult): void => void reported.push(result);
  await runSuiteWith(
    { ...plan, impl: "", gated, newRunner: () => runner, jobs: 1, keepGoing: false, inspects: "failed" },
    { early: tell, scenario: tell },
  );
  return { reported, inspections };
}

test("a failure is reported with its source code, using one extra run", async () => {
  const { reported, inspections } = await failing(true);
  expect(reported.map(({ code }) => Object.keys(code?.texts ?? {}))).toEqual([["raft.ts"], ["raft.ts"]]);
  expect(inspections).toBe(1);
});

test("an extra run with a different trace hash is ignored", async () => {
  const { reported } = await failing(false);
  expect(reported.map(({ code, states }) => code ?? states ?? "none")).toEqual(["none", "none"]);
});
