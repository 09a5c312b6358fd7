/** Checks that messages in a program's own format are read correctly, or not at all. */
import type { TraceEvent } from "../../../engine/trace/event";
import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";
import { World } from "../world";

/** A candidate requests votes, receives these replies, and is elected. */
function elect(stage: TraceBuilder, candidate: number, term: number, replies: ReadonlyMap<number, object>): void {
  stage.fire(candidate);
  const calls = [...replies].map(([to, reply]) => ({ call: ask(stage, candidate, to, term), to, reply }));
  stage.state(candidate, term);
  for (const { call, to, reply } of calls) {
    stage.deliver(call);
    stage.answer(call, reply);
    stage.state(to, term);
  }
  stage.return(calls[0].call);
  stage.state(candidate, term, "leader");
}

function ask(stage: TraceBuilder, who: number, to: number, epoch: number): number {
  return stage.send(who, to, "Raft.deliver", { kind: "ballot", epoch, who, tail: { i: 0, e: 0 } });
}

test.each([
  ["a flag with a usual name", (epoch: number, ok: boolean) => ({ epoch, ok }), true],
  ["the only flag", (epoch: number, yours: boolean) => ({ epoch, yours }), true],
  ["a flag that means no", (epoch: number, isYes: boolean) => ({ epoch, taken: !isYes }), false],
  ["a number", (epoch: number, isYes: boolean) => ({ epoch, ok: isYes ? 1 : 0 }), false],
  ["a word", (epoch: number, isYes: boolean) => ({ epoch, verdict: isYes ? "yours" : "taken" }), false],
])("a second vote is found only if the verdict can be read: %s", (_, reply, isRead) => {
  const stage = new TraceBuilder();
  elect(
    stage,
    0,
    1,
    new Map([
      [1, reply(1, true)],
      [2, reply(1, false)],
    ]),
  );
  elect(stage, 1, 2, new Map([[0, reply(2, true)]]));
  stage.fire(2);
  const second = ask(stage, 2, 0, 2);
  stage.state(2, 2);
  stage.deliver(second);
  stage.answer(second, reply(2, true));
  expect(brokenRules(stage.events).map(({ what }) => what)).toEqual(
    isRead ? ["S0 voted for S1 in term 2, but now votes for S2 in the same term"] : [],
  );
});

test("ids 0 and 1 in replies aren't mistaken for booleans", () => {
  const stage = new TraceBuilder();
  const reply = (from: number): object => ({ epoch: 1, from });
  elect(
    stage,
    2,
    1,
    new Map([
      [1, reply(1)],
      [0, reply(0)],
    ]),
  );
  const world = new World(stage.events);
  const answers = stage.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).yes)).toEqual([undefined, undefined]);
});

