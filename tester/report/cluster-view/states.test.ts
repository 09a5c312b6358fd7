import { raftServers, type ObservedRaftState } from "../../explain/raft/server-tracker";
import type { Fault, EventData } from "../../engine/trace/event";
import { buildFaultEvent } from "../../engine/trace/fault-text";
import type { Inspected } from "../../engine/trace/inspected";
import { Trace } from "../../engine/trace/trace";
import type { RunAnimation } from "./run-animation";
import { roleTitleOf } from "./server-appearance";
import { StatesOverTime } from "./states";

/** Returns a function that gives the servers' states after each event. `inspected` holds the inspected fields. */
function after(
  events: EventData[],
  inspected: Inspected[] = [],
  servers = 2,
): (place: number) => readonly ObservedRaftState[] {
  const trace = new Trace();
  for (const event of events) trace.record(trace.events.length, event);
  const history = new StatesOverTime(raftServers(servers));
  for (const event of trace.events)
    history.take(
      event,
      inspected.filter(({ n }) => n === event.n),
    );
  return (place) => history.at(place) as readonly ObservedRaftState[];
}

const boot = (server: number, incarnation = 1): EventData => ({ kind: "boot", server, incarnation });
const termsOf = ({ log: { value } }: ObservedRaftState) =>
  value?.entries.slice(0, value.length).map(({ term }) => term);

const ELECTION: EventData[] = [
  boot(0),
  boot(1),
  { kind: "state", server: 1, term: 0, isLeader: false },
  {
    kind: "send",
    server: 0,
    to: 1,
    call: 1,
    method: "Raft.requestVote",
    args: '{"term":1,"candidateId":0,"lastLogIndex":0,"lastLogTerm":0}',
  },
  { kind: "state", server: 0, term: 1, isLeader: false },
  { kind: "deliver", server: 1, from: 0, call: 1, copy: 0 },
  { kind: "answer", server: 1, to: 0, call: 1, reply: '{"term":1,"voteGranted":true}' },
  { kind: "state", server: 1, term: 1, isLeader: false },
  { kind: "state", server: 0, term: 1, isLeader: true },
  { kind: "start", server: 0, command: '"x"' },
  { kind: "started", server: 0, index: 1, term: 1, isLeader: true },
  {
    kind: "send",
    server: 0,
    to: 1,
    call: 2,
    method: "Raft.appendEntries",
    args: '{"term":1,"prevLogIndex":0,"entries":[{"term":1,"command":"x"}],"leaderCommit":0}',
  },
  { kind: "deliver", server: 1, from: 0, call: 2, copy: 0 },
  { kind: "answer", server: 1, to: 0, call: 2, reply: '{"term":1,"success":true}' },
  { kind: "apply", server: 0, index: 1, command: '"x"' },
];

test("without fields, vote, role, log and commit index come from messages and are marked as inferred", () => {
  const at = after(ELECTION);
  expect(at(4)[0]).toMatchObject({ role: { value: "candidate", isInferred: true }, term: { value: 1 } });
  expect(at(4)[0].votedFor).toEqual({ value: 0, isInferred: true });
  expect(at(5)[1].votedFor).toEqual({ value: null, isInferred: true });
  expect(at(7)[1].votedFor).toEqual({ value: 0, isInferred: true });
  expect(at(8)[0].role).toEqual({ value: "leader" });
  const end = at(14);
  expect(end.map(termsOf)).toEqual([[1], [1]]);
  expect(end[0]).toMatchObject({ commitIndex: { value: 1, isInferred: true }, lastApplied: { value: 1 } });
  expect(end[1]).toMatchObject({ commitIndex: { value: 0 }, lastApplied: { value: 0 } });
});

test("all state is unknown before the first event", () => {
  const [state] = after([boot(0)])(-1);
  expect(state.isUp).toBe(false);
  expect([state.term, state.votedFor, state.log, state.commitIndex]).toEqual([{}, {}, {}, {}]);
});

test("inspected fields take precedence over values inferred from messages", () => {
  const fields = JSON.stringify({ currentTerm: 1, votedFor: 1, commitIndex: 0, role: "Leader", log: [0, { term: 7 }] });
  const [state] = after(ELECTION, [{ n: 8, server: 0, fields }])(14);
  expect(state).toMatchObject({ votedFor: { value: 1 }, commitIndex: { value: 0 }, role: { value: "leader" } });
  expect(state.votedFor.isInferred ?? state.commitIndex.isInferred ?? state.log.isInferred).toBeUndefined();
  expect(termsOf(state)).toEqual([7]);
});

