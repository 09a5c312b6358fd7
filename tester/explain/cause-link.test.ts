import type { EventData } from "../engine/trace/event";
import { VIOLATION } from "../run/result.fixture";
import type { Finding } from "./finding";
import { rankFindings } from "./ranking";
import { TraceIndex } from "./trace-index";

const apply = (server: number, index: number): EventData => ({ kind: "apply", server, index, command: "1" });
const ACCEPT_2: EventData = { kind: "started", server: 1, index: 2, term: 1, isLeader: true };
const AGREED_2 = [ACCEPT_2, apply(0, 2), apply(1, 2)];
const REBOOT: EventData = { kind: "boot", server: 0, incarnation: 2 };
const reply = (from: number): EventData => ({ kind: "return", server: 2, from, call: 1 });
const SAVE = { kind: "save", server: 0, state: "" } as EventData;
const THROW = { kind: "throw", server: 2 } as EventData;

/** S0 makes a mistake in the `first` event, and repeats it in the events `again`. The last event is the failure. */
function rank(
  later: readonly EventData[],
  { first = SAVE, again = [] as number[], role = "raft", law = VIOLATION.law, servers = [0], failing = [0] } = {},
) {
  const all = [{ kind: "run", servers: 3, protocol: "raft", role } as EventData, first, ...later];
  const run = new TraceIndex(all.map((event, n) => ({ ...event, n, atUs: n })));
  const found = [1, ...again].map((n): Finding => ({ rule: "a-rule", servers, n, atUs: n, mistake: {} }));
  const { broken, otherMistake } = rankFindings(found, run, { ...VIOLATION, law, servers: failing, n: all.length - 1 });
  return { cause: broken.at(0)?.n, other: otherMistake?.n };
}

test.each<[string, EventData[]]>([
  ["nothing came between", [apply(1, 5)]],
  ["only the others have since applied a later command", [ACCEPT_2, apply(1, 2), apply(2, 2), apply(1, 5)]],
  ["its server has done so alone", [ACCEPT_2, apply(0, 2), apply(1, 5)]],
  ["it has restarted from its disk since", [...AGREED_2, REBOOT, apply(1, 5)]],
  ["the failure is about the entry that a majority has applied", [...AGREED_2, apply(2, 2)]],
  ["the majority applied an earlier command at that index", [apply(0, 2), apply(1, 2), ACCEPT_2, apply(1, 5)]],
  ["another server throws at its message", [reply(0), THROW]],
])("a mistake is the cause if %s", (_, later) => {
  expect(rank(later)).toEqual({ cause: 1 });
});

test.each<[string, EventData[]]>([
  ["its server has since applied a later command with a majority", [...AGREED_2, apply(1, 5)]],
  ["another server throws at a third one's message", [reply(1), THROW]],
])("it is another mistake if %s", (_, later) => {
  expect(rank(later)).toEqual({ other: 1 });
});

test("the cause is the first repeat of a mistake that has a link", () => {
  expect(rank([...AGREED_2, SAVE, SAVE, apply(1, 5)], { again: [5, 6] })).toEqual({ cause: 5 });
});

test("logs that agree don't clear a mistake under a service, whose state may stay wrong", () => {
  expect(rank([...AGREED_2, apply(1, 5)], { role: "kv" })).toEqual({ cause: 1 });
});

test.each([
  [1, { cause: 1 }],
  [5, { other: 1 }],
])("a mistake in applying index 1 is the cause only of a failure at that index: %i", (index, expected) => {
  expect(rank([apply(1, index)], { first: apply(0, 1) })).toEqual(expected);
});

test.each<[string, EventData[], number[], object]>([
  ["the cause if the peer fails and is still behind", AGREED_2, [2], { cause: 1 }],
  ["another mistake if the peer has caught up", [...AGREED_2, apply(2, 2)], [2], { other: 1 }],
  ["another mistake if a third server fails", AGREED_2, [1], { other: 1 }],
])("a mistake toward a peer is %s", (_, later, failing, expected) => {
  const unmet = { kind: "unmet", demand: "agreement", servers: failing } as EventData;
  expect(rank([...later, unmet], { law: "agreement", servers: [0, 2], failing })).toEqual(expected);
});
