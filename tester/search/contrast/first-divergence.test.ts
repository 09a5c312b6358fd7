import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { divergenceOf } from "./first-divergence";

const YES = '{"voteGranted":true}';
const NO = '{"voteGranted":false}';

/** Builds a trace in which S0 requests S2's vote and gets this reply, and `leader` becomes leader. */
function runWith(reply: string, { atUs = 1_000, leader = 1, args = '{"term":3}' } = {}): Trace {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "s" }));
  trace.record(atUs, { kind: "send", server: 0, to: 2, call: 1, method: "Raft.requestVote", args });
  trace.record(atUs, { kind: "state", server: leader, term: 2, isLeader: true });
  trace.record(atUs, { kind: "answer", server: 2, to: 0, call: 1, reply });
  return trace;
}

test("runs diverge where a server replies differently to the same request, regardless of timing", () => {
  const parting = divergenceOf(runWith(NO).events, runWith(YES, { atUs: 7_000, leader: 2 }).events);
  expect(parting).toEqual({ n: 3, atUs: 1_000, what: "S2 answers S0's requestVote with", here: NO, there: YES });
});

test("replies to different requests aren't compared, and leaders are compared instead", () => {
  const other = runWith(YES, { leader: 2, args: '{"term":4}' });
  expect(divergenceOf(runWith(NO).events, other.events)).toMatchObject({
    what: "the leader of term 2 is",
    here: "S1",
    there: "S2",
  });
  expect(divergenceOf(runWith(NO).events, runWith(NO).events)).toBeUndefined();
});
