import { brokenRules, diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

function rules(stage: TraceBuilder): string[] {
  return brokenRules(stage.events).map(({ rule }) => rule);
}

test("an answer before the term, or the entry, is saved", () => {
  for (const isSaved of [true, false]) {
    const stage = new TraceBuilder();
    stage.state(1, 1, "leader");
    const call = stage.appendEntries(1, 0, 1, [0, 0], [1]);
    if (isSaved) stage.save(0, 1, { log: [1] });
    stage.answer(call, { term: 1, success: true });
    stage.state(0, 1);
    expect(rules(stage)).toEqual([]);
    stage.restart(0);
    expect(rules(stage)).toEqual(isSaved ? [] : ["saved-before-answered"]);
  }
});

test("what was answered too early does no harm once it is saved", () => {
  const stage = new TraceBuilder();
  stage.state(1, 1, "leader");
  stage.answer(stage.appendEntries(1, 0, 1, [0, 0], [1]), { term: 1, success: true });
  stage.save(0, 1, { log: [1] });
  stage.state(0, 1);
  stage.restart(0);
  expect(rules(stage)).toEqual([]);
});

test("entries that a restarted server has lost", () => {
  const stage = new TraceBuilder();
  stage.save(0, 1, { log: [1, 1] });
  stage.restart(0);
  stage.state(0, 1);
  stage.fire(0);
  stage.save(0, 2, { votedFor: 0, log: [1] });
  expect(rules(stage)).toEqual(["restored-as-saved"]);
});

test("entries that a leader has cut meanwhile, or what a message of an unknown shape did, are no loss", () => {
  const known = new TraceBuilder();
  known.save(0, 1, { log: [1, 1] });
  known.restart(0);
  known.state(0, 1);
  known.state(1, 2, "leader");
  const call = known.appendEntries(1, 0, 2, [0, 0], [2]);
  known.fire(0);
  known.save(0, 2, { log: [2] });
  known.answer(call, { term: 2, success: true });
  expect(rules(known)).toEqual([]);

  const own = new TraceBuilder();
  own.save(0, 1, { log: [1, 1] });
  own.restart(0);
  own.state(0, 1);
  own.state(1, 2, "leader");
  own.call(1, 0, "Raft.receive", { kind: "append", from: 1 });
  own.save(0, 2, { log: [2] });
  expect(rules(own)).toEqual([]);
});

test("a server that begins in an older term than it had saved", () => {
  const stage = new TraceBuilder();
  stage.save(0, 3);
  stage.restart(0);
  stage.state(0, 0);
  expect(rules(stage)).toEqual(["restored-as-saved"]);
});

test("whoever has saved up to where its log is committed may apply it after a restart", () => {
  for (const committed of [1, undefined]) {
    const stage = new TraceBuilder();
    const state = JSON.stringify({ currentTerm: 1, votedFor: null, log: [{ term: 1, command: "one" }], committed });
    stage.answer(stage.appendEntries(1, 0, 1, [0, 0], [{ term: 1, command: "one" }], 1), { term: 1, success: true });
    stage.state(0, 1);
    stage.record({ kind: "save", server: 0, state, sizeBytes: state.length });
    stage.restart(0);
    stage.fire(0);
    stage.apply(0, 1, "one");
    expect(rules(stage)).toEqual(committed === 1 ? [] : ["restored-as-saved"]);
  }
});

test("a server that stands for election without an entry that it had confirmed before its crash", () => {
  for (const lastIndex of [0, 1]) {
    const stage = new TraceBuilder();
    stage.fire(1);
    const vote = stage.requestVote(1, 2, 1);
    stage.state(1, 1);
    stage.answer(vote, { term: 1, voteGranted: true });
    stage.state(2, 1);
    stage.return(vote);
    stage.state(1, 1, "leader");
    const call = stage.appendEntries(1, 0, 1, [0, 0], [1]);
    stage.record({ kind: "save", server: 0, state: "¶", sizeBytes: 2 });
    stage.answer(call, { term: 1, success: true });
    stage.state(0, 1);
    stage.restart(0);
    stage.state(0, 1);
    stage.fire(0);
    stage.requestVote(0, 1, 2, lastIndex, lastIndex);
    stage.state(0, 2);
    const { broken } = diagnose(stage.events, stage.violation("one-leader-a-term"));
    expect(broken.some(({ what }) => /^S0 had confirmed index 1 \(term 1\) before its crash/.test(what))).toBe(
      lastIndex === 0,
    );
  }
});
