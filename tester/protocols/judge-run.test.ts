import type { EventOf, Group } from "../engine/trace/event";
import { runEvent } from "../engine/trace/run-event.fixture";
import { keyValueLaw } from "../laws/key-value-law";
import {
  apply,
  boot,
  END,
  firstViolation,
  heard,
  invoke,
  ok,
  start,
  started,
  state,
  tell,
  type TimedEventData,
} from "../laws/made-trace.fixture";
import { isLawOfReplicas, judgeRun } from "./judge-run";
import { protocolOf } from "./protocols";

const STORE: Group = { name: "store", servers: [0], isPlain: true };
const GROUPS: Group[] = [STORE, { name: "G1", servers: [1] }, { name: "G2", servers: [2, 3] }];
const C0 = 4;

function judgeEvents(events: TimedEventData[], fields: Partial<EventOf<"run">> = {}, without?: string) {
  const run = { n: 0, atUs: 0, ...runEvent({ servers: 4, role: "kv", facts: { groups: GROUPS }, ...fields }) };
  return firstViolation(
    judgeRun(protocolOf(run.protocol), [keyValueLaw], run, without === undefined ? [] : [without]),
    [...[0, 1, 2, 3].map((id) => boot(id, 1)), ...events],
  );
}

const elect = (server: number, voter: number): TimedEventData[] => [
  state(server, 1, false),
  ...heard(server, voter),
  state(server, 1, true),
];
const writeTo = (server: number): TimedEventData[] => [invoke(C0, "put", "k", "v"), ...heard(C0, server), ok(C0)];

test("a run without groups is one cluster, with the protocol's majority", () => {
  expect(judgeEvents(elect(0, 1), { facts: {} })?.law).toBe("elected-by-a-majority");
  expect(judgeEvents(elect(0, 1), { facts: {} }, "elected-by-a-majority")).toBeUndefined();
  expect(judgeEvents(elect(0, 1), { facts: {}, protocol: "raft-tie-breaker" })).toBeUndefined();
});

test("each group has its own leaders and its own log", () => {
  expect(
    judgeEvents([state(1, 1, true), ...elect(2, 3), apply(1, 1, "1"), apply(2, 1, "2"), apply(0, 9, "3"), END]),
  ).toBeUndefined();
});

test("a violation names the group, and its servers by their numbers in the run", () => {
  expect(judgeEvents([...elect(2, 3), ...elect(3, 2)])).toMatchObject({
    what: "In group G2: S2 and S3 are both leaders of term 1.",
    servers: [2, 3],
    got: "S2 at 0.000 s, S3 at 0.000 s",
  });
});

test("the lab's laws and the laws of any code apply outside the groups too", () => {
  expect(judgeEvents([invoke(C0, "get", "k"), ok(C0, "x"), END])?.law).toBe("linearizable");
  expect(judgeEvents([{ kind: "throw", server: C0, error: { how: "throw", text: "x", frames: [] } }])?.what).toBe(
    "C0 threw x",
  );
  const others = [
    "endless-event",
    "submission",
    "budget",
    "killed-is-silent",
    "demand",
    "answered-by-the-service",
    "shows-its-point",
    "linearizable",
  ];
  expect(others.filter((name) => isLawOfReplicas(protocolOf("raft"), name))).toEqual([]);
});

test("one group must show the whole behavior, and gets credit only for operations that called it", () => {
  const missing = (...events: TimedEventData[]) => judgeEvents([...events, END], { shows: ["service"] })?.what;
  const agrees = [apply(2, 1, "1"), apply(3, 1, "1")];
  expect(missing(...tell(C0, 1), ...agrees, ...writeTo(2))).toBeUndefined();
  expect(missing(...agrees, ...writeTo(1))).toBe("The servers didn't agree on any entry in this run.");
  expect(missing(...agrees, ...writeTo(0))).toBe("No client got an answer to a write in this run.");
});

test("a run without replicas needs only a write", () => {
  const run = { shows: ["service"], facts: { groups: [STORE] } };
  expect(judgeEvents([...writeTo(0), END], run)).toBeUndefined();
  expect(judgeEvents([END], run)?.point).toBe("service");
});

test("at the end, a violation in any group comes before a missing behavior", () => {
  const events = [...elect(2, 3), start(2, "1"), started(2, 1, 1), apply(2, 1, "2"), END];
  for (const shows of [[], ["service"]]) expect(judgeEvents(events, { shows })?.law).toBe("start-keeps-its-promise");
});

test.each([
  ["vr", "VR §4"],
  ["px", "Paxos Made Simple §2.4"],
])("%s has its own behaviors", (protocol, source) => {
  expect(judgeEvents([END], { protocol, shows: ["election"] })?.source).toBe(source);
});

test("a single group of replicas is checked too", () => {
  expect(judgeEvents([apply(1, 2, "1")], { facts: { groups: GROUPS.slice(0, 2) } })?.law).toBe("applied-in-order");
});

test("the replicas' laws end at a kill, because the tester no longer sees that server's state", () => {
  const judged = (events: TimedEventData[]) => judgeEvents(events, { role: "raft", facts: {} });
  expect(judged([apply(0, 1, "2"), END])).toBeDefined();
  expect(judged([{ kind: "kill", server: 0 }, apply(0, 1, "2"), END])).toBeUndefined();
});

test("a kill ends the replicas' laws in its own group only", () => {
  expect(judgeEvents([{ kind: "kill", server: 2 }, apply(2, 5, "1")])).toBeUndefined();
  expect(judgeEvents([{ kind: "kill", server: 2 }, apply(1, 5, "1")])?.law).toBe("applied-in-order");
});
