import type { EventData, TraceEvent } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { VrWatch } from "./detector";
import { brokenRules } from "./diagnose";
import type { VrMistake } from "./mistakes";
import { picture } from "./picture";

/** Returns the trace of a run of three replicas. */
function traceOf(events: EventData[]): readonly TraceEvent[] {
  const trace = new Trace();
  const boots = [0, 1, 2].map((server): EventData => ({ kind: "boot", server, incarnation: 1 }));
  for (const each of [runEvent({ protocol: "vr", servers: 3 }), ...boots, ...events]) trace.record(0, each);
  return trace.events;
}

function brokenIn(...events: EventData[]): string[] {
  return brokenRules(traceOf(events)).map(({ rule }) => rule);
}

function mistakesIn(...events: EventData[]): VrMistake[] {
  const watch = new VrWatch({ servers: 3 }, 1);
  for (const event of traceOf(events)) watch.see(event);
  return watch.findings.all.map(({ mistake }) => mistake);
}

const asks = (server: number, view: number, call: number): EventData => {
  const args = JSON.stringify({ view, replica: server });
  return { kind: "send", server, to: 0, call, method: "Replica.startViewChange", args };
};

/** Replica 2 receives an operation of view 0, and replies with PrepareOK. */
const prepared = (call: number): EventData[] => [
  { kind: "send", server: 0, to: 2, call, method: "Replica.prepare", args: '{"view":0,"opNumber":1}' },
  { kind: "answer", server: 2, to: 0, call, reply: '{"view":0,"opNumber":1}' },
];

test("a view's primary follows from its number", () => {
  expect(brokenIn({ kind: "state", server: 0, term: 0, isLeader: true })).toEqual([]);
  expect(brokenIn({ kind: "state", server: 2, term: 0, isLeader: true })).toEqual(["primary-by-turns"]);
});

test("a replica that has requested a view must not reply in an earlier one, even after a crash", () => {
  const crash: EventData[] = [
    { kind: "crash", server: 2, incarnation: 1, kept: 0, cut: 0 },
    { kind: "boot", server: 2, incarnation: 2 },
  ];
  expect(brokenIn(...prepared(1), asks(2, 1, 2))).toEqual([]);
  expect(brokenIn(asks(2, 1, 1), ...prepared(2))).toEqual(["old-view-is-over"]);
  expect(brokenIn(asks(2, 1, 1), ...crash, ...prepared(2))).toEqual(["view-outlives-a-crash"]);
  expect(mistakesIn(asks(2, 1, 1), ...prepared(2))).toEqual([{ kind: "asked-view-ignored", view: 0, laterView: 1 }]);
  expect(mistakesIn(asks(2, 1, 1), ...crash, ...prepared(2))).toEqual([
    { kind: "asked-view-forgotten", view: 0, laterView: 1 },
  ]);
});

/** Replica 1 sends its log for a view. */
const sendsLog = (to: number, view: number, call: number): EventData => {
  const args = JSON.stringify({ view, replica: 1, lastNormalView: 0, opNumber: 0, commitNumber: 0 });
  return { kind: "send", server: 1, to, call, method: "Replica.doViewChange", args };
};

test("sending a log only to a non-primary breaks a rule, but broadcasting it doesn't", () => {
  const asked = [asks(0, 3, 1), asks(2, 3, 2)].map((each) => ({ ...each, to: 1 }) as EventData);
  const heard: EventData[] = [0, 2].map((from, i) => ({ kind: "deliver", server: 1, from, call: i + 1, copy: 0 }));
  expect(brokenIn(...asked, ...heard, sendsLog(2, 3, 3), sendsLog(2, 3, 4))).toEqual(["primary-by-turns"]);
  expect(brokenIn(...asked, ...heard, sendsLog(2, 3, 3), sendsLog(0, 3, 4), sendsLog(2, 3, 5))).toEqual([]);
});

