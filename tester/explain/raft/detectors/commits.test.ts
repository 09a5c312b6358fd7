import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

function rules(stage: TraceBuilder): string[] {
  return brokenRules(stage.events).map(({ rule }) => rule);
}

/** S0 leads term 3 of five servers with a log of these terms; S1 has all of it. */
function acknowledged(log: number[], by: number[]): TraceBuilder {
  const stage = new TraceBuilder(5);
  stage.save(0, 3, { votedFor: 0, log });
  stage.fire(0);
  stage.state(0, 3, "leader");
  for (const follower of by) {
    const call = stage.appendEntries(0, follower, 3, [0, 0], log);
    stage.save(follower, 3, { log });
    stage.answer(call, { term: 3, success: true });
    stage.state(follower, 3);
    stage.return(call);
  }
  return stage;
}

function commits(stage: TraceBuilder): string[] {
  stage.apply(0, 1);
  return rules(stage).filter((rule) => rule !== "majority-elects");
}

test("a majority's copies of an entry of the own term are enough; fewer aren't", () => {
  expect(commits(acknowledged([3], [1, 2]))).toEqual([]);
  expect(commits(acknowledged([3], [1]))).toEqual(["majority-commits"]);
});

test("copies of an entry of an older term", () => {
  expect(commits(acknowledged([1], [1, 2]))).toEqual(["own-term-commits"]);
  expect(commits(acknowledged([1, 3], [1, 2]))).toEqual([]);
});

test("a follower goes up to leaderCommit, and not past the last new entry", () => {
  for (const told of [1, 0]) {
    const stage = new TraceBuilder();
    stage.state(1, 1, "leader");
    const call = stage.appendEntries(1, 0, 1, [0, 0], [1, 1], told);
    stage.save(0, 1, { log: [1, 1] });
    stage.apply(0, 1);
    stage.answer(call, { term: 1, success: true });
    stage.state(0, 1);
    const found = rules(stage).filter((rule) => rule !== "majority-elects");
    expect(found).toEqual(told === 1 ? [] : ["commit-to-the-last-new-entry"]);
  }
});

test("what can't be read keeps a follower's commits from view only if leaders send such things", () => {
  for (const role of ["follower", "leader"] as const) {
    const stage = new TraceBuilder();
    stage.state(1, 1, "leader");
    stage.state(2, 2, role);
    stage.call(2, 0, "Raft.whatever", { colour: "blue" });
    stage.state(0, 1);
    const call = stage.appendEntries(1, 0, 1, [0, 0], [1, 1], 0);
    stage.save(0, 1, { log: [1, 1] });
    stage.apply(0, 1);
    stage.answer(call, { term: 1, success: true });
    stage.state(0, 1);
    const found = rules(stage).filter((rule) => rule !== "majority-elects");
    expect(found).toEqual(role === "leader" ? [] : ["commit-to-the-last-new-entry"]);
  }
});

test("a commit that heartbeats tell, and messages with entries don't", () => {
  for (const entries of [[1], [1, 2]]) {
    const stage = new TraceBuilder();
    stage.save(0, 1, { log: [1, 1] });
    stage.state(0, 2);
    stage.state(1, 2, "leader");
    const log = entries.map((term, i) => ({ term, command: i + 1 }));
    const call = stage.call(1, 0, "Raft.appendEntries", { term: 2, prevLogIndex: 0, prevLogTerm: 0, entries: log });
    if (entries.length > 1) stage.save(0, 2, { log: [1, 2] });
    stage.answer(call, { term: 2, success: true });
    stage.call(1, 0, "Raft.heartbeat", { term: 2, commit: 2 });
    for (const index of [1, 2]) stage.apply(0, index);
    stage.state(0, 2);
    const found = rules(stage).filter((rule) => rule !== "majority-elects");
    expect(found).toEqual(entries.length > 1 ? [] : ["commit-to-the-last-new-entry"]);
  }
});

test("an entry applied again, after a late message that says less", () => {
  const stage = new TraceBuilder();
  stage.state(1, 1, "leader");
  const first = stage.appendEntries(1, 0, 1, [0, 0], [1, 1], 2);
  stage.save(0, 1, { log: [1, 1] });
  stage.apply(0, 1);
  stage.apply(0, 2);
  stage.answer(first, { term: 1, success: true });
  stage.state(0, 1);
  const late = stage.appendEntries(1, 0, 1, [0, 0], [1], 1);
  stage.answer(late, { term: 1, success: true });
  stage.fire(0);
  stage.apply(0, 2);
  expect(rules(stage)).toContain("commit-index-only-grows");
});

