/** Checks that messages in a program's own format are interpreted from their effects. */
import type { TraceEvent } from "../../../engine/trace/event";
import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";
import { World } from "../world";
import { parseRun } from "./parsed-run";

/** A candidate requests votes, receives these replies, and is elected. */
function elect(builder: TraceBuilder, candidate: number, term: number, replies: ReadonlyMap<number, object>): void {
  builder.fire(candidate);
  const calls = [...replies].map(([to, reply]) => ({ call: ask(builder, candidate, to, term), to, reply }));
  builder.state(candidate, term);
  for (const { call, to, reply } of calls) {
    builder.deliver(call);
    builder.answer(call, reply);
    builder.state(to, term);
  }
  builder.return(calls[0].call);
  builder.state(candidate, term, "leader");
}

function ask(builder: TraceBuilder, who: number, to: number, epoch: number): number {
  return builder.send(who, to, "Raft.deliver", { kind: "ballot", epoch, who, tail: { i: 0, e: 0 } });
}

test.each([
  ["numbers", (epoch: number, isYes: boolean) => ({ epoch, ok: isYes ? 1 : 0 })],
  ["words", (epoch: number, isYes: boolean) => ({ epoch, verdict: isYes ? "yours" : "taken" })],
  ["arrays", (epoch: number, isYes: boolean) => [epoch, isYes]],
])("detects a second vote expressed in %s", (_, reply) => {
  const builder = new TraceBuilder();
  elect(
    builder,
    0,
    1,
    new Map([
      [1, reply(1, true)],
      [2, reply(1, false)],
    ]),
  );
  elect(builder, 1, 2, new Map([[0, reply(2, true)]]));
  builder.fire(2);
  const second = ask(builder, 2, 0, 2);
  builder.state(2, 2);
  builder.deliver(second);
  builder.answer(second, reply(2, true));
  expect(brokenRules(builder.events).map(({ rule, what }) => [rule, what])).toEqual([
    ["one-vote-a-term", "S0 voted for S1 in term 2, but now votes for S2 in the same term"],
  ]);
});

test("duplicate requests with different replies aren't used to infer what a reply means", () => {
  const builder = new TraceBuilder();
  builder.fire(1);
  const call = ask(builder, 1, 0, 1);
  builder.state(1, 1);
  builder.deliver(call);
  builder.answer(call, { epoch: 1, verdict: "yours" });
  builder.state(0, 1);
  builder.deliver(call);
  builder.answer(call, { epoch: 1, verdict: "taken" });
  builder.return(call);
  builder.state(1, 1, "leader");
  builder.fire(2);
  const second = ask(builder, 2, 0, 1);
  builder.state(2, 1);
  builder.deliver(second);
  builder.answer(second, { epoch: 1, verdict: "taken" });
  expect(brokenRules(builder.events)).toEqual([]);
});

test("ids 0 and 1 in replies aren't mistaken for booleans", () => {
  const builder = new TraceBuilder();
  const reply = (from: number): object => ({ epoch: 1, from });
  elect(
    builder,
    2,
    1,
    new Map([
      [1, reply(1)],
      [0, reply(0)],
    ]),
  );
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).isSuccess)).toEqual([undefined, undefined]);
});

test("a log that is saved as a Map, with a sentinel at index 0, holds what its leader sends", () => {
  const builder = new TraceBuilder();
  const [first, second] = [1, 2].map((index) => ({ t: 1, cmd: `command ${index}` }));
  const state = JSON.stringify({
    epoch: 1,
    ballot: 0,
    log: [
      [0, { t: 0, cmd: null }],
      [1, first],
      [2, second],
    ],
  });
  builder.state(0, 1, "leader");
  for (const [i, { cmd }] of [first, second].entries()) {
    builder.record({ kind: "start", server: 0, command: JSON.stringify(cmd) });
    builder.record({ kind: "save", server: 0, state, sizeBytes: state.length });
    builder.record({ kind: "started", server: 0, index: i + 1, term: 1, isLeader: true });
  }
  for (const after of [0, 1]) {
    builder.fire(0);
    const lines = [first, second].slice(after);
    builder.call(0, 1, "Raft.feed", { epoch: 1, who: 0, after, afterEpoch: after, lines, safe: 0 });
  }
  expect(brokenRules(builder.events).map(({ what }) => what)).toEqual([]);
});

