/** Tests each requirement on a made trace: where it is missed, and where its premise fails. */
import { reliable, reordering, unreliable, withDelay, type NetworkProfile } from "../../engine/net/profile";
import type { Fault } from "../../engine/trace/event";
import { buildFaultEvent } from "../../engine/trace/fault-text";
import { Majority } from "../../engine/trace/majority";
import { Trace } from "../../engine/trace/trace";
import { apply, start, started, state, type TimedEventData } from "../made-trace.fixture";
import { ProgressMonitor } from "./monitor";
import type { ProgressSetting } from "./requirement";

const ALL = [0, 1, 2];

/** Returns the breach in a run of three servers. An event without a time comes 1 ms after the last. */
function breachIn(events: readonly TimedEventData[], endMs: number, setting: Partial<ProgressSetting> = {}) {
  const trace = new Trace();
  const defaults = { servers: 3, majority: new Majority(3), differences: {}, network: reliable, requires: [] };
  setting = { ...setting, requires: ["progress", ...(setting.requires ?? [])] };
  const monitor = new ProgressMonitor({ ...defaults, ...setting });
  const boots = ALL.map((server): TimedEventData => ({ kind: "boot", server, incarnation: 1, atMs: 0 }));
  let nowMs = 0;
  for (const { atMs = nowMs + 1, ...event } of [...boots, ...events, { kind: "end", atMs: endMs } as const]) {
    nowMs = atMs;
    monitor.see(trace.record(atMs * 1_000, event));
  }
  return monitor.breach;
}

const at = (atMs: number, event: TimedEventData): TimedEventData => ({ ...event, atMs });
const fault = (each: Fault): TimedEventData => buildFaultEvent(each, 1, 3);
const become = (network: NetworkProfile) => fault({ verb: "network", profile: network.name, network });
const elect = (leader: number, term: number) => ALL.map((id) => state(id, term, id === leader));
const accept = (leader: number, index: number, term = 1) => [
  start(leader, `"c ${index}"`),
  started(leader, index, term),
];
const applyOn = (servers: number[], index: number) => servers.map((id) => apply(id, index, `"c ${index}"`));
const IN_STEP = [...elect(0, 1), ...accept(0, 1), ...applyOn(ALL, 1)];

describe("a leader", () => {
  test("is owed within 5 s, and the breach has the time of the deadline", () => {
    expect(breachIn([], 60_000)).toMatchObject({ demand: "leader", atUs: 5_000_000, n: 3, isBeyondLuck: undefined });
    expect(breachIn([at(4_999, state(0, 1, true))], 60_000)).toBeUndefined();
  });

  test.each([
    ["lossy", unreliable, 20_000_000],
    ["slow", withDelay(reliable, 60), 20_000_000],
    ["unannounced", reordering, undefined],
  ])("has another limit on a %s network", (_, network, atUs) => {
    expect(breachIn([], 60_000, { network })?.atUs).toBe(atUs);
  });

  test.each<[string, TimedEventData[], boolean]>([
    ["two of three", [fault({ verb: "disconnect", nodes: [2] })], true],
    ["two that a third only hears", [fault({ verb: "cut", link: [2, 0] }), fault({ verb: "cut", link: [2, 1] })], true],
    ["two that hear a deaf third", [fault({ verb: "cut", link: [0, 2] }), fault({ verb: "cut", link: [1, 2] })], false],
    ["two of three under loss", [fault({ verb: "disconnect", nodes: [2] }), become(unreliable)], false],
    ["one of three", [fault({ verb: "disconnect", nodes: [1, 2] })], false],
    ["killed servers", [{ kind: "kill", server: 0 }], false],
  ])("is owed by %s: %#", (_, events, isOwed) => {
    expect(breachIn(events, 60_000) !== undefined).toBe(isOwed);
  });

  test("gets its whole time after a message was held", () => {
    const held = at(4_000, { kind: "held", call: 1, part: "request", from: 0, to: 1 });
    expect(breachIn([held], 60_000)?.atUs).toBe(9_000_000);
  });

  test("gets four times as long in overtime", () => {
    expect(breachIn([], 60_000, { overtimeFromUs: 5_000_000 })?.atUs).toBe(20_000_000);
  });
});

