/** Tests that a tampered realm can't forge effects: each forged effect is reported and not performed. */
import type { TraceEvent } from "../trace/event";
import type { Clerk } from "./clerk";
import type { ClusterEngine } from "./cluster";
import {
  apply,
  LoneCluster,
  followPlans,
  started,
  state,
  type Behaviour,
  type EffectFields,
  type Heard,
} from "./lone-cluster.fixture";

const FORGED = "this server bypassed the raftlab interface: it ";

/** Returns the trace event that reports a forged effect. */
function refusal(server: number, violation: string): object {
  return { kind: "throw", server, error: { how: "misuse", text: FORGED + violation, frames: [] } };
}

/** Strips the numbers and times from events. */
const bare = (events: readonly TraceEvent[]): object[] => events.map(({ n, atUs, ...rest }) => rest);

/** Returns `cause`, and everything that was recorded for its server at the same time. */
function causedBy(lone: LoneCluster, cause: TraceEvent | undefined): object[] {
  const { n, atUs } = cause!;
  return bare(lone.trace.events.slice(n + 1).filter((event) => event.atUs === atUs));
}

const log: EffectFields = ["log", "log", "and goes on"];
const makeLogEvent = (server: number): object => ({ kind: "log", server, level: "log", text: "and goes on" });

describe("a server", () => {
  /** Makes S0 forge effects 200 ms after its boot, and then print a line. Returns what was recorded for that event. */
  async function forge(...effects: EffectFields[]): Promise<{ caused: object[]; lone: LoneCluster }> {
    const lone = new LoneCluster(followPlans({ 0: [[200, ...effects, log]] }));
    await lone.play(async (cluster) => {
      await cluster.sleep(8_000);
      expect(cluster.server(0)).toMatchObject({ isUp: true, term: 0, isLeader: false, applied: 0 });
      expect(cluster.server(0).disk.state).toBeUndefined();
    });
    const [fire] = lone.events("fire");
    return { caused: causedBy(lone, fire), lone };
  }

  test.each<[string, EffectFields, string]>([
    ["answers a request that nobody made", ["answer", 1, '"yes"'], "replies to a request that it isn't handling"],
    ["calls server 99", ["send", 1, 99, "Raft.x", "null"], "calls a server that doesn't exist"],
    ["calls the node after the last server", ["send", 1, 3, "Raft.x", "null"], "calls a server that doesn't exist"],
    ["arms a timer by a number that has fired", ["arm", 1, 50_000], "reuses a timer number"],
    ["returns from a start() that was never called", started(1, 1), "returns from a start() that was never called"],
    ["reports its state before the end of the event", state(3, true), "reports its state before the end of the event"],
    ["ends an operation", ["done", 1, "v"], "does something that only a clerk can do"],
  ])("that %s is reported, and the effect is dropped", async (_, effect, violation) => {
    const { caused, lone } = await forge(effect);
    expect(caused).toEqual([refusal(0, violation), makeLogEvent(0)]);
    expect(lone.events("fire")).toHaveLength(1);
    expect(lone.cluster.rpcs).toBe(0);
    expect(lone.heard.map(({ kind }) => kind)).toEqual(["boot", "boot", "boot", "fire"]);
  });

  test.each([5, 4])("that numbers its calls 5 and %i is reported, and only the first is sent", async (again) => {
    const { caused, lone } = await forge(["send", 5, 1, "Raft.x", '"first"'], ["send", again, 2, "Raft.x", '"second"']);
    const sent = { kind: "send", server: 0, to: 1, call: 1, method: "Raft.x", args: '"first"' };
    expect(caused).toEqual([sent, refusal(0, "reuses a call number"), makeLogEvent(0)]);
    expect(lone.heardBy(1, "request")).toHaveLength(1);
    expect(lone.heardBy(2, "request")).toEqual([]);
    expect(lone.heardBy(0, "noreply").map(({ fields }) => fields)).toEqual([["5"]]);
  });

  test("that reuses a pending timer's number is reported, and the first timer fires on time", async () => {
    const { caused, lone } = await forge(["arm", 2, 90_000], ["arm", 2, 1_000]);
    const armed = { kind: "arm", server: 0, timer: 2, delayUs: 90_000 };
    expect(caused).toEqual([armed, refusal(0, "reuses a timer number"), makeLogEvent(0)]);
    const [forging, due, ...others] = lone.events("fire");
    expect(others).toEqual([]);
    expect(due.atUs - forging.atUs).toBeGreaterThanOrEqual(90_000);
  });

  test("that returns twice from one start() is reported, and the first result counts", async () => {
    const behaviour = followPlans({}, () => [started(1, 0, false), started(7, 7), log]);
    const lone = new LoneCluster(behaviour, { servers: 1 });
    await lone.play(async (cluster) => {
      expect(await cluster.start(0, "c")).toEqual({ index: 1, term: 0, isLeader: false });
    });
    const first = { kind: "started", server: 0, index: 1, term: 0, isLeader: false };
    expect(causedBy(lone, lone.events("start")[0])).toEqual([
      first,
      refusal(0, "returns from one start() twice"),
      makeLogEvent(0),
    ]);
  });

  test("that returns from start() in a later event is reported, and the result is ignored", async () => {
    const behaviour = followPlans({ 0: [[400, started(7, 7)]] }, () => [started(1, 0, false)]);
    const lone = new LoneCluster(behaviour, { servers: 1 });
    await lone.play(async (cluster) => {
      expect(await cluster.start(0, "c")).toEqual({ index: 1, term: 0, isLeader: false });
      await cluster.sleep(1_000);
    });
    expect(lone.events("started")).toHaveLength(1);
    expect(causedBy(lone, lone.events("fire")[0])).toEqual([
      refusal(0, "returns from a start() that was never called"),
    ]);
  });
});