test("a heartbeat that omits its entries has none, but one with unparsable entries may have some", () => {
  const builder = new TraceBuilder();
  builder.state(0, 1, "leader");
  const place = { term: 1, leaderId: 0, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  const entry = { term: 1, command: "the first" };
  for (const more of [{ entries: [entry] }, {}, { entries: [entry, "nothing known"] }]) {
    builder.fire(0);
    builder.call(0, 1, "Raft.appendEntries", { ...place, ...more });
  }
  const world = new World(builder.events);
  expect([1, 2, 3].map((call) => world.requestOf({ call }))).toMatchObject([
    { kind: "append", entries: [{ term: 1 }] },
    { kind: "append", entries: [] },
    { kind: "heartbeat", isLoaded: true },
  ]);
});

test("a follower's match index is recognized in a reply, whatever its name or base", () => {
  for (const above of [0, 1]) {
    const builder = new TraceBuilder();
    builder.state(0, 1, "leader");
    const calls = [1, 2, 3].map((end) => {
      builder.fire(0);
      const call = builder.appendEntries(0, 1, 1, [0, 0], Array<number>(end).fill(1));
      builder.answer(call, { term: 1, success: true, place: end + above });
      return call;
    });
    const world = new World(builder.events);
    expect(calls.map((call) => world.replyOf({ call, reply: `{"success":true,"place":${9 + above}}` }).upTo)).toEqual([
      9, 9, 9,
    ]);
  }
});

test("a reply may say who the server voted for, and ids 0 and 1 aren't mistaken for booleans", () => {
  const builder = new TraceBuilder();
  const asks = (candidate: number, to: number, term: number, vote: number, wins: boolean): void => {
    builder.fire(candidate);
    const call = builder.send(candidate, to, "Raft.requestVote", { term, candidateId: candidate });
    builder.state(candidate, term);
    builder.deliver(call);
    builder.answer(call, { term, vote });
    builder.state(to, term);
    builder.return(call);
    if (wins) builder.state(candidate, term, "leader");
  };
  asks(0, 1, 1, 0, true);
  asks(1, 2, 3, 1, true);
  asks(2, 0, 3, 1, false);
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).isSuccess)).toEqual([true, true, false]);
});

test("indexes may include a sentinel entry, and messages may name both servers", () => {
  const builder = new TraceBuilder();
  const send = (to: number, type: string, body: object): number =>
    builder.send(0, to, "Raft.deliver", { src: "n0", dest: `n${to}`, body: { type, term: 1, ...body } });
  builder.fire(0);
  const votes = [1, 2].map((to) => send(to, "request_vote", { last_log_index: 1, last_log_term: 0 }));
  builder.state(0, 1, "leader");
  const place = { prev_log_index: 1, prev_log_term: 0 };
  const heartbeats = [1, 2].map((to) => send(to, "append_entries", { ...place, entries: [], leader_commit: 0 }));
  expect([...votes, ...heartbeats].map((call) => new World(builder.events).requestOf({ call }))).toMatchObject([
    { kind: "vote", log: { index: 0 } },
    { kind: "vote", log: { index: 0 } },
    { kind: "append", prevLogIndex: 0, leaderCommit: 0 },
    { kind: "append", prevLogIndex: 0, leaderCommit: 0 },
  ]);
  builder.record({ kind: "start", server: 0, command: '"the first"' });
  builder.record({ kind: "started", server: 0, index: 1, term: 1, isLeader: true });
  builder.apply(0, 1, "the first");
  const entries = [{ term: 1, op: "the first" }];
  const call = send(1, "append_entries", { ...place, entries, leader_commit: 2 });
  expect(new World(builder.events).requestOf({ call })).toMatchObject({ prevLogIndex: 0, leaderCommit: 1 });
});

/** Returns the last saved state. */
function savedIn(events: readonly TraceEvent[]): string {
  return events.flatMap((event) => (event.kind === "save" ? event.state : [])).at(-1)!;
}