/** Replica 2 restarts, receives one reply to its Recovery, and asks for view 2. */
const recoversWith = (from: number): string[] =>
  brokenIn(
    { kind: "crash", server: 2, incarnation: 1, kept: 0, cut: 0 },
    { kind: "boot", server: 2, incarnation: 2 },
    { kind: "send", server: 2, to: from, call: 1, method: "Replica.recovery", args: '{"nonce":7}' },
    { kind: "answer", server: from, to: 2, call: 1, reply: '{"nonce":7,"view":0}' },
    { kind: "return", server: 2, from, call: 1 },
    asks(2, 2, 2),
  );

test("a recovering replica must wait for f + 1 replies, including the primary's, before taking part", () => {
  expect(recoversWith(1)).toEqual(["recovering-takes-no-part"]);
  expect(recoversWith(0)).toEqual(["recovery-hears-the-primary"]);
});

/** Replica 1 learns that operations up to 3 are committed, and executes an operation as primary of view 1. */
const executesFirst = (index: number, before: number[]): string[] => {
  const args = JSON.stringify({ view: 1, replica: 2, lastNormalView: 0, opNumber: 4, commitNumber: 3 });
  const executed = before.map((each): EventData => ({ kind: "apply", server: 1, index: each, command: `"${each}"` }));
  return brokenIn(
    { kind: "send", server: 0, to: 1, call: 1, method: "Replica.commit", args: '{"view":0,"commitNumber":9}' },
    { kind: "deliver", server: 1, from: 0, call: 1, copy: 0 },
    ...executed,
    ...([0, 2] as const).map((from, i): EventData => ({ ...asks(from, 1, 2 + i), to: 1 }) as EventData),
    ...([0, 2] as const).map((from, i): EventData => ({ kind: "deliver", server: 1, from, call: 2 + i, copy: 0 })),
    { kind: "send", server: 2, to: 1, call: 4, method: "Replica.doViewChange", args },
    { kind: "deliver", server: 1, from: 2, call: 4, copy: 0 },
    { kind: "apply", server: 1, index, command: `"${index}"` },
  ).filter((rule) => rule !== "start-view-change-first");
};

test("reports a new primary that drops or re-executes committed operations", () => {
  expect(executesFirst(3, [1, 2])).toEqual([]);
  expect(executesFirst(4, [1])).toEqual(["new-primary-executes"]);
  expect(executesFirst(4, [1, 2, 3, 4, 5])).toEqual(["highest-commit-number"]);
});

test("replying to Recovery during a view change is flagged, unless StartView arrived during a pause", () => {
  const recovery: EventData[] = [
    { kind: "send", server: 0, to: 2, call: 9, method: "Replica.recovery", args: '{"nonce":7}' },
    { kind: "deliver", server: 2, from: 0, call: 9, copy: 0 },
    { kind: "answer", server: 2, to: 0, call: 9, reply: '{"nonce":7,"view":1}' },
  ];
  const begun: EventData[] = [
    { kind: "pause", server: 2 },
    { kind: "send", server: 1, to: 2, call: 1, method: "Replica.startView", args: '{"view":1,"opNumber":0}' },
    { kind: "deliver", server: 2, from: 1, call: 1, copy: 0 },
    { kind: "resume", server: 2 },
  ];
  expect(brokenIn(asks(2, 1, 2), ...recovery)).toEqual(["answered-in-status-normal"]);
  expect(brokenIn(...begun, asks(2, 1, 2), ...recovery)).toEqual([]);
});

test("messages are drawn with their view and op-number, and replicas with their state", () => {
  const method = "Replica.prepare";
  expect(picture.labelOf({ method, part: "request", json: '{"view":2,"opNumber":7}' })).toBe("prepare v2 #7");
  expect(picture.labelOf({ method, part: "reply", json: "null" })).toBe("empty reply");
  const servers = picture.servers(1);
  const boot = new Trace().record(0, { kind: "boot", server: 0, incarnation: 1 });
  const fields = '{"status":"view-change","checkpointNumber":10,"log":[0,"a","b"],"commitNumber":11}';
  servers.take(boot, [{ n: 0, server: 0, fields }]);
  const facts = picture.factsOf(servers.states[0], String).map(({ name, text }) => [name, text.value]);
  expect(facts).toContainEqual(["status", "view-change"]);
  expect(facts).toContainEqual(["op-number", "12"]);
  expect(facts).toContainEqual(["commit-number", "11"]);
});

