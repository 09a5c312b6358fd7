import type { Violation } from "../../laws/violation";
import { TraceBuilder } from "../raft/trace-builder.fixture";
import { PaxosWatch } from "./detector";
import { brokenRules, diagnose } from "./diagnose";

const accepted = (slot: number, ballot: number, command: string): object => ({ slot, ballot, command });
const promise = (accepted: object[] = []): object => ({ decisions: { from: 1, commands: [] }, accepted });

/** `from` asks `to` to promise a ballot, and receives `reply`. */
function prepares(builder: TraceBuilder, from: number, to: number, ballot: number, reply: object): void {
  const call = builder.call(from, to, "Replica.prepare", { ballot, from: 1 });
  builder.answer(call, reply);
  builder.return(call);
}

function proposes(
  builder: TraceBuilder,
  from: number,
  to: number,
  ballot: number,
  command: string,
  promised = ballot,
): void {
  const call = builder.call(from, to, "Replica.accept", { ballot, proposals: [{ slot: 1, command }], decided: 0 });
  builder.answer(call, { promised, decided: 0 });
  builder.return(call);
}

/** S0 leads with ballot 3, and S1 accepts its command "a". Then S2 runs for leader with ballot 5. */
function secondLeader(accepted: object[], command: string): TraceBuilder {
  const builder = new TraceBuilder();
  prepares(builder, 0, 1, 3, { promised: 3, promise: promise() });
  builder.state(0, 3, "leader");
  proposes(builder, 0, 1, 3, "a");
  prepares(builder, 2, 1, 5, { promised: 5, promise: promise(accepted) });
  builder.state(2, 5, "leader");
  proposes(builder, 2, 1, 5, command);
  return builder;
}

const rules = (builder: TraceBuilder): string[] => brokenRules(builder.events).map(({ rule }) => rule);

test("a new leader that proposes the command reported to it breaks no rule", () => {
  expect(rules(secondLeader([accepted(1, 3, "a")], "a"))).toEqual([]);
});