describe("the reply to a request", () => {
  /**
   * S2 sends S1 a request 200 ms after booting. The arguments specify how S1 handles it, and what S0 and S1 do
   * afterward.
   */
  async function ask(
    handle: (request: number) => EffectFields[],
    later: { [server: number]: EffectFields[] } = {},
    script: (cluster: ClusterEngine) => Promise<void> = async () => {},
  ): Promise<LoneCluster> {
    const behaviour: Behaviour = (boot) => {
      const plan = followPlans({ 2: [[200, ["send", 1, 1, "Raft.x", "null"]]], ...plansOf(later) })(boot);
      return (event) => (event.kind === "request" ? handle(Number(event.fields[0])) : plan(event));
    };
    const lone = new LoneCluster(behaviour);
    await lone.play(async (cluster) => {
      await cluster.until(() => lone.heardBy(1, "request").length > 0, 1_000);
      await script(cluster);
      await cluster.sleep(8_000);
    });
    expect(lone.heardBy(1, "request").map(({ fields }) => fields[0])).toEqual(["1"]);
    return lone;
  }

  const plansOf = (later: { [server: number]: EffectFields[] }) =>
    Object.fromEntries(
      Object.entries(later).map(([server, effects]) => [server, [[400 + 200 * Number(server), ...effects]] as const]),
    );

  const violation = "replies to a request that it isn't handling";

  test("can't come from another server, and the right server can still send it", async () => {
    const forged: EffectFields[] = [["answer", 1, '"forged"']];
    const alone = await ask(() => [], { 0: forged });
    expect(alone.events("answer")).toEqual([]);
    expect(alone.heardBy(2, "reply")).toEqual([]);
    const both = await ask(() => [], { 0: forged, 1: [["answer", 1, '"own"']] });
    expect(both.events("fire", 1)[0].n).toBeGreaterThan(both.events("fire", 0)[0].n);
    expect(both.heardBy(2, "reply").map(({ fields }) => fields)).toEqual([["1", '"own"']]);
    for (const lone of [alone, both]) {
      expect(causedBy(lone, lone.events("fire", 0)[0])).toEqual([refusal(0, violation)]);
    }
  });

  test("can't be sent twice, whether in one event or two", async () => {
    const once: EffectFields[] = [["answer", 1, '"first"']];
    const forged: EffectFields[] = [["answer", 1, '"second"']];
    const sooner = await ask(() => [...once, ...forged]);
    const answered = { kind: "answer", server: 1, to: 2, call: 1, reply: '"first"' };
    expect(causedBy(sooner, sooner.events("deliver")[0])).toEqual([answered, refusal(1, violation)]);
    const later = await ask(() => once, { 1: forged });
    expect(causedBy(later, later.events("fire", 1)[0])).toEqual([refusal(1, violation)]);
    for (const lone of [sooner, later]) {
      expect(lone.events("answer")).toHaveLength(1);
      expect(lone.heardBy(2, "reply").map(({ fields }) => fields)).toEqual([["1", '"first"']]);
    }
  });

  test("can't come from the next incarnation", async () => {
    const lone = await ask(
      () => [],
      { 1: [["answer", 1, '"reborn"']] },
      async (cluster) => {
        cluster.crash(1);
        cluster.restart(1);
        await cluster.sleep(1);
      },
    );
    expect(causedBy(lone, lone.events("fire", 1)[0])).toEqual([refusal(1, violation)]);
    expect(lone.events("answer")).toEqual([]);
    expect(lone.heardBy(2, "reply")).toEqual([]);
  });
});