test("a message's kind may be split across two words, and saved state may contain nested JSON text", () => {
  const builder = new TraceBuilder();
  const send = (from: number, to: number, procedure: string, callType: string, body: object): number =>
    builder.send(from, to, "Raft.receive", { endpoint: `n${from}`, message: { callType, procedure, ...body } });
  const state = JSON.stringify({ currentTerm: "1", votedFor: "n0", log: JSON.stringify([{ command: null, term: 0 }]) });
  builder.fire(0);
  builder.record({ kind: "save", server: 0, state, sizeBytes: state.length });
  const ask = { arguments: { term: 1, candidateId: "n0", lastLogIndex: 0, lastLogTerm: 0 } };
  const calls = [1, 2].map((to) => send(0, to, "vote", "request", ask));
  builder.state(0, 1);
  for (const [i, call] of calls.entries()) {
    builder.deliver(call);
    send(i + 1, 0, "vote", "response", { results: { term: 1, voteGranted: true } });
    builder.answer(call, {});
    builder.state(i + 1, 1);
  }
  const world = new World(builder.events);
  expect(world.requestOf({ call: calls[0] })).toMatchObject({ kind: "vote", candidate: 0, log: { index: 0 } });
  expect(world.read(savedIn(world.events))).toMatchObject({ term: 1, votedFor: 0, entries: [] });
});

test("a server's own id in its saved state isn't mistaken for a vote", () => {
  const builder = new TraceBuilder();
  const save = (server: number, currentTerm: number): void => {
    const state = JSON.stringify({ ID: server, currentTerm, logs: [] });
    builder.record({ kind: "save", server, state, sizeBytes: state.length });
  };
  for (const candidate of [0, 1]) {
    builder.fire(candidate);
    save(candidate, candidate + 1);
    builder.requestVote(candidate, 2, candidate + 1);
    builder.state(candidate, candidate + 1);
    save(2, candidate + 1);
    builder.state(2, candidate + 1);
  }
  expect(new World(builder.events).read(savedIn(builder.events))).toMatchObject({ term: 2, votedFor: undefined });
});

test("a message's kind may be a number, and equal numbers are told apart by their names", () => {
  const builder = new TraceBuilder();
  const send = (to: number, MsgType: number, Term: number, body: object): number =>
    builder.send(0, to, "Raft.step", { MsgType, From: 1, To: to + 1, Term, ...body });
  const votes = [0, 1].flatMap((last) => {
    builder.save(0, last, { log: last === 0 ? [] : [1] });
    builder.fire(0);
    const calls = [1, 2].map((to) => send(to, 5, last + 1, { LogTerm: last, Index: last }));
    builder.state(0, last + 1);
    return calls;
  });
  builder.fire(0);
  builder.state(0, 2, "leader");
  builder.fire(0);
  const [heartbeat] = [1, 2].map((to) => send(to, 8, 2, { Commit: 1 }));
  const world = new World(builder.events);
  expect(world.requestOf({ call: votes[3] })).toMatchObject({ kind: "vote", log: { index: 1, term: 1 } });
  expect(world.requestOf({ call: heartbeat })).toMatchObject({ kind: "heartbeat", leaderCommit: 1 });
});

test("a hint's default isn't read as a yes if a refusal may leave it unset", () => {
  const builder = new TraceBuilder();
  builder.state(0, 1, "leader");
  const exchange = (previous: [number, number], terms: number[], reply: object) => {
    builder.fire(0);
    const call = builder.appendEntries(0, 1, 1, previous, terms);
    builder.answer(call, { term: 1, ...reply });
    builder.return(call);
  };
  exchange([1, 1], [], { code: 3, conflict: 1 });
  exchange([0, 0], [1], { code: 1, conflict: 0 });
  builder.apply(0, 1);
  exchange([5, 1], [], { code: 2, conflict: 0 });
  const world = new World(builder.events);
  expect(world.replyOf(builder.events.findLast((event) => event.kind === "answer")!).isSuccess).not.toBe(true);
});

