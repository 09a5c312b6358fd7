import { diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

const LIMIT = 40;

/** S0, which leads term 1, sends S1 the same entries until its budget is used up. */
function flood(reply: object, base = 0, waits = true): string[] {
  const stage = new TraceBuilder();
  stage.fire(0);
  stage.save(0, 1, { votedFor: 0, log: [1, 1], ...(base > 0 && { base, baseTerm: 1, snapshot: "it" }) });
  stage.state(0, 1, "leader");
  stage.save(1, 1, { log: [] });
  for (let i = 0; i < LIMIT; i++) {
    const call = stage.appendEntries(0, 1, 1, [base, base === 0 ? 0 : 1], [1]);
    stage.answer(call, reply);
    if (waits) stage.return(call);
  }
  const { n, atUs } = stage.record({
    kind: "overrun",
    server: 0,
    budget: "calls",
    limit: LIMIT,
    unit: "calls",
    hint: "",
  });
  const words = { title: "", source: "", what: "", expected: "", got: "", often: "" };
  const { broken } = diagnose(stage.events, { law: "budget", n, atUs, servers: [0], frames: [], ...words });
  return broken.map(({ rule, what }) => `${rule}: ${what}`);
}

test("too many calls: what they say, and why they go on", () => {
  expect(flood({ term: 1, success: true })).toContainEqual(
    `sends-in-measure: S0 sends S1 the same message ${LIMIT} times within a second`,
  );
  expect(flood({ term: 1, success: false }, 5)[0]).toBe(
    `snapshot-sent-where-entries-are-gone: S0 sends S1 the same message ${LIMIT} times within a second: entries after index 5, ` +
      "which S1 refuses each time, and the ones before are gone since its own snapshot up to index 5",
  );
});

test("whoever doesn't wait for answers goes on for another reason than a refusal", () => {
  const what = `sends-in-measure: S0 sends S1 the same message ${LIMIT} times within a second`;
  expect(flood({ term: 1, success: false }, 5, false)).toContainEqual(what);
});

/** S0 applies index 1 when only its own disk has it. S1 crashes, and S2 leads with another entry there. */
function replaced(isSavedByS1: boolean): string[] {
  const stage = new TraceBuilder(3, "2c");
  for (const id of [0, 1, 2]) stage.save(id, 1);
  stage.fire(0);
  stage.state(0, 1, "leader");
  stage.record({ kind: "start", server: 0, command: '"the first"' });
  stage.save(0, 1, { log: [{ term: 1, command: "the first" }] });
  const call = stage.appendEntries(0, 1, 1, [0, 0], [{ term: 1, command: "the first" }]);
  if (isSavedByS1) stage.save(1, 1, { log: [{ term: 1, command: "the first" }] });
  stage.answer(call, { code: "unreadable" });
  stage.return(call);
  stage.apply(0, 1, "the first");
  stage.restart(1);
  stage.fire(2);
  stage.apply(2, 1, "another");
  const { n, atUs } = stage.events.at(-1)!;
  const words = { title: "", source: "", what: "", expected: "", got: "", often: "" };
  const violation = { law: "same-command-same-index", n, atUs, servers: [0, 2], frames: [], ...words };
  return diagnose(stage.events, violation).broken.map(({ what }) => what);
}

test("an entry that too few disks had when it was applied", () => {
  const what =
    "S0 applies index 1 when it is on the disk of 1 of 3 servers, and S1, which has it in memory at most, crashes";
  expect(replaced(false)).toContain(what);
  expect(replaced(true)).not.toContain(what);
});

/** S0 has led term 1. The others stand for election in turn, and nobody wins. */
function deposed(standsAgain: boolean): string[] {
  const stage = new TraceBuilder();
  stage.fire(0);
  stage.save(0, 1, { votedFor: 0 });
  stage.state(0, 1, "leader");
  for (let term = 2; term < 3_000; term++) {
    const from = 1 + (term % 2);
    stage.fire(from);
    stage.save(from, term, { votedFor: from });
    const call = stage.requestVote(from, 0, term);
    stage.state(from, term);
    if (term === 2) stage.state(0, term);
    if (term > 20) continue;
    stage.answer(call, { term, voteGranted: false });
  }
  if (standsAgain) {
    stage.fire(0);
    stage.requestVote(0, 1, 3_000);
    stage.state(0, 3_000);
  }
  return diagnose(stage.events, stage.violation("leader")).broken.map(({ what }) => what);
}

test("a leader that has stepped down, and never stands for election again", () => {
  const what = "S0, which led term 1, steps down, and stands for no election after that";
  expect(deposed(false)).toContain(what);
  expect(deposed(true)).not.toContain(what);
});

test("a server that gets copies of an old request all the time, and stands for no election", () => {
  const stage = new TraceBuilder();
  stage.fire(1);
  const call = stage.send(1, 0, "Raft.requestVote", { term: 1, candidateId: 1, lastLogIndex: 0, lastLogTerm: 0 });
  stage.state(1, 1);
  stage.state(0, 1, "leader");
  stage.state(0, 2);
  for (let i = 0; i < 2_200; i++) {
    if (i % 100 === 0) stage.deliver(call);
    else stage.record({ kind: "step", text: "" });
  }
  stage.record({ kind: "crash", server: 1, incarnation: 1, kept: 0, cut: 0 });
  const [hint] = diagnose(stage.events, stage.violation("leader")).broken.filter(({ isHint }) => isHint);
  expect(hint.what).toBe(
    "S0, in term 2, gets messages of an earlier term from S1 all the time, and stands for no election",
  );
});

test("elections that come at the same pace, whatever timer measures it", () => {
  const found = (paceOf: (nth: number) => number): string[] => {
    const stage = new TraceBuilder();
    for (let nth = 0; nth < 24; nth++) {
      const from = nth % 2;
      while (stage.events.length < 100 * (nth + 1) + paceOf(nth)) stage.record({ kind: "step", text: "" });
      stage.fire(from);
      stage.requestVote(from, 2, nth + 1);
      stage.state(from, nth + 1);
    }
    return diagnose(stage.events, stage.violation("leader")).broken.map(({ what }) => what);
  };
  const what = "the last 10 elections of every server begin 200 ms after one another";
  expect(found(() => 0)).toContain(what);
  expect(found((nth) => (nth % 3) * 20)).not.toContain(what);
});

test("what is applied in place of the command that start took", () => {
  const found = (isTaken: boolean): string[] => {
    const stage = new TraceBuilder();
    stage.fire(0);
    stage.state(0, 1, "leader");
    if (isTaken) {
      stage.record({ kind: "start", server: 0, command: "{}" });
      stage.record({ kind: "started", server: 0, index: 1, term: 1, isLeader: true });
    }
    stage.apply(0, 1, { done: true });
    const { n, atUs } = stage.events.at(-1)!;
    const words = { title: "", source: "", what: "nobody started it", expected: "", got: "", often: "" };
    const violation = { law: "only-started-commands", n, atUs, servers: [0], frames: [], ...words };
    return diagnose(stage.events, violation).broken.map(({ rule, what }) => `${rule}: ${what}`);
  };
  expect(found(true)).toContain(
    'command-stays-as-taken: S0 has taken {} at index 1, and S0 applies {"done":true} there',
  );
  expect(found(false)).toContain("log-holds-commands-alone: nobody started it");
});

/** S0 leads term 1, and has applied two entries. S1 has confirmed the first, and gets these messages from then on. */
function follows(entries: number[], reply: object): string[] {
  const stage = new TraceBuilder();
  stage.save(0, 1, { votedFor: 0, log: [1, 1] });
  stage.save(1, 1, { votedFor: 0, log: [1] });
  stage.fire(0);
  stage.state(0, 1, "leader");
  const send = (prev: number, log: number[], answer: object): void => {
    const call = stage.appendEntries(0, 1, 1, [prev, prev === 0 ? 0 : 1], log);
    stage.answer(call, answer);
    stage.return(call);
  };
  send(0, [1], { term: 1, success: true });
  for (const index of [1, 2]) stage.apply(0, index);
  for (let i = 0; i < 4; i++) send(1, entries, reply);
  return diagnose(stage.events, stage.violation("agreement")).broken.map(({ rule, what }) => `${rule}: ${what}`);
}

test("a follower that lacks entries, and gets messages without any", () => {
  const what =
    "next-index-backs-up: S0 has applied up to index 2, S1 has confirmed no more than index 1, and S0 sends it only messages " +
    "without entries";
  // All that it is sent counts from the first second on: also what it has confirmed.
  expect(follows([], { term: 1, success: true })).not.toContain(what.replace("S0 has", "S1 has"));
  expect(follows([1], { term: 1, success: true })).not.toContain(what);
});

test("what a follower is told counts once it has reached it", () => {
  for (const isDelivered of [true, false]) {
    const stage = new TraceBuilder();
    stage.save(0, 1, { votedFor: 0, log: [1] });
    stage.fire(0);
    stage.state(0, 1, "leader");
    const call = stage.appendEntries(0, 1, 1, [0, 0], [1]);
    stage.save(1, 1, { votedFor: 0, log: [1] });
    stage.answer(call, { term: 1, success: true });
    stage.return(call);
    stage.apply(0, 1);
    const args = { term: 1, leaderId: 0, prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 1 };
    const beat = stage.send(0, 1, "Raft.appendEntries", args);
    if (isDelivered) stage.deliver(beat);
    const found = diagnose(stage.events, stage.violation("agreement")).broken.map(({ what }) => what);
    const what = "S1 has stored entries up to index 1, was told that 1 is committed, and has applied up to index 0";
    expect(found.includes(what)).toBe(isDelivered);
  }
});