test("a heartbeat that omits its entries has none, but one with unparsable entries may have some", () => {
  const stage = new TraceBuilder();
  stage.state(0, 1, "leader");
  const place = { term: 1, leaderId: 0, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  const entry = { term: 1, command: "the first" };
  for (const more of [{ entries: [entry] }, {}, { entries: [entry, "nothing known"] }]) {
    stage.fire(0);
    stage.call(0, 1, "Raft.appendEntries", { ...place, ...more });
  }
  const world = new World(stage.events);
  expect([0, 1, 2].map((call) => world.requestOf({ call }))).toMatchObject([
    { kind: "append", entries: [{ term: 1 }] },
    { kind: "append", entries: [] },
    { kind: "heartbeat", isLoaded: true },
  ]);
});

test("a follower's match index is recognized in a reply, whatever its name or base", () => {
  for (const above of [0, 1]) {
    const stage = new TraceBuilder();
    stage.state(0, 1, "leader");
    const calls = [1, 2, 3].map((end) => {
      stage.fire(0);
      const call = stage.appendEntries(0, 1, 1, [0, 0], Array<number>(end).fill(1));
      stage.answer(call, { term: 1, success: true, place: end + above });
      return call;
    });
    const world = new World(stage.events);
    expect(calls.map((call) => world.replyOf({ call, reply: `{"success":true,"place":${9 + above}}` }).upTo)).toEqual([
      9, 9, 9,
    ]);
  }
});

test("indexes may include a sentinel entry, and messages may name both servers", () => {
  const stage = new TraceBuilder();
  const send = (to: number, type: string, body: object): number =>
    stage.send(0, to, "Raft.deliver", { src: "n0", dest: `n${to}`, body: { type, term: 1, ...body } });
  stage.fire(0);
  const votes = [1, 2].map((to) => send(to, "request_vote", { last_log_index: 1, last_log_term: 0 }));
  stage.state(0, 1, "leader");
  const place = { prev_log_index: 1, prev_log_term: 0 };
  const heartbeats = [1, 2].map((to) => send(to, "append_entries", { ...place, entries: [], leader_commit: 0 }));
  expect([...votes, ...heartbeats].map((call) => new World(stage.events).requestOf({ call }))).toMatchObject([
    { kind: "vote", log: { index: 0 } },
    { kind: "vote", log: { index: 0 } },
    { kind: "append", prevLogIndex: 0, leaderCommit: 0 },
    { kind: "append", prevLogIndex: 0, leaderCommit: 0 },
  ]);
  stage.record({ kind: "start", server: 0, command: '"the first"' });
  stage.record({ kind: "started", server: 0, index: 1, term: 1, isLeader: true });
  stage.apply(0, 1, "the first");
  const entries = [{ term: 1, op: "the first" }];
  const call = send(1, "append_entries", { ...place, entries, leader_commit: 2 });
  expect(new World(stage.events).requestOf({ call })).toMatchObject({ prevLogIndex: 0, leaderCommit: 1 });
});

/** Returns the last saved state. */
function savedIn(events: readonly TraceEvent[]): string {
  return events.flatMap((event) => (event.kind === "save" ? event.state : [])).at(-1)!;
}

test("a server's own id in its saved state isn't mistaken for a vote", () => {
  const stage = new TraceBuilder();
  const save = (server: number, currentTerm: number): void => {
    const state = JSON.stringify({ ID: server, currentTerm, logs: [] });
    stage.record({ kind: "save", server, state, sizeBytes: state.length });
  };
  for (const candidate of [0, 1]) {
    stage.fire(candidate);
    save(candidate, candidate + 1);
    stage.requestVote(candidate, 2, candidate + 1);
    stage.state(candidate, candidate + 1);
    save(2, candidate + 1);
    stage.state(2, candidate + 1);
  }
  expect(new World(stage.events).read(savedIn(stage.events))).toMatchObject({ term: 2, votedFor: undefined });
});

test("a field with an unusual name is read if no other number could be meant", () => {
  const requestWith = (more: object): unknown => {
    const stage = new TraceBuilder(3, "2d");
    stage.state(1, 2, "leader");
    const call = stage.send(1, 2, "Raft.install", { term: 2, from: 1, upTo: 10, upToTerm: 1, data: "x", ...more });
    return new World(stage.events).requestOf({ call });
  };
  expect(requestWith({})).toMatchObject({ kind: "install", lastIncludedIndex: 10, lastIncludedTerm: 1 });
  expect(requestWith({ offset: 0 })).not.toMatchObject({ kind: "install" });
});

test("entries that aren't in an array make a request unreadable, not empty", () => {
  const entry = { term: 1, command: "the first" };
  for (const more of [{ entry }, { entries: { 1: entry } }]) {
    const stage = new TraceBuilder();
    stage.state(0, 1, "leader");
    const call = stage.send(0, 1, "Raft.appendEntries", { term: 1, prevLogIndex: 0, prevLogTerm: 0, ...more });
    expect(new World(stage.events).requestOf({ call })).toMatchObject({ kind: "heartbeat", isLoaded: true });
  }
});

test("a term isn't mistaken for a follower's last index, even if the values match", () => {
  const stage = new TraceBuilder(7);
  for (const term of [2, 3, 4]) {
    stage.fire(0);
    stage.state(0, term, "leader");
    const call = stage.appendEntries(0, 1, term, [0, 0], Array<number>(term - 1).fill(1));
    stage.answer(call, { term, hint: "none" });
  }
  const world = new World(stage.events);
  const answers = stage.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).upTo)).toEqual([undefined, undefined, undefined]);
});

test("an index that keeps pace with the term for a while isn't read as the term", () => {
  const stage = new TraceBuilder();
  for (const [i, term] of [1, 2, 3, 4, 5, 6, 7, 8, 9, 9].entries()) {
    stage.fire(0);
    stage.state(0, term, "leader");
    const call = stage.appendEntries(0, 1, term, [i, i], [term]);
    stage.answer(call, { stored: [i + 1] });
    stage.state(1, term);
  }
  expect(brokenRules(stage.events).map(({ rule }) => rule)).not.toContain("one-current-term");
});