describe("an election", () => {
  const calm = { requires: ["calm"] };
  const replaced = (atMs: number) => [at(atMs, state(0, 2, false)), ...elect(1, 2)];

  test("is needless once the faults are over, even if a follower has left since", () => {
    const events = [...elect(0, 1), at(5_000, fault({ verb: "disconnect", nodes: [2] })), ...replaced(5_500)];
    expect(breachIn(events, 6_000, calm)).toMatchObject({ demand: "calm", servers: [0], atUs: 5_500_000 });
    expect(breachIn(events, 6_000)).toBeUndefined();
  });

  test("is needless even if a fault follows in the same instant", () => {
    const events = [
      ...elect(0, 1),
      at(5_000, state(0, 2, false)),
      at(5_000, fault({ verb: "disconnect", nodes: ALL })),
    ];
    expect(breachIn(events, 6_000, calm)?.demand).toBe("calm");
  });

  const away = [...elect(0, 1), fault({ verb: "disconnect", nodes: [2] })];
  const back = at(5_000, fault({ verb: "heal" }));

  test("may follow within 3 s of a server's return", () => {
    expect(breachIn([...away, back, ...replaced(7_900)], 9_000, calm)).toBeUndefined();
    expect(breachIn([...away, back, ...replaced(8_100)], 9_000, calm)?.demand).toBe("calm");
  });

  test("may follow while a call from before that return still hangs", () => {
    const call = at(4_000, { kind: "send", server: 0, to: 2, call: 1, method: "m", args: "0" });
    expect(breachIn([...away, call, back, ...replaced(10_000)], 10_900, calm)).toBeUndefined();
  });

  test("must bring all into the leader's term, unless servers have their own terms", () => {
    const events = [state(0, 1, true), state(1, 1, false)];
    expect(breachIn(events, 9_000, calm)).toMatchObject({ demand: "same-term", servers: [2] });
    expect(breachIn(events, 9_000, { ...calm, differences: { ownTerms: "why" } })).toBeUndefined();
  });
});

describe("agreement", () => {
  test("takes at most 5 s under a steady leader, and the breach says what lasted", () => {
    const events = [...IN_STEP, { kind: "pause", server: 2 } as const, at(999, start(0, '"c 2"')), started(0, 2, 1)];
    expect(breachIn(events, 60_000)).toMatchObject({
      demand: "agreement",
      atUs: 6_000_000,
      isBeyondLuck: true,
      meanwhile: "This was owed from 1.000 s on. Meanwhile S2 was paused.",
    });
  });

  test("is reached if a lone server applies a command before start returns", () => {
    const lone = { servers: 3, majority: new Majority(3, { votes: (id) => (id === 0 ? 5 : 1) }) };
    const events = [...IN_STEP, fault({ verb: "disconnect", nodes: [1, 2] }), ...applyOn([0], 2), ...accept(0, 2)];
    expect(breachIn(events, 60_000, lone)).toBeUndefined();
  });

  const lagging = [...IN_STEP, ...accept(0, 2), ...applyOn([0, 1], 2)];

  test("includes a server that lags, which gets the longer limit", () => {
    expect(breachIn(lagging, 60_000)).toMatchObject({
      servers: [2],
      expected: expect.stringContaining("up to index 2 within 15250 ms"),
    });
  });

  test("allows for the pieces of a snapshot", () => {
    const saved = { kind: "save", server: 0, state: "", sizeBytes: 0, snapshotBytes: 250_000 } as const;
    expect(breachIn([...lagging, saved], 60_000)?.expected).toContain("within 23250 ms");
  });

  const uncommitted = [...elect(0, 1), ...accept(0, 1), at(900, state(0, 2, false)), at(1_000, state(1, 2, true))];

  test("isn't owed by a new leader without a command", () => {
    expect(breachIn(uncommitted, 60_000)).toBeUndefined();
  });

  test("keeps its clock if leaders change and commit nothing", () => {
    const retry = accept(1, 1, 2).map((event) => at(1_000, event));
    expect(breachIn([...uncommitted, ...retry], 60_000)).toMatchObject({ atUs: 15_255_000, isBeyondLuck: undefined });
  });
});

describe("an answer", () => {
  const service = { plainOperations: ["get"] };
  const ask = (op: string): TimedEventData => at(1_000, { kind: "invoke", server: 3, operation: 1, op, key: "x" });

  test("is owed to a clerk that reaches the majority", () => {
    expect(breachIn([...elect(0, 1), ask("get")], 60_000, service)).toMatchObject({
      demand: "operation",
      atUs: 23_000_000,
    });
  });

  test.each<[string, TimedEventData[]]>([
    ["that has it", [ask("get"), { kind: "ok", server: 3, operation: 1 }]],
    ["that is cut off", [ask("get"), fault({ verb: "cut", link: [3, 0] })]],
    ["that waits for a lock", [ask("acquire")]],
  ])("isn't owed to a clerk %s", (_, events) => {
    expect(breachIn([...elect(0, 1), ...events], 60_000, service)).toBeUndefined();
  });
});

describe("the log", () => {
  const compacts = { requires: ["short-log"], snapshotEvery: 1 };
  const long = { kind: "save", server: 0, state: "x".repeat(5_000), sizeBytes: 5_000 } as const;
  const snapshot = { kind: "snapshot", server: 0, index: 1, snapshot: "s" } as const;

  test("must be short after 1 s of rest, even while a server is away", () => {
    const events = [...IN_STEP, fault({ verb: "disconnect", nodes: [2] }), snapshot, long];
    expect(breachIn(events, 1_000, compacts)).toBeUndefined();
    expect(breachIn(events, 1_100, compacts)).toMatchObject({ demand: "state-size", got: "S0 has 5000 bytes" });
  });

  test("may be long if the server never got its snapshot", () => {
    expect(breachIn([...IN_STEP, long], 9_000, compacts)).toBeUndefined();
  });
});

