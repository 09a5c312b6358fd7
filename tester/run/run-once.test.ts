import { BUDGETS } from "../engine/cluster/budget";
import { monitorOf } from "../engine/cluster/lone-cluster.fixture";
import { ClusterEngine } from "../engine/cluster/cluster";
import { findStepList } from "../engine/trace/edit";
import { Edits } from "../engine/trace/edits";
import { reliable } from "../engine/net/profile";
import { programOf, raftWith } from "../engine/runtime/lone-server.fixture";
import type { Mailbox } from "../engine/runtime/mailbox";
import { LoadedProgram } from "../engine/runtime/realm";
import { findScenario } from "../course/registry";
import { scenario, type Scenario } from "../course/scenario";
import { firstDifference, Trace } from "../engine/trace/trace";
import { runOnce } from "./run-once";

const loadRaft = async (members: string, top = ""): Promise<LoadedProgram> =>
  new LoadedProgram(await programOf({ "raft.ts": raftWith(members, top) }));

/** Not Raft, but it uses the clock, random numbers, timers, RPCs and the disk, and logs what it does. */
const TALKATIVE = `
  begin() {
    const tick = async () => {
      console.log(Date.now(), performance.now(), Math.random(), crypto.randomUUID(), new Error("x").stack);
      this.persister.save(String(Math.random()));
      const replies = await Promise.all(this.peers.map((peer) => peer.call("Raft.requestVote", { at: Date.now() })));
      console.log(JSON.stringify(replies));
      setTimeout(tick, 50 * Math.random());
    };
    setTimeout(tick, 10);
  }
  requestVote(args) { return { ...args, dice: Math.random() }; }`;

/** Builds an ad hoc scenario. */
const makeScenario = (body: Scenario["body"]): Scenario => ({
  ...scenario("a test", { points: 1, shows: [], servers: 3, network: reliable }, body),
  lab: "2a",
  name: "a-story",
});

const lossy = (): Scenario => ({
  ...makeScenario(async ({ cluster }) => {
    cluster.disconnect(cluster.rng.pick(cluster.servers));
    await cluster.sleep(1_000);
  }),
  network: { ...reliable, losePpm: 100_000 },
});

test("a run's outcome includes its marks, and a missed mark changes neither verdict nor trace", async () => {
  const program = await loadRaft("");
  const missing = makeScenario(async ({ cluster }) => void (await cluster.reach("a leader", () => false, 50)));
  const waiting = makeScenario(({ cluster }) => cluster.waitUpTo(50, () => false));
  const { outcome } = await runOnce(program, missing, 1, "");
  const { verdict, traceHash } = (await runOnce(program, waiting, 1, "")).outcome;
  expect(outcome).toMatchObject({ verdict, traceHash, marks: [{ name: "a leader", reached: 0, missed: 1 }] });
});

test("the same seed gives an identical trace, and another seed gives a different one", async () => {
  const program = await loadRaft(TALKATIVE);
  const one = await runOnce(program, lossy(), 4, "");
  const again = await runOnce(program, lossy(), 4, "");
  const other = await runOnce(program, lossy(), 6, "");
  expect(one.outcome.verdict).toBe("pass");
  expect(one.outcome.stats.rpcs).toBeGreaterThan(9);
  expect(firstDifference(one.trace, again.trace)).toBeUndefined();
  expect(again.trace.jsonl()).toBe(one.trace.jsonl());
  expect(again.outcome).toEqual({ ...one.outcome, cpuMs: again.outcome.cpuMs });
  expect(other.outcome.traceHash).not.toBe(one.outcome.traceHash);
});

test("runs in the same process don't affect each other", async () => {
  const program = await loadRaft(TALKATIVE);
  const alone = await runOnce(program, lossy(), 1, "");
  const between = await runOnce(await loadRaft(TALKATIVE, "console.log('another program');"), lossy(), 1, "");
  expect(between.outcome.traceHash).not.toBe(alone.outcome.traceHash);
  expect((await runOnce(program, lossy(), 1, "")).outcome.traceHash).toBe(alone.outcome.traceHash);
});

test("a trace starts with the run's parameters and finishes with an end event", async () => {
  const { trace, outcome } = await runOnce(
    await loadRaft(""),
    makeScenario(async () => {}),
    7,
    "l0-1.99",
  );
  expect(trace.events[0]).toEqual({
    n: 0,
    atUs: 0,
    kind: "run",
    format: 2,
    lab: "2a",
    scenario: "a-story",
    seed: 7,
    edits: "l0-1.99",
    servers: 3,
    shows: [],
    protocol: "raft",
    role: "raft",
    facts: {},
  });
  expect(trace.events.at(-1)).toMatchObject({ kind: "end" });
  expect(outcome).toMatchObject({ token: "2a/a-story/7+l0-1.99", verdict: "pass", story: [], logs: [] });
  expect(outcome.traceHash).toBe(trace.hash());
});

