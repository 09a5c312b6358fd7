import type { Violation } from "../../laws/violation";
import { TraceBuilder } from "../raft/trace-builder.fixture";
import { brokenRules, diagnose } from "./diagnose";

const accepted = (slot: number, ballot: number, command: string): object => ({ slot, ballot, command });
const promise = (accepted: object[] = []): object => ({ decisions: { from: 1, commands: [] }, accepted });

/** `from` asks `to` to promise a ballot, and receives `reply`. */
function prepares(stage: TraceBuilder, from: number, to: number, ballot: number, reply: object): void {
  const call = stage.call(from, to, "Replica.prepare", { ballot, from: 1 });
  stage.answer(call, reply);
  stage.return(call);
}

function proposes(
  stage: TraceBuilder,
  from: number,
  to: number,
  ballot: number,
  command: string,
  promised = ballot,
): void {
  const call = stage.call(from, to, "Replica.accept", { ballot, proposals: [{ slot: 1, command }], decided: 0 });
  stage.answer(call, { promised, decided: 0 });
  stage.return(call);
}

/** S0 leads with ballot 3, and S1 accepts its command "a". Then S2 runs for leader with ballot 5. */
function secondLeader(accepted: object[], command: string): TraceBuilder {
  const stage = new TraceBuilder();
  prepares(stage, 0, 1, 3, { promised: 3, promise: promise() });
  stage.state(0, 3, "leader");
  proposes(stage, 0, 1, 3, "a");
  prepares(stage, 2, 1, 5, { promised: 5, promise: promise(accepted) });
  stage.state(2, 5, "leader");
  proposes(stage, 2, 1, 5, command);
  return stage;
}

const rules = (stage: TraceBuilder): string[] => brokenRules(stage.events).map(({ rule }) => rule);

test("a new leader that proposes the command reported to it breaks no rule", () => {
  expect(rules(secondLeader([accepted(1, 3, "a")], "a"))).toEqual([]);
});

test("a new leader that proposes a different command is reported, with both commands", () => {
  expect(brokenRules(secondLeader([accepted(1, 3, "a")], "b").events)).toMatchObject([
    {
      rule: "highest-ballot-wins",
      servers: [2],
      what: 'S2 proposes "b" for slot 1 with ballot 5, but the promises reported "a" for that slot',
    },
  ]);
});

test("a promise that leaves out what was accepted is the acceptor's fault, and not the leader's", () => {
  expect(brokenRules(secondLeader([], "b").events)).toMatchObject([
    { rule: "promise-tells-what-was-accepted", servers: [1] },
  ]);
});

test("an older ballot with the same command is enough to know that the slot is decided", () => {
  expect(rules(secondLeader([accepted(1, 2, "a")], "a"))).toEqual([]);
});

test("reports a promise for a lower ballot, with or without a crash in between", () => {
  const lower = (crashes: boolean): TraceBuilder => {
    const stage = new TraceBuilder();
    prepares(stage, 2, 1, 5, { promised: 5, promise: promise() });
    if (crashes) stage.restart(1);
    prepares(stage, 0, 1, 3, { promised: 3, promise: promise() });
    return stage;
  };
  expect(rules(lower(false))).toEqual(["promise-only-higher-ballots"]);
  expect(rules(lower(true))).toEqual(["saved-before-answered"]);
});

test("accepting a ballot below the promised one breaks a rule, and rejecting it doesn't", () => {
  const late = (promised: number): TraceBuilder => {
    const stage = new TraceBuilder();
    prepares(stage, 2, 1, 5, { promised: 5, promise: promise() });
    proposes(stage, 0, 1, 3, "a", promised);
    return stage;
  };
  expect(rules(late(3))).toEqual(["accept-at-the-promise-or-above"]);
  expect(rules(late(5))).toEqual([]);
});

