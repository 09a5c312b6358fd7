import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

function rules(stage: TraceBuilder): string[] {
  return brokenRules(stage.events).map(({ rule }) => rule);
}

/** S0 stands in a term, and is granted S1's vote. */
function stands(stage: TraceBuilder, term: number): number {
  stage.fire(0);
  stage.save(0, term, { votedFor: 0 });
  const call = stage.requestVote(0, 1, term);
  stage.state(0, term);
  stage.save(1, term, { votedFor: 0 });
  stage.answer(call, { term, voteGranted: true });
  stage.state(1, term);
  return call;
}

test("two of three votes are enough, one isn't", () => {
  for (const isTold of [true, false]) {
    const stage = new TraceBuilder();
    const call = stands(stage, 1);
    if (isTold) stage.return(call);
    else stage.fire(0);
    stage.state(0, 1, "leader");
    expect(rules(stage)).toEqual(isTold ? [] : ["majority-elects"]);
  }
});

test("a vote of an earlier term", () => {
  const stage = new TraceBuilder();
  const call = stands(stage, 1);
  stage.fire(0);
  stage.save(0, 2, { votedFor: 0 });
  stage.state(0, 2);
  stage.return(call);
  stage.state(0, 2, "leader");
  expect(rules(stage)).toEqual(["stale-replies-ignored"]);
});

test("a candidate that tells a shorter log than it has", () => {
  for (const [index, term] of [
    [2, 1],
    [1, 1],
  ]) {
    const stage = new TraceBuilder();
    stage.save(0, 1, { log: [1, 1] });
    stage.fire(0);
    stage.save(0, 2, { votedFor: 0, log: [1, 1] });
    stage.requestVote(0, 1, 2, index, term);
    stage.state(0, 2);
    expect(rules(stage)).toEqual(index === 2 ? [] : ["request-vote-tells-the-own-log"]);
  }
});

test("a candidate whose last entry is of the term that it stands for", () => {
  const stage = new TraceBuilder();
  stage.fire(0);
  stage.requestVote(0, 1, 2, 1, 2);
  stage.state(0, 2);
  expect(rules(stage)).toEqual(["request-vote-tells-the-own-log"]);
});

test("a candidate that tells of an entry which nobody has sent it", () => {
  const claims = (lastLogIndex: number): string[] => {
    const stage = new TraceBuilder();
    stage.state(1, 1, "leader");
    const call = stage.appendEntries(1, 0, 1, [0, 0], [1, 1]);
    stage.save(0, 1, { log: [1] });
    stage.answer(call, { term: 1, success: true });
    stage.state(0, 1);
    stage.fire(0);
    stage.save(0, 2, { votedFor: 0, log: [1] });
    stage.requestVote(0, 1, 2, lastLogIndex, 1);
    stage.state(0, 2);
    return brokenRules(stage.events).map(({ rule }) => rule);
  };
  expect(claims(3)).toContain("request-vote-tells-the-own-log");
  // It was sent that one, and may have it in memory.
  expect(claims(2)).not.toContain("request-vote-tells-the-own-log");
});

/** S0 has a majority's votes, and never leads. Each event takes 1 ms. */
function electedInVain(eventsUntilTheVote: number): string[] {
  const stage = new TraceBuilder();
  const call = stands(stage, 1);
  for (let i = 0; i < eventsUntilTheVote; i++) stage.fire(2);
  stage.return(call);
  for (let i = 0; i < 150; i++) stage.fire(2);
  stage.fire(0);
  return rules(stage);
}

test("a candidate with a majority's votes leads, unless it may have given up on one", () => {
  expect(electedInVain(0)).toEqual(["majority-elects"]);
  expect(electedInVain(60)).toEqual([]);
});

test("a server that answers by messages of its own may refuse votes by silence", () => {
  const stage = new TraceBuilder();
  /** A request that returns nothing, and what its handler sends back. */
  const ask = (term: number, to: number, isGranted: boolean): void => {
    stage.fire(1);
    stage.state(1, term);
    const request = { term, candidateId: 1, lastLogIndex: 0, lastLogTerm: 0 };
    const call = stage.call(1, to, "Raft.requestVote", request);
    const vote = isGranted ? stage.send(to, 1, "Raft.granted", { term, voter: to }) : undefined;
    stage.answer(call, null as never);
    stage.return(call);
    if (vote === undefined) return;
    stage.deliver(vote);
    stage.answer(vote, null as never);
    stage.return(vote);
  };
  ask(1, 0, true);
  for (let term = 2; term < 8; term++) ask(term, 2, false);
  for (let i = 0; i < 1_100; i++) stage.fire(0);
  expect(rules(stage)).toEqual([]);
});
