import { brokenRules, diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

function rules(stage: TraceBuilder): string[] {
  return brokenRules(stage.events).map(({ rule }) => rule);
}

/** S1 stands in term 1, and S0 votes for it. */
function votedForS1(): TraceBuilder {
  const stage = new TraceBuilder();
  stage.fire(1);
  stage.save(1, 1, { votedFor: 1 });
  const call = stage.requestVote(1, 0, 1);
  stage.state(1, 1);
  stage.save(0, 1, { votedFor: 1 });
  stage.answer(call, { term: 1, voteGranted: true });
  stage.state(0, 1);
  return stage;
}

function asksToo(stage: TraceBuilder, voteGranted: boolean, term = 1): void {
  stage.fire(2);
  stage.save(2, term, { votedFor: 2 });
  stage.state(2, term);
  const call = stage.requestVote(2, 0, term);
  if (voteGranted) stage.save(0, term, { votedFor: 2 });
  stage.answer(call, { term, voteGranted });
  if (voteGranted) stage.state(0, term);
}

test("a second vote in a term is named, with both candidates", () => {
  const stage = votedForS1();
  asksToo(stage, true);
  expect(brokenRules(stage.events)[0]).toMatchObject({
    rule: "one-vote-a-term",
    what: "S0, having voted for S1 in term 1, votes for S2",
  });
});

test("a refusal, and a vote in the next term, are right", () => {
  const refused = votedForS1();
  asksToo(refused, false);
  expect(rules(refused)).toEqual([]);
  const next = votedForS1();
  asksToo(next, true, 2);
  expect(rules(next)).toEqual([]);
});

test("a saved vote that a restarted server doesn't keep", () => {
  const stage = votedForS1();
  stage.restart(0);
  asksToo(stage, true);
  expect(rules(stage)).toEqual(["vote-survives-a-crash"]);
});

test("a vote that a step-down clears within its term", () => {
  const stage = votedForS1();
  stage.appendEntries(1, 0, 1, [0, 0], []);
  stage.save(0, 1);
  expect(rules(stage)).toContain("vote-kept-in-its-term");
});

test("a vote for a candidate whose log is older", () => {
  const vote = (lastLogTerm: number): TraceBuilder => {
    const stage = new TraceBuilder();
    stage.answer(stage.appendEntries(1, 0, 2, [0, 0], []), { term: 2, success: false });
    stage.save(0, 2, { log: [2] });
    stage.fire(2);
    stage.save(2, 3, { votedFor: 2, log: [lastLogTerm, lastLogTerm] });
    stage.state(2, 3);
    const call = stage.requestVote(2, 0, 3, 2, lastLogTerm);
    stage.save(0, 3, { votedFor: 2, log: [2] });
    stage.answer(call, { term: 3, voteGranted: true });
    stage.state(0, 3);
    return stage;
  };
  expect(rules(vote(1))).toContain("vote-for-up-to-date-logs");
  expect(rules(vote(2))).not.toContain("vote-for-up-to-date-logs");
});

test("an answer that can't be read is no refusal", () => {
  const stage = new TraceBuilder();
  stage.fire(1);
  const call = stage.requestVote(1, 0, 1);
  stage.state(1, 1);
  stage.answer(call, { term: 1, code: 7 });
  stage.state(0, 1);
  expect(diagnose(stage.events, stage.violation("leader")).broken.map(({ rule }) => rule)).not.toContain(
    "vote-where-it-is-free",
  );
});

test("a vote that wasn't saved shows after a crash, even if something else was saved since", () => {
  const stage = new TraceBuilder(3, "2c");
  const vote = (candidate: number): void => {
    stage.fire(candidate);
    const call = stage.send(candidate, 0, "Raft.requestVote", { term: 1, candidateId: candidate });
    stage.state(candidate, 1);
    stage.deliver(call);
    stage.save(0, 1);
    stage.answer(call, { term: 1, voteGranted: true });
    stage.state(0, 1);
  };
  vote(1);
  stage.fire(0);
  stage.save(0, 1);
  stage.restart(0);
  vote(2);
  expect(brokenRules(stage.events).map(({ what }) => what)).toContain(
    "S0, having voted for S1 in term 1 without saving it, votes for S2 after its restart",
  );
});