describe("logs read from inspected fields", () => {
  const logs = (inspected: readonly string[], events: EventData[] = inspected.map(() => boot(0))) =>
    after(
      events,
      inspected.map((fields, n) => ({ n, server: 0, fields })),
    );

  test("a dummy entry at index 0 is not counted", () => {
    const at = logs(['{"log":[0,{"term":0}]}', '{"log":[1,{"term":1},{"term":2}]}'], [boot(0), { kind: "end" }]);
    expect(at(0)[0].log.value).toMatchObject({ first: 1, length: 0 });
    expect(termsOf(at(1)[0])).toEqual([1, 2]);
  });

  test("append-only logs share storage, and earlier states don't show later entries", () => {
    const at = logs(
      ['{"log":[0]}', '{"log":[0,{"term":1}]}', '{"log":[1,{"term":1}]}'],
      [boot(0), { kind: "kill", server: 0 }, { kind: "end" }],
    );
    expect([0, 1, 2].map((place) => termsOf(at(place)[0]))).toEqual([[], [1], [1, 1]]);
    expect(at(2)[0].log.value!.entries).toBe(at(1)[0].log.value!.entries);
  });

  test("a log starts after its snapshot, and is unknown if no field gives the snapshot index", () => {
    const covers = logs(['{"lastIncludedIndex":9,"log":[0,{"term":3,"command":1}]}']);
    expect(covers(0)[0].log.value).toMatchObject({ first: 10, length: 1 });
    const snapshot: EventData = { kind: "snapshot", server: 0, index: 9, snapshot: "" };
    const unknown = after(
      [boot(0), snapshot, { kind: "end" }],
      [
        { n: 0, server: 0, fields: '{"log":[0]}' },
        { n: 2, server: 0, fields: '{"log":[0,{"term":3}]}' },
      ],
    );
    expect(unknown(2)[0].log).toEqual({});
  });
});

test("a crashed server keeps its last state, and a restarted server shows its saved state", () => {
  const saved = JSON.stringify({ currentTerm: 1, votedFor: 0, log: [{ term: 1, command: "x" }] });
  const save: EventData = { kind: "save", server: 0, state: saved, sizeBytes: saved.length };
  const crash: EventData = { kind: "crash", server: 0, incarnation: 1, kept: 0, cut: 0 };
  const empty: EventData = { kind: "save", server: 0, state: '{"votedFor":null,"log":[]}', sizeBytes: 1 };
  const at = after([boot(0), empty, save, crash, boot(0, 2)]);
  expect(at(3)[0].isUp).toBe(false);
  expect(termsOf(at(3)[0])).toEqual([1]);
  expect(at(4)[0]).toMatchObject({ isUp: true, votedFor: { value: 0, isInferred: true }, commitIndex: { value: 0 } });
  expect(termsOf(at(4)[0])).toEqual([1]);
});

test("disconnected servers, both ends of a cut link and the smaller partition count as cut off", () => {
  const faults: Fault[] = [
    { verb: "disconnect", nodes: [0] },
    { verb: "heal" },
    { verb: "cut", link: [0, 1] },
    { verb: "mend", link: [0, 1] },
    { verb: "partition", sides: [[0], [1, 2]] },
    { verb: "heal" },
    { verb: "cut", link: [0, 3] },
  ];
  const at = after(
    faults.map((fault) => buildFaultEvent(fault, 1, 3)),
    [],
    3,
  );
  const cuts = [0, 1, 2, 3, 4, 6].map((place) =>
    at(place)
      .slice(0, 2)
      .map(({ isCut }) => isCut),
  );
  expect(cuts).toEqual([
    [true, false],
    [false, false],
    [true, true],
    [false, false],
    [true, false],
    [false, false],
  ]);
});

test("a killed leader is shown as killed, until it boots again", () => {
  const at = after([
    boot(0),
    { kind: "state", server: 0, term: 1, isLeader: true },
    { kind: "kill", server: 0 },
    boot(0, 2),
  ]);
  expect([1, 2, 3].map((place) => at(place)[0].isKilled)).toEqual([undefined, true, undefined]);
  expect(roleTitleOf({} as RunAnimation, at(2)[0])).toBe("killed");
});