test("a number that signals success or failure is ignored in a reply from a later term", () => {
  const builder = new TraceBuilder();
  builder.state(0, 1, "leader");
  builder.fire(0);
  const refused = builder.appendEntries(0, 1, 1, [1, 1], []);
  builder.answer(refused, { term: 1, has: null, retryAt: 1 });
  builder.return(refused);
  const accepted = builder.appendEntries(0, 1, 1, [0, 0], [1]);
  builder.answer(accepted, { term: 1, has: 1, retryAt: 0 });
  builder.return(accepted);
  builder.apply(0, 1);
  builder.state(2, 2);
  builder.fire(0);
  const late = builder.appendEntries(0, 2, 1, [0, 0], [1]);
  builder.answer(late, { term: 2, has: null, retryAt: 0 });
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).isSuccess)).toEqual([false, true, undefined]);
});

test.each([
  [{ term: 2 }, { who: 1, base: 10, baseTerm: 2, data: "up to 10" }],
  [{ mandato: 2 }, { lider: 1, hasta: 10, mandatoHasta: 2, datos: "up to 10" }],
])("a sender's id isn't mistaken for a snapshot's last term, even if the values match", (heartbeat, install) => {
  const builder = new TraceBuilder(3, "2d");
  for (const [server, term] of [
    [0, 1],
    [1, 2],
  ]) {
    builder.state(server, term, "leader");
    builder.record({ kind: "start", server, command: `"command of ${term}"` });
    builder.record({ kind: "started", server, index: 10, term, isLeader: true });
  }
  builder.record({ kind: "snapshot", server: 1, index: 10, snapshot: "up to 10" });
  builder.fire(1);
  builder.call(1, 2, "Raft.beat", heartbeat);
  const call = builder.call(1, 2, "Raft.install", { ...heartbeat, ...install });
  expect(new World(builder.events).requestOf({ call })).toMatchObject({ lastIncludedIndex: 10, lastIncludedTerm: 2 });
});

test("a snapshot ends where the service took it, even if the sender's id matches another snapshot's end", () => {
  const builder = new TraceBuilder(3, "2d");
  builder.state(1, 2, "leader");
  for (const index of [1, 10]) builder.record({ kind: "snapshot", server: 1, index, snapshot: `up to ${index}` });
  builder.fire(1);
  builder.call(1, 2, "Raft.latido", { mandato: 2 });
  const copy = { mandato: 2, lider: 1, hasta: 10, mandatoHasta: 1, datos: "up to 10" };
  const call = builder.call(1, 2, "Raft.copia", copy);
  expect(new World(builder.events).requestOf({ call })).toMatchObject({ lastIncludedIndex: 10, lastIncludedTerm: 1 });
});

test("a null match index in a follower's reply means rejection", () => {
  const builder = new TraceBuilder();
  builder.state(0, 1, "leader");
  for (const [i, has] of [null, 2, null, null, 6].entries()) {
    builder.fire(0);
    const call = builder.appendEntries(0, 1, 1, [i, 1], has === null ? [] : Array<number>(has - i).fill(1));
    builder.answer(call, { term: 1, has, goOnAt: has === null ? 5 + i : 0 });
  }
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).isSuccess)).toEqual([false, true, false, false, true]);
});

test("0 in an AppendEntries reply may be an index rather than a rejection", () => {
  const builder = new TraceBuilder();
  builder.state(0, 1, "leader");
  for (const end of [0, 1]) {
    builder.fire(0);
    const call = builder.appendEntries(0, 1, 1, [0, 0], Array<number>(end).fill(1));
    builder.answer(call, { term: 1, place: end });
    builder.return(call);
    if (end > 0) builder.apply(0, end);
  }
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).isSuccess)).toEqual([true, true]);
});

test("a term isn't mistaken for a follower's last index, even if the values match", () => {
  const builder = new TraceBuilder(7);
  for (const term of [2, 3, 4]) {
    builder.fire(0);
    builder.state(0, term, "leader");
    const call = builder.appendEntries(0, 1, term, [0, 0], Array<number>(term - 1).fill(1));
    builder.answer(call, { term, hint: "none" });
  }
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).upTo)).toEqual([undefined, undefined, undefined]);
});

