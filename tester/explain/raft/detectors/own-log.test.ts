import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

/** S0 leads term 2, and has saved entries of terms 1 and 2. */
function leader(): TraceBuilder {
  const stage = new TraceBuilder();
  stage.fire(0);
  stage.save(0, 2, { votedFor: 0, log: [1, 2] });
  stage.state(0, 2, "leader");
  stage.fire(0);
  return stage;
}

const found = (stage: TraceBuilder): string[] =>
  brokenRules(stage.events).flatMap(({ rule, what }) => (rule === "majority-elects" ? [] : `${rule}: ${what}`));

test("a leader that sends what it has saved", () => {
  const stage = leader();
  stage.appendEntries(0, 1, 2, [1, 1], [2]);
  expect(found(stage)).toEqual([]);
});

test("a leader that says its own term of an older entry", () => {
  const stage = leader();
  stage.appendEntries(0, 1, 2, [1, 2], [2]);
  expect(found(stage)).toEqual([
    "append-tells-the-own-log: S0 tells S1 that its entry at index 1 is of term 2, and has saved one of term 1 there",
  ]);
});

test("a command that changes after it was saved", () => {
  const stage = leader();
  stage.appendEntries(0, 1, 2, [1, 1], [{ term: 2, command: "another" }]);
  expect(found(stage)).toEqual([
    "command-stays-as-taken: S0 sends S1 the command at index 2, which has changed since it was saved",
  ]);
});

test("a saved command of which one part changes, and one that another has replaced", () => {
  const change = (before: object, after: object): string[] => {
    const stage = leader();
    stage.save(0, 2, { votedFor: 0, log: [1, 2, { term: 2, command: before }] });
    stage.save(0, 2, { votedFor: 0, log: [1, 2, { term: 2, command: after }] });
    return found(stage);
  };
  expect(change({ id: 1, value: "a" }, { id: 1, value: "ab" })).toEqual([
    "command-stays-as-taken: S0, leader of term 2, has saved a command at index 3, and a part of it has changed since",
  ]);
  expect(change({ id: 1, value: "a" }, { id: 2, value: "b" })).toEqual([]);
});

test("a command that stands in a log twice, though it was taken once", () => {
  const stage = leader();
  stage.record({ kind: "start", server: 0, command: '"once"' });
  stage.record({ kind: "started", server: 0, index: 3, term: 2, isLeader: true });
  const once = { term: 2, command: "once" };
  stage.fire(1);
  stage.save(1, 2, { log: [1, 2, once, once] });
  expect(found(stage)).toEqual(['entries-stored-as-sent: S1 saves "once" at index 3, and again at index 4']);
});

test("entries that a snapshot has replaced, and that aren't what was applied there", () => {
  const stage = leader();
  stage.apply(0, 1, 1);
  stage.apply(0, 2, 2);
  stage.save(0, 2, { votedFor: 0, log: [2], base: 2, baseTerm: 2, snapshot: "both" });
  stage.fire(0);
  stage.appendEntries(0, 1, 2, [0, 0], [{ term: 2, command: 3 }]);
  expect(found(stage)).toContain(
    "snapshot-sent-where-entries-are-gone: S0 sends S1 entries after index 0, which its snapshot up to index 2 has replaced, " +
      "and at index 1 another than it has applied",
  );
});

test("a command that is saved with another term than start has told", () => {
  for (const [term, what] of [
    [2, []],
    [3, ['start-keeps-its-word: S0 has taken "late" at index 3 in term 2, and saves it at index 3 as of term 3']],
  ] as const) {
    const stage = leader();
    stage.record({ kind: "start", server: 0, command: '"late"' });
    stage.record({ kind: "started", server: 0, index: 3, term: 2, isLeader: true });
    stage.fire(0);
    stage.save(0, term, { log: [1, 2, { term, command: "late" }] });
    expect(found(stage)).toEqual(what);
  }
});
