import { runEvent } from "../../engine/trace/run-event.fixture";
import type { RunReply } from "../../run/child/child-messages";
import { VIOLATION } from "../../run/result.fixture";
import { Trace } from "../../engine/trace/trace";
import { failsAlike } from "./same-failure";

const failing = (law: string, ...frames: string[]): RunReply => ({
  outcome: { verdict: "fail", violation: { ...VIOLATION, law, frames } } as unknown as RunReply["outcome"],
});

test("matching failures have the same law and the same source location, if any", () => {
  expect(failsAlike(failing("calm"), failing("calm"))).toBe(true);
  expect(failsAlike(failing("calm"), failing("leader"))).toBe(false);
  expect(failsAlike(failing("submission", "at a (raft.ts:1:1)"), failing("submission", "at b (raft.ts:2:1)"))).toBe(
    false,
  );
  const passing = { outcome: { verdict: "pass" } } as unknown as RunReply;
  expect(failsAlike(failing("calm"), passing)).toBe(false);
});

/** S2 votes for these candidates without saving its vote, and the run violates the given law. */
function votesFor(law: string, ...candidates: readonly number[]): RunReply {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "s" }));
  for (const server of [0, 1, 2]) trace.record(0, { kind: "boot", server, incarnation: 1 });
  for (const [i, server] of candidates.entries()) {
    const call = i + 1;
    const atUs = 1_000 * call;
    const args = { term: 1, candidateId: server, lastLogIndex: 0, lastLogTerm: 0 };
    trace.record(atUs, { kind: "fire", server, timer: 1 });
    trace.record(atUs, { kind: "state", server, term: 1, isLeader: false });
    trace.record(atUs, { kind: "send", server, to: 2, call, method: "Raft.requestVote", args: JSON.stringify(args) });
    trace.record(atUs, { kind: "deliver", server: 2, from: server, call, copy: 0 });
    trace.record(atUs, { kind: "answer", server: 2, to: server, call, reply: '{"term":1,"voteGranted":true}' });
  }
  return { ...failing(law), trace: trace.jsonl() };
}

test("matching failures break the same rule, if one was diagnosed in the first run", () => {
  const unsaved = votesFor("calm", 0, 1);
  const none = votesFor("calm");
  expect(failsAlike(unsaved, votesFor("calm", 1, 0))).toBe(true);
  expect(failsAlike(unsaved, none)).toBe(false);
  expect(failsAlike(unsaved, votesFor("leader", 1, 0))).toBe(false);
  // If the diagnosis finds no rule, only the law is compared.
  expect(failsAlike(none, unsaved)).toBe(true);
});