test("a new leader that proposes a different command is reported, with both commands", () => {
  const watch = new PaxosWatch({ servers: 3 }, 1);
  for (const event of secondLeader([accepted(1, 3, "a")], "b").events) watch.see(event);
  expect(watch.findings.all.map(({ mistake }) => mistake)).toEqual([
    { kind: "promises-ignored", proposed: { slot: 1, command: '"b"', ballot: 5 }, newest: '"a"' },
  ]);
  expect(brokenRules(secondLeader([accepted(1, 3, "a")], "b").events)).toMatchObject([
    {
      rule: "highest-ballot-wins",
      servers: [2],
      what: 'S2 proposes "b" for slot 1 with ballot 5, but the newest command that the promises reported for that slot is "a"',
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
    const builder = new TraceBuilder();
    prepares(builder, 2, 1, 5, { promised: 5, promise: promise() });
    if (crashes) builder.restart(1);
    prepares(builder, 0, 1, 3, { promised: 3, promise: promise() });
    return builder;
  };
  expect(rules(lower(false))).toEqual(["promise-only-higher-ballots"]);
  expect(rules(lower(true))).toEqual(["saved-before-answered"]);
});

test("accepting a ballot below the promised one breaks a rule, and rejecting it doesn't", () => {
  const late = (promised: number): TraceBuilder => {
    const builder = new TraceBuilder();
    prepares(builder, 2, 1, 5, { promised: 5, promise: promise() });
    proposes(builder, 0, 1, 3, "a", promised);
    return builder;
  };
  expect(rules(late(3))).toEqual(["accept-at-the-promise-or-above"]);
  expect(rules(late(5))).toEqual([]);
});

test("an acceptor may apply what it was told is decided, and nothing after it", () => {
  const withDecided = (decided: number): TraceBuilder => {
    const builder = new TraceBuilder();
    const proposals = [{ slot: 1, command: "a" }];
    builder.answer(builder.call(0, 1, "Replica.accept", { ballot: 3, proposals, decided }), { promised: 3, decided });
    builder.apply(1, 1, "a");
    return builder;
  };
  expect(rules(withDecided(1))).toEqual([]);
  expect(rules(withDecided(0))).toEqual(["only-decided-is-applied"]);
});

test("a command applied at a lower slot than proposed points to a missing snapshot", () => {
  const builder = new TraceBuilder();
  prepares(builder, 0, 2, 3, { promised: 3, promise: promise() });
  builder.state(0, 3, "leader");
  proposes(builder, 0, 2, 3, "a");
  const proposals = [{ slot: 4, command: "d" }];
  const call = builder.call(0, 2, "Replica.accept", { ballot: 3, proposals, decided: 4 });
  builder.answer(call, { promised: 3, decided: 4 });
  builder.return(call);
  builder.apply(0, 1, "a");
  builder.record({ kind: "snapshot", server: 0, index: 3, snapshot: "abc" });
  builder.call(0, 1, "Replica.decide", { ballot: 3, decisions: { from: 4, commands: ["d"] } });
  builder.apply(1, 1, "d");
  const { n, atUs } = builder.events.at(-1)!;
  const violation = { law: "same-command-same-index", n, atUs, servers: [1], what: "" } as Violation;
  expect(diagnose(builder.events, violation).broken).toMatchObject([
    { rule: "decisions-reach-everybody", servers: [1], isHint: true },
  ]);
});

test("reports two commands proposed with the same ballot for the same slot", () => {
  const builder = new TraceBuilder();
  proposes(builder, 0, 1, 3, "a");
  proposes(builder, 0, 2, 3, "b");
  expect(rules(builder)).toEqual(["one-command-for-ballot-and-slot"]);
});

test("nothing is reported about promises when the message format is unrecognized", () => {
  const builder = new TraceBuilder();
  builder.answer(builder.call(0, 1, "Replica.prepare", { round: 3 }), { yes: true });
  builder.state(0, 3, "leader");
  expect(rules(builder)).toEqual([]);
});

describe("correct code isn't flagged", () => {
  test("a leader may ignore a promise if it has a majority without it", () => {
    const builder = new TraceBuilder();
    prepares(builder, 2, 1, 5, { promised: 5, promise: promise([accepted(1, 3, "a")]) });
    prepares(builder, 2, 0, 5, { promised: 5, promise: promise() });
    proposes(builder, 2, 0, 5, "b");
    expect(rules(builder)).toEqual([]);
  });

  test("an old Prepare that is sent again doesn't end a candidacy", () => {
    const builder = new TraceBuilder();
    prepares(builder, 0, 1, 6, { promised: 6, promise: promise() });
    builder.call(0, 2, "Replica.prepare", { ballot: 3, from: 1 });
    builder.state(0, 6, "leader");
    expect(rules(builder)).toEqual([]);
  });

  test("an acceptor may reply to a proposal after sending a later promise that includes it", () => {
    const builder = new TraceBuilder();
    const call = builder.call(0, 1, "Replica.accept", {
      ballot: 3,
      proposals: [{ slot: 1, command: "a" }],
      decided: 0,
    });
    prepares(builder, 2, 1, 5, { promised: 5, promise: promise([accepted(1, 3, "a")]) });
    builder.answer(call, { promised: 3, decided: 0 });
    expect(rules(builder)).toEqual([]);
  });

  test("a leader may have been elected by promises in an unrecognized format", () => {
    const builder = new TraceBuilder();
    prepares(builder, 0, 1, 3, { yes: true });
    builder.state(0, 3, "leader");
    expect(rules(builder)).toEqual([]);
  });

  test("two servers that use one ballot have each proposed only one command", () => {
    const builder = new TraceBuilder();
    proposes(builder, 0, 1, 3, "a");
    proposes(builder, 2, 1, 3, "b");
    expect(rules(builder)).toEqual(["ballots-are-unique"]);
  });
});

test.each([
  [{ promised: 5, decided: 0 }, ["pre-empted-leader-steps-down"]],
  [null, []],
])("a stuck leader was told of a higher ballot only if its reply names one: %j", (reply, expected) => {
  const builder = new TraceBuilder();
  prepares(builder, 0, 1, 3, { promised: 3, promise: promise() });
  builder.state(0, 3, "leader");
  const call = builder.call(0, 1, "Replica.accept", { ballot: 3, proposals: [], decided: 0 });
  builder.answer(call, reply);
  builder.return(call);
  const { n, atUs } = builder.events.at(-1)!;
  const violation = { law: "leader", n, atUs, servers: [0], what: "" } as Violation;
  expect(diagnose(builder.events, violation).broken.map(({ rule }) => rule)).toEqual(expected);
});