/** S0, which has taken three commands, commits up to an index when S1 confirms a message without any of them. */
function commitsOn(emptyMessages: number, from: number): string[] {
  const stage = new TraceBuilder();
  stage.save(0, 3, { votedFor: 0, log: [3, 3, 3] });
  stage.fire(0);
  stage.state(0, 3, "leader");
  for (const index of [1, 2, 3]) {
    stage.record({ kind: "start", server: 0, command: String(index) });
    stage.record({ kind: "started", server: 0, index, term: 3, isLeader: true });
  }
  for (let i = 0; i < emptyMessages; i++) {
    const call = stage.appendEntries(0, 1, 3, [0, 0], []);
    stage.answer(call, { term: 3, success: true });
    stage.state(1, 3);
    stage.return(call);
  }
  for (let index = from; index <= 3; index++) stage.apply(0, index);
  return rules(stage).filter((rule) => rule !== "majority-elects");
}

test("commits beyond what was confirmed: a guessed matchIndex is named only where nothing else explains them", () => {
  expect(commitsOn(1, 2)).toEqual(["match-index-is-acknowledged", "match-index-is-acknowledged"]);
  expect(commitsOn(1, 1)[0]).toBe("majority-commits");
  // It didn't commit on the first such answer.
  expect(commitsOn(2, 2)).toEqual(["majority-commits", "majority-commits"]);
});

test("heartbeats of their own tell what is committed, and not that a log has it", () => {
  for (const [applies, rules] of [
    [1, []],
    [2, ["commit-to-the-last-new-entry"]],
  ] as const) {
    const stage = new TraceBuilder();
    stage.save(0, 1, { log: [1, 1] });
    stage.state(0, 1);
    stage.fire(1);
    stage.state(1, 2, "leader");
    const call = stage.appendEntries(1, 0, 2, [0, 0], [1]);
    stage.answer(call, { term: 2, success: true });
    stage.state(0, 2);
    stage.fire(1);
    stage.call(1, 0, "Raft.heartbeat", { term: 2, leaderId: 1, committed: 2 });
    for (let index = 1; index <= applies; index++) stage.apply(0, index);
    const found = brokenRules(stage.events).flatMap(({ rule, servers }) => (servers[0] === 0 ? [rule] : []));
    expect(found).toEqual(rules);
  }
});

test.each([
  ["once", [2]],
  ["twice, differently", [1, 2]],
])("the answer to a heartbeat may say up to where a log is the same: %s", (_, answers) => {
  const stage = new TraceBuilder();
  stage.save(0, 3, { votedFor: 0, log: [1, 3] });
  stage.fire(0);
  stage.state(0, 3, "leader");
  const append = (log: number[]): number => {
    stage.fire(0);
    const call = stage.appendEntries(0, 1, 3, [0, 0], log);
    stage.answer(call, { term: 3, success: true, has: log.length });
    stage.state(1, 3);
    return call;
  };
  for (const log of [[], [1]]) stage.return(append(log));
  // The answer is lost.
  append([1, 3]);
  stage.fire(0);
  const beat = stage.send(0, 1, "Raft.heartbeat", { term: 3, leaderId: 0 });
  for (const has of answers) {
    stage.deliver(beat);
    stage.save(1, 3, { log: [1, 3] });
    stage.answer(beat, { term: 3, has });
  }
  stage.return(beat);
  stage.apply(0, 1);
  stage.apply(0, 2);
  expect(rules(stage).filter((rule) => rule !== "majority-elects")).toEqual([]);
});

test("an answer of a later term that says neither yes nor no confirms nothing", () => {
  const stage = new TraceBuilder();
  stage.save(0, 1, { votedFor: 0, log: [1] });
  stage.fire(0);
  stage.state(0, 1, "leader");
  stage.state(1, 2);
  const refused = stage.appendEntries(0, 1, 1, [0, 0], [1]);
  stage.answer(refused, { term: 2 });
  stage.return(refused);
  stage.save(0, 4, { votedFor: 0, log: [1] });
  stage.state(0, 4, "leader");
  stage.fire(0);
  const accepted = stage.appendEntries(0, 1, 4, [0, 0], [1]);
  stage.save(1, 4, { log: [1] });
  stage.answer(accepted, { term: 4, success: true });
  stage.state(1, 4);
  stage.return(accepted);
  stage.apply(0, 1);
  expect(rules(stage)).toContain("own-term-commits");
});

test("a leader that believes too much of its followers doesn't count copies of an older term's entry", () => {
  const stage = new TraceBuilder();
  stage.save(0, 3, { votedFor: 0, log: [1, 1, 3] });
  stage.fire(0);
  stage.state(0, 3, "leader");
  for (const [sent, has] of [
    [0, 0],
    [1, 1],
    [2, 3],
    [0, 0],
    [1, 1],
    [2, 2],
  ]) {
    stage.fire(0);
    const call = stage.appendEntries(0, 1, 3, [0, 0], [1, 1].slice(0, sent));
    stage.answer(call, { term: 3, success: true, has });
    stage.state(1, 3);
    stage.return(call);
  }
  stage.apply(0, 1);
  expect(rules(stage)).not.toContain("own-term-commits");
});