test("a number that means rejection still does in a reply from a later term", () => {
  const builder = new TraceBuilder();
  const ask = (term: number, to: number, given: number, replyTerm = term): void => {
    builder.fire(0);
    const call = builder.requestVote(0, to, term);
    builder.state(0, term);
    builder.answer(call, { term: replyTerm, given });
    builder.state(to, replyTerm);
    builder.return(call);
    if (given === 1) builder.state(0, term, "leader");
  };
  ask(1, 1, 1);
  ask(2, 2, 1);
  ask(3, 1, 0, 5);
  const world = new World(builder.events);
  const answers = builder.events.filter((event) => event.kind === "answer");
  expect(answers.map((answer) => world.replyOf(answer).isSuccess)).toEqual([true, true, false]);
});

test("a message's kind may end with punctuation", () => {
  const builder = new TraceBuilder();
  const base = { kind: "log?", epoch: 1, after: { at: 0, epoch: 0 } };
  const vote = builder.send(1, 0, "Raft.handle", { kind: "vote?", epoch: 1, who: 1, tail: { at: 0, epoch: 0 } });
  builder.state(1, 1, "leader");
  const beat = builder.send(1, 0, "Raft.handle", { ...base, items: [] });
  const world = new World(builder.events);
  expect([vote, beat].map((call) => world.requestOf({ call })?.kind)).toEqual(["vote", "heartbeat"]);
});

test("in a single-term run, the term is the numeric field that all requests share", () => {
  const builder = new TraceBuilder();
  builder.fire(1);
  const vote = builder.send(1, 0, "Raft.pedirVoto", { mandato: 1, candidato: 1, ultimoIndice: 0, ultimoMandato: 0 });
  builder.state(1, 1);
  builder.fire(1);
  const beat = builder.send(1, 0, "Raft.latido", { lider: 1, mandato: 1 });
  builder.state(1, 1, "leader");
  const world = new World(builder.events);
  expect([vote, beat].map((call) => world.requestOf({ call }))).toMatchObject([
    { kind: "vote", term: 1 },
    { kind: "heartbeat", term: 1 },
  ]);
});

test("a short snapshot isn't mistaken for the message's kind", () => {
  const builder = new TraceBuilder();
  builder.state(2, 1, "leader");
  const calls = [10, 20].map((index) => {
    const snapshot = `up to ${index}`;
    builder.record({ kind: "snapshot", server: 2, index, snapshot });
    return builder.send(2, 0, "Raft.installSnapshot", [1, 2, index, 1, snapshot]);
  });
  const { messages } = parseRun(builder.events, 3);
  expect(calls.map((call) => messages.formOf(call))).toEqual(["Raft.installSnapshot", "Raft.installSnapshot"]);
});

test("an index that keeps pace with the term for a while isn't read as the term", () => {
  const builder = new TraceBuilder();
  for (const [i, term] of [1, 2, 3, 4, 5, 6, 7, 8, 9, 9].entries()) {
    builder.fire(0);
    builder.state(0, term, "leader");
    const call = builder.appendEntries(0, 1, term, [i, i], [term]);
    builder.answer(call, { stored: [i + 1] });
    builder.state(1, term);
  }
  expect(brokenRules(builder.events).map(({ rule }) => rule)).not.toContain("one-current-term");
});

test.each([
  ["an address", (epoch: number, to: number) => ({ epoch, to, kind: "outdated" })],
  ["a flag with an unknown name", (epoch: number) => ({ epoch, outdated: true })],
])("a reply isn't a yes just because it has %s", (_, outdated) => {
  const builder = new TraceBuilder();
  elect(builder, 0, 1, new Map([[1, { epoch: 1, to: 0, kind: "ballot" }]]));
  elect(builder, 2, 2, new Map([[1, { epoch: 2, to: 2, kind: "ballot" }]]));
  builder.fire(0);
  builder.state(0, 1);
  builder.fire(0);
  const call = ask(builder, 0, 1, 2);
  builder.state(0, 2);
  builder.deliver(call);
  builder.answer(call, outdated(2, 0));
  expect(brokenRules(builder.events)).toEqual([]);
});