describe("a clerk", () => {
  /** Runs clerks whose effects are computed from each operation's number. The servers do nothing. */
  async function operate(
    effects: (operation: number, event: Heard) => EffectFields[],
    script: (cluster: ClusterEngine, one: Clerk, other: Clerk) => Promise<void>,
  ): Promise<LoneCluster> {
    const behaviour: Behaviour =
      ({ role }) =>
      (event) =>
        role === "clerk" && event.kind === "operation" ? effects(Number(event.fields[0]), event) : [];
    const lone = new LoneCluster(behaviour, { role: "kv" });
    await lone.play(async (cluster) => script(cluster, await cluster.clerk(), await cluster.clerk()));
    return lone;
  }

  test.each<[string, EffectFields]>([
    ["saves", ["save", "s", "snap"]],
    ["applies", apply(1, "c")],
    ["applies a snapshot", ["applySnapshot", 4, 2, "snap"]],
    ["leads", state(3, true)],
    ["answers a start", started(1, 1)],
    ["answers a request", ["answer", 1, "null"]],
  ])("that %s is reported, and its effect is ignored", async (_, effect) => {
    const lone = await operate(
      () => [effect],
      async (cluster, clerk) => {
        void clerk.get("k");
        await cluster.sleep(1_000);
        expect(cluster.claimant()).toBeUndefined();
        for (const id of cluster.servers) {
          expect(cluster.server(id)).toMatchObject({ term: 0, isLeader: false, applied: 0 });
          expect(cluster.server(id).disk.state).toBeUndefined();
        }
      },
    );
    expect(causedBy(lone, lone.events("invoke")[0])).toEqual([refusal(3, "does something that only a server can do")]);
  });

  test("that calls itself or another clerk is reported, and no call is made", async () => {
    const lone = await operate(
      () => [
        ["send", 1, 3, "KVServer.x", "null"],
        ["send", 1, 4, "KVServer.x", "null"],
      ],
      async (cluster, clerk) => {
        void clerk.get("k");
        await cluster.sleep(1_000);
      },
    );
    const refused = refusal(3, "calls a server that doesn't exist");
    expect(causedBy(lone, lone.events("invoke")[0])).toEqual([refused, refused]);
    expect(lone.cluster.rpcs).toBe(0);
  });

  const violation = "completes an operation that it isn't running";

  test("that completes another clerk's operation is reported, and the operation stays pending", async () => {
    const lone = await operate(
      (operation) => (operation === 2 ? [["done", 1, "forged"]] : []),
      async (cluster, one, other) => {
        void one.get("k");
        await cluster.sleep(10);
        void other.get("l");
        await cluster.sleep(1_000);
        expect([one.open, other.open]).toEqual([expect.anything(), expect.anything()]);
      },
    );
    expect(causedBy(lone, lone.events("invoke")[1])).toEqual([refusal(4, violation)]);
    expect(lone.events("ok")).toEqual([]);
  });

  test("that completes an operation twice or before it starts is reported, and the first result counts", async () => {
    const lone = await operate(
      (operation) => [
        ["done", operation + 1, "too soon"],
        ["done", operation, "first"],
        ["done", operation, "second"],
      ],
      async (_, one) => {
        expect(await one.get("k")).toBe("first");
      },
    );
    const refused = refusal(3, violation);
    const ok = { kind: "ok", server: 3, operation: 1, value: "first" };
    expect(causedBy(lone, lone.events("invoke")[0])).toEqual([refused, ok, refused]);
  });
});