describe("idle traffic", () => {
  /** Returns the breach if the leader sends S1 a heartbeat every 100 ms, and S2 these requests. */
  function breachWith(everyMs: number, args = "{}", before: TimedEventData[] = []) {
    const sends = (to: number, stepMs: number) =>
      Array.from({ length: 6_500 / stepMs }, (_, i) => ({ server: 0, to, method: "m", args, atMs: 100 + i * stepMs }));
    const all = [...sends(1, 100).map((each) => ({ ...each, args: "{}" })), ...sends(2, everyMs)].sort(
      (a, b) => a.atMs - b.atMs,
    );
    const events = all.map((each, i): TimedEventData => ({ kind: "send", call: i + 1, ...each }));
    return breachIn([...IN_STEP, ...before, ...events], 6_600, { requires: ["heartbeats"], without: ["agreement"] });
  }

  test.each([
    [100, "{}", undefined],
    [20, "{}", "at most 91 messages from S0 to S2 in 3 s:"],
    [3_250, "{}", "at least 2 messages from S0 to S2 in 3 s:"],
    [100, '["c 1"]', "at most 3 messages from S0 to S2 in 3 s with an applied command:"],
  ])("of a request every %d ms with %s", (everyMs, args, expected) => {
    expect(breachWith(everyMs, args)?.expected.replace(/:.*/, ":")).toBe(expected);
  });

  test.each([
    [1, "traffic"],
    [10, undefined],
  ])("is limited after %d commands in one instant: %s", (count, demand) => {
    const indexes = Array.from({ length: count }, (_, i) => i + 2);
    const burst = indexes.flatMap((index) => accept(0, index)).map((event) => at(50, event));
    expect(breachWith(10, "{}", burst)?.demand).toBe(demand);
  });

  test("may be twice as high to a server that doesn't answer, and luck may explain more", () => {
    const away = [fault({ verb: "disconnect", nodes: [2] })];
    expect(breachWith(20, "{}", away)).toBeUndefined();
    expect(breachWith(10, "{}", away)).toMatchObject({ demand: "traffic", isBeyondLuck: undefined });
  });
});

describe("a short look at idle servers", () => {
  /** Returns whether these events, in a look of one second, raise doubts. */
  function raisesDoubts(events: readonly TimedEventData[], setting: Partial<ProgressSetting> = {}) {
    const trace = new Trace();
    const requires = ["progress", "calm", "heartbeats", "short-log"];
    const defaults = { servers: 3, majority: new Majority(3), differences: {}, network: reliable, requires };
    const monitor = new ProgressMonitor({ ...defaults, snapshotEvery: 10, ...setting });
    const boots = ALL.map((server): TimedEventData => ({ kind: "boot", server, incarnation: 1 }));
    for (const event of [...boots, ...IN_STEP]) monitor.see(trace.record(1_000, event));
    const hasDoubts = monitor.watchDoubts(1_000);
    for (const event of events) monitor.see(trace.record(2_000, event));
    return hasDoubts();
  }
  const sends = (to: number, count: number, args = "{}") =>
    Array.from({ length: count }, (_, call): TimedEventData => ({
      kind: "send",
      server: 0,
      to,
      call,
      method: "x",
      args,
    }));
  const beats = [...sends(1, 10), ...sends(2, 10)];
  const longLog: TimedEventData = { kind: "save", server: 1, state: "x".repeat(9_000), sizeBytes: 9_000 };

  test.each<[string, TimedEventData[], boolean]>([
    ["heartbeats", beats, false],
    ["no heartbeat for one follower", sends(1, 10), true],
    ["too many requests", [...beats, ...sends(2, 22)], true],
    ["copies of an applied command", [...beats, ...sends(2, 2, '["c 1"]')], true],
    ["an election", [...beats, ...elect(0, 2)], true],
    ["a long log", [...beats, longLog], true],
  ])("%s", (_, events, expected) => {
    expect(raisesDoubts(events)).toBe(expected);
  });

  test("has the same doubts if a requirement isn't checked, so that the run stays the same", () => {
    expect(raisesDoubts([...beats, longLog], { without: ["state-size"] })).toBe(true);
    expect(raisesDoubts([...beats, longLog], { requires: ["progress"] })).toBe(false);
  });
});

test("a link that loses everything excuses the servers only if it leads to a healthy one", () => {
  const dead = become({ ...reliable, links: { "0>2": { ...reliable, losePpm: 1_000_000 } } });
  expect(breachIn([dead], 60_000)).toBeUndefined();
  expect(breachIn([fault({ verb: "disconnect", nodes: [2] }), dead], 60_000)).toMatchObject({ demand: "leader" });
});