describe("a leak of the host's clock", () => {
  /** Returns a trace. With `leaks`, the 40th effect that the cluster collects includes the real time. */
  async function recordTrace(leaks: boolean): Promise<Trace> {
    const program = await loadRaft(TALKATIVE);
    const trace = new Trace();
    let collected = 0;
    const realm = (): Mailbox => {
      const sound = program.realm();
      return {
        deliver: (nowUs, event) => sound.deliver(nowUs, event),
        collect: () => {
          const effects = sound.collect();
          if (++collected !== 40 || !leaks) return effects;
          return [...effects, ["log", "log", `${process.hrtime.bigint()}`]];
        },
      };
    };
    const cluster: ClusterEngine = new ClusterEngine({
      seed: 1,
      servers: 3,
      network: reliable,
      progress: monitorOf({ servers: 3, network: reliable }),
      role: "raft",
      unreachableMaxMs: 6_999,
      edits: new Edits(),
      realm,
      record: (event) => void trace.record(cluster.sim.nowUs, event),
    });
    void cluster.bootAll().then(async () => {
      await cluster.sleep(500);
      cluster.stop();
    });
    await cluster.sim.run();
    return trace;
  }

  test("is found, and the first event that differs is named", async () => {
    const one = await recordTrace(true);
    const other = await recordTrace(true);
    const difference = firstDifference(one, other)!;
    expect(one.events[difference.n]).toMatchObject({ kind: "log", text: expect.stringMatching(/^\d+$/) });
    expect(difference.a).toContain('"kind":"log"');
    expect(difference.a).not.toBe(difference.b);
    expect(one.events.slice(0, difference.n)).toEqual(other.events.slice(0, difference.n));
  });

  test("is not reported for a run without a leak", async () => {
    expect(firstDifference(await recordTrace(false), await recordTrace(false))).toBeUndefined();
  });
});

describe("the verdict", () => {
  test("is fail if a law is broken, and nothing is recorded after the violation", async () => {
    const members = "getState() { return { term: 1, isLeader: true }; }";
    const { outcome, trace } = await runOnce(
      await loadRaft(members),
      makeScenario(({ cluster }) => cluster.sleep(1_000)),
      1,
      "",
    );
    expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "elected-by-a-majority" } });
    expect(outcome.violation!.n).toBe(trace.events.length - 1);
    expect(outcome.story.at(-1)).toMatch(/^0\.0\d\d s {2}S\d leads term 1$/);
  });

  test("is not-started for an unimplemented stub", async () => {
    const { outcome } = await runOnce(
      await loadRaft("begin() { raftlab.todo('2a', 'the election'); }"),
      lossy(),
      1,
      "",
    );
    expect(outcome).toMatchObject({ verdict: "not-started", violation: { todo: { lab: "2a", what: "the election" } } });
  });

  test("blames the submission for an unmet demand, whatever the scenario does afterward", async () => {
    // Leads for only half a second, so that the check for a stable leader fails a second later.
    const members = `begin() {
        if (this.me === 0) setTimeout(() => this.stand(), 200);
      }
      async stand() {
        await this.peers[1].call("Raft.requestVote", {});
        this.leads = true;
        setTimeout(() => (this.leads = false), 500);
      }
      getState() { return { term: 1, isLeader: this.leads === true }; }`;
    const { outcome } = await runOnce(await loadRaft(members), findScenario("2a", "initial-election")!, 1, "");
    expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "leader", servers: [0, 1, 2] } });
  });

  test("is not given if the scenario throws or never ends, which is an error in the kit", async () => {
    const broken = makeScenario(() => Promise.reject(new Error("wrong scenario")));
    await expect(runOnce(await loadRaft(""), broken, 1, "")).rejects.toThrow("wrong scenario");
    const endless = makeScenario(({ cluster }) => cluster.sleep(4_000_000));
    await expect(runOnce(await loadRaft(""), endless, 1, "")).rejects.toThrow(
      "doesn't end within an hour of virtual time",
    );
  });

  test("is fail, not a kit error, for a program that is slow at every step", async () => {
    const slow = makeScenario(async ({ cluster }) => {
      for (let i = 0; i < 1_000; i++) await cluster.waitUpTo(5_000, () => false);
    });
    const { outcome } = await runOnce(await loadRaft(""), slow, 1, "");
    expect(outcome).toMatchObject({ verdict: "fail", violation: { law: "end", atUs: 3_600_000_000 } });
  });

  test("includes the servers' console output on failure", async () => {
    const members =
      "begin() { console.log('hello from', this.me); setTimeout(() => { throw new TypeError('oh'); }, 200); }";
    const { outcome } = await runOnce(
      await loadRaft(members),
      makeScenario(({ cluster }) => cluster.sleep(1_000)),
      1,
      "",
    );
    expect(outcome.violation?.what).toMatch(/^S\d threw TypeError: oh$/);
    expect(outcome.logs).toHaveLength(3);
    expect(outcome.logs[0]).toMatch(/^0\.\d\d\d s {2}S\d: hello from \d$/);
  });
});

describe("a list of steps", () => {
  const election = findScenario("2a", "initial-election")!;
  const CHECK = "y3.0.1_eprogress.0-1-2.";
  afterEach(() => jest.restoreAllMocks());

  test("doesn't apply in full if a budget cuts its last step short", async () => {
    jest.replaceProperty<{ limit: number }, "limit">(BUDGETS.events, "limit", 100);
    const { outcome } = await runOnce(await loadRaft(TALKATIVE), election, 1, CHECK);
    expect(outcome).toMatchObject({ verdict: "pass", skippedSteps: 1 });
  });

  test("has no verdict if the scope forbids its size", async () => {
    const scoped = { ...election, abilities: { ...election.abilities!, servers: [3, 5] } };
    const { outcome } = await runOnce(await loadRaft(""), scoped, 1, "y4.0.0");
    expect(outcome).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("4 servers") });
  });

  test("never blames the program for its player's error, even in an exported test", async () => {
    jest.spyOn(ClusterEngine.prototype, "takeOver").mockImplementation(function (this: ClusterEngine) {
      this.mark("a leader", false);
      throw new Error("a bug");
    });
    const program = await loadRaft("");
    await expect(runOnce(program, election, 1, CHECK)).rejects.toThrow("a bug");
    await expect(runOnce(program, { ...election, list: findStepList(CHECK)! }, 1, "")).rejects.toThrow("a bug");
  });
});