test("an acceptor may apply what it was told is decided, and nothing after it", () => {
  const withDecided = (decided: number): TraceBuilder => {
    const stage = new TraceBuilder();
    const proposals = [{ slot: 1, command: "a" }];
    stage.answer(stage.call(0, 1, "Replica.accept", { ballot: 3, proposals, decided }), { promised: 3, decided });
    stage.apply(1, 1, "a");
    return stage;
  };
  expect(rules(withDecided(1))).toEqual([]);
  expect(rules(withDecided(0))).toEqual(["only-decided-is-applied"]);
});

test("a command applied at a lower slot than proposed points to a missing snapshot", () => {
  const stage = new TraceBuilder();
  prepares(stage, 0, 2, 3, { promised: 3, promise: promise() });
  stage.state(0, 3, "leader");
  proposes(stage, 0, 2, 3, "a");
  const proposals = [{ slot: 4, command: "d" }];
  const call = stage.call(0, 2, "Replica.accept", { ballot: 3, proposals, decided: 4 });
  stage.answer(call, { promised: 3, decided: 4 });
  stage.return(call);
  stage.apply(0, 1, "a");
  stage.record({ kind: "snapshot", server: 0, index: 3, snapshot: "abc" });
  stage.call(0, 1, "Replica.decide", { ballot: 3, decisions: { from: 4, commands: ["d"] } });
  stage.apply(1, 1, "d");
  const { n, atUs } = stage.events.at(-1)!;
  const violation = { law: "same-command-same-index", n, atUs, servers: [1], what: "" } as Violation;
  expect(diagnose(stage.events, violation).broken).toMatchObject([
    { rule: "decisions-reach-everybody", servers: [1], isHint: true },
  ]);
});

test("reports two commands proposed with the same ballot for the same slot", () => {
  const stage = new TraceBuilder();
  proposes(stage, 0, 1, 3, "a");
  proposes(stage, 0, 2, 3, "b");
  expect(rules(stage)).toEqual(["one-command-for-ballot-and-slot"]);
});

test("nothing is reported about promises when the message format is unrecognized", () => {
  const stage = new TraceBuilder();
  stage.answer(stage.call(0, 1, "Replica.prepare", { round: 3 }), { yes: true });
  stage.state(0, 3, "leader");
  expect(rules(stage)).toEqual([]);
});

describe("correct code isn't flagged", () => {
  test("a leader may ignore a promise if it has a majority without it", () => {
    const stage = new TraceBuilder();
    prepares(stage, 2, 1, 5, { promised: 5, promise: promise([accepted(1, 3, "a")]) });
    prepares(stage, 2, 0, 5, { promised: 5, promise: promise() });
    proposes(stage, 2, 0, 5, "b");
    expect(rules(stage)).toEqual([]);
  });

  test("an old Prepare that is sent again doesn't end a candidacy", () => {
    const stage = new TraceBuilder();
    prepares(stage, 0, 1, 6, { promised: 6, promise: promise() });
    stage.call(0, 2, "Replica.prepare", { ballot: 3, from: 1 });
    stage.state(0, 6, "leader");
    expect(rules(stage)).toEqual([]);
  });

  test("an acceptor may reply to a proposal after sending a later promise that includes it", () => {
    const stage = new TraceBuilder();
    const call = stage.call(0, 1, "Replica.accept", { ballot: 3, proposals: [{ slot: 1, command: "a" }], decided: 0 });
    prepares(stage, 2, 1, 5, { promised: 5, promise: promise([accepted(1, 3, "a")]) });
    stage.answer(call, { promised: 3, decided: 0 });
    expect(rules(stage)).toEqual([]);
  });

  test("a leader may have been elected by promises in an unrecognized format", () => {
    const stage = new TraceBuilder();
    prepares(stage, 0, 1, 3, { yes: true });
    stage.state(0, 3, "leader");
    expect(rules(stage)).toEqual([]);
  });

  test("two servers that use one ballot have each proposed only one command", () => {
    const stage = new TraceBuilder();
    proposes(stage, 0, 1, 3, "a");
    proposes(stage, 2, 1, 3, "b");
    expect(rules(stage)).toEqual(["ballots-are-unique"]);
  });
});