describe("correct code isn't flagged", () => {
  /** A request that is delivered, and a reply that hasn't reached the sender yet. */
  const call = (
    number: number,
    from: number,
    to: number,
    method: string,
    args: object,
    reply?: object,
  ): EventData[] => [
    { kind: "send", server: from, to, call: number, method: `Replica.${method}`, args: JSON.stringify(args) },
    { kind: "deliver", server: to, from, call: number, copy: 0 },
    { kind: "answer", server: to, to: from, call: number, reply: JSON.stringify(reply ?? null) },
  ];
  const returns = (number: number, from: number): EventData => ({ kind: "return", server: 2, from, call: number });
  const restart: EventData = { kind: "boot", server: 2, incarnation: 2 };
  const recovery = (number: number, to: number, view: number): EventData[] =>
    call(number, 2, to, "recovery", {}, { view });
  const recovered = [restart, ...recovery(1, 0, 0), returns(1, 0), ...recovery(2, 1, 0), returns(2, 1)];

  test("start returns a number that is one too high, but the log is complete", () => {
    const log = { view: 1, lastNormalView: 0, opNumber: 1, commitNumber: 0 };
    const broken = brokenIn(
      { kind: "start", server: 0, command: '"a"' },
      call(1, 0, 1, "prepare", { view: 0, opNumber: 1 })[0],
      { kind: "started", server: 0, index: 2, term: 0, isLeader: true },
      ...call(2, 2, 0, "startViewChange", { view: 1 }),
      ...call(3, 0, 1, "doViewChange", log),
    );
    expect(broken).toEqual([]);
  });

  test("a Recovery is resent after enough replies", () => {
    expect(brokenIn(...recovered, recovery(3, 1, 0)[0], ...prepared(4))).toEqual([]);
  });

  test("a stale reply to Recovery is ignored", () => {
    const answers = [
      ...recovery(1, 1, 0),
      ...recovery(2, 1, 1),
      returns(2, 1),
      returns(1, 1),
      ...recovery(3, 0, 1),
      returns(3, 0),
    ];
    expect(brokenIn(restart, ...answers, asks(2, 2, 4))).toEqual([]);
  });

  test("a late StartView reaches a replica that has recovered a longer log", () => {
    const late = call(3, 0, 2, "startView", { view: 0, opNumber: 1 }, { view: 0, opNumber: 5 });
    expect(brokenIn(...recovered, ...late)).toEqual([]);
  });

  test("a replica rejects Recovery by replying with an object during a view change", () => {
    expect(brokenIn(asks(2, 1, 1), ...call(2, 0, 2, "recovery", {}, { isNormal: false }))).toEqual([]);
  });

  test("the commit-number has another name", () => {
    const apply: EventData = { kind: "apply", server: 2, index: 1, command: '"a"' };
    expect(brokenIn(...call(1, 0, 2, "commit", { view: 0, upTo: 1 }), apply)).toEqual([]);
  });

  test("DoViewChange has another name", () => {
    const leads: EventData = { kind: "state", server: 1, term: 1, isLeader: true };
    expect(brokenIn(...call(1, 2, 1, "sendLog", { view: 1 }), leads)).toEqual([]);
  });
});

test("a replica that was primary of a view must not report an earlier last normal view", () => {
  const heard = (view: number, call: number): EventData[] => [
    { ...asks(2, view, call), to: 1 } as EventData,
    { kind: "deliver", server: 1, from: 2, call, copy: 0 },
  ];
  const leads: EventData = { kind: "state", server: 1, term: 1, isLeader: true };
  const afterLeading = (view: number): string[] => brokenIn(leads, ...heard(view, 1), sendsLog(view, view, 2));
  expect(afterLeading(2)).toContain("last-normal-view");
  expect(afterLeading(1)).not.toContain("last-normal-view");
  expect(brokenIn(...heard(2, 1), sendsLog(2, 2, 2))).toEqual([]);
});
