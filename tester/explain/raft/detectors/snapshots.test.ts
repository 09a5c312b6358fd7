import { brokenRules } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";

function rules(stage: TraceBuilder): string[] {
  return brokenRules(stage.events)
    .map(({ rule }) => rule)
    .filter((rule) => rule !== "majority-elects");
}

/** S0 has three entries, and is told to cut them at index 2. */
function cut(log: number[], base: number, baseTerm: number): TraceBuilder {
  const stage = new TraceBuilder(3, "2d");
  stage.save(0, 2, { log: [1, 2, 2] });
  stage.state(0, 2);
  stage.record({ kind: "snapshot", server: 0, index: 2, snapshot: "up to 2" });
  stage.save(0, 2, { log, base, baseTerm, snapshot: "up to 2" });
  return stage;
}

test("a log cut at its snapshot keeps what follows, and the term of the last entry that goes", () => {
  expect(rules(cut([2], 2, 2))).toEqual([]);
  expect(rules(cut([], 2, 2))).toEqual(["snapshot-replaces-its-prefix"]);
  expect(rules(cut([2], 2, 1))).toEqual(["positions-count-the-snapshot"]);
});

test("a log may keep entries that its snapshot covers, if it always does", () => {
  const stage = cut([2, 2], 1, 1);
  stage.state(0, 2);
  expect(rules(stage)).toEqual([]);
  // Another server's log begins where its snapshot ends.
  stage.save(1, 2, { log: [1, 2, 2] });
  stage.state(1, 2);
  stage.record({ kind: "snapshot", server: 1, index: 2, snapshot: "up to 2" });
  stage.save(1, 2, { log: [2], base: 2, baseTerm: 2, snapshot: "up to 2" });
  stage.state(1, 2);
  expect(rules(stage)).toEqual(["snapshot-saved-with-its-state"]);
});

test("a leader's snapshot: entries that fit it stay", () => {
  for (const log of [[2], []]) {
    const stage = new TraceBuilder(3, "2d");
    stage.save(0, 2, { log: [1, 2, 2] });
    stage.state(0, 2);
    stage.state(1, 2, "leader");
    const call = stage.installSnapshot(1, 0, 2, 2, 2);
    stage.save(0, 2, { log, base: 2, baseTerm: 2, snapshot: "up to 2" });
    stage.answer(call, { term: 2 });
    stage.record({ kind: "end" });
    expect(rules(stage)).toEqual(log.length > 0 ? [] : ["snapshot-replaces-its-prefix"]);
  }
});

test("a snapshot older than what was applied is handed up", () => {
  const stage = new TraceBuilder(3, "2d");
  stage.state(1, 1, "leader");
  stage.appendEntries(1, 0, 1, [0, 0], [1, 1, 1], 3);
  for (const index of [1, 2, 3]) stage.apply(0, index);
  stage.installSnapshot(1, 0, 1, 2, 1);
  stage.record({ kind: "applySnapshot", server: 0, index: 2, term: 1, snapshot: "up to 2" });
  expect(rules(stage)).toContain("old-snapshots-ignored");
});

test("a server that saves its state and never the snapshot that it was handed", () => {
  const found = (isSaved: boolean): string[] => {
    const stage = new TraceBuilder(3, "2d");
    stage.save(0, 1, { log: [1, 1] });
    stage.record({ kind: "snapshot", server: 0, index: 1, snapshot: "up to 1" });
    stage.save(0, 1, { log: [1], base: 1, baseTerm: 1, ...(isSaved && { snapshot: "up to 1" }) });
    stage.fire(0);
    stage.save(0, 2, { log: [1], base: 1, baseTerm: 1 });
    return brokenRules(stage.events).map(({ what }) => what);
  };
  const what = "S0 gets a snapshot up to index 1, and saves its state without it";
  expect(found(false)).toContain(what);
  expect(found(true)).not.toContain(what);
});

test("an entry that the snapshot covers comes back at another index", () => {
  const stage = new TraceBuilder(3, "2d");
  stage.save(0, 1, { log: [1, 1, 1] });
  stage.state(0, 1);
  for (const index of [1, 2]) stage.apply(0, index);
  stage.record({ kind: "snapshot", server: 0, index: 2, snapshot: "up to 2" });
  stage.save(0, 1, { log: [1], base: 2, baseTerm: 1, snapshot: "up to 2" });
  stage.fire(0);
  stage.save(0, 1, { log: [{ term: 1, command: 2 }], base: 2, baseTerm: 1 });
  expect(rules(stage)).toContain("positions-count-the-snapshot");
});

test("a log that conflicts with a leader's snapshot goes, whatever the message is called that brings it", () => {
  const stage = new TraceBuilder(3, "2d");
  stage.state(1, 2, "leader");
  for (const to of [0, 2]) {
    stage.fire(1);
    stage.call(1, to, "Raft.deliver", { topic: "sign of life", era: 2 });
  }
  stage.save(0, 2, { log: [1, 1, 1] });
  stage.state(0, 2);
  stage.fire(1);
  const call = stage.call(1, 0, "Raft.deliver", { topic: "picture", era: 2, floor: 2, of: 2, text: "up to 2" });
  stage.save(0, 2, { log: [], base: 2, baseTerm: 2, snapshot: "up to 2" });
  stage.record({ kind: "applySnapshot", server: 0, index: 2, term: 2, snapshot: "up to 2" });
  stage.answer(call, { era: 2, fine: true });
  expect(rules(stage)).toEqual([]);
});

test("a program that has words of its own saves a wrong term for the last entry that its snapshot covers", () => {
  const stage = new TraceBuilder(3, "2d");
  const save = (state: object, snapshot?: string): void => {
    const json = JSON.stringify({ era: 2, ...state });
    const carried = snapshot === undefined ? {} : { snapshot, snapshotBytes: snapshot.length };
    stage.record({ kind: "save", server: 0, state: json, sizeBytes: json.length, ...carried });
  };
  const slips = [1, 1, 2].map((era, i) => ({ era, deed: `command ${i + 1}` }));
  stage.state(0, 2, "leader");
  for (const [i, { era, deed }] of slips.entries()) {
    stage.record({ kind: "start", server: 0, command: JSON.stringify(deed) });
    save({ floor: 0, floorEra: 0, slips: slips.slice(0, i + 1) });
    stage.record({ kind: "started", server: 0, index: i + 1, term: era, isLeader: true });
  }
  stage.record({ kind: "snapshot", server: 0, index: 2, snapshot: "up to 2" });
  save({ floor: 2, floorEra: 2, slips: slips.slice(2) }, "up to 2");
  expect(rules(stage)).toContain("positions-count-the-snapshot");
});

test("a leader's snapshot that came in a pause, after entries that fit it", () => {
  for (const log of [[2, 2], []]) {
    const stage = new TraceBuilder(3, "2d");
    stage.state(1, 2, "leader");
    stage.save(0, 2, { log: [1] });
    stage.state(0, 2);
    stage.record({ kind: "pause", server: 0 });
    const entries = stage.appendEntries(1, 0, 2, [1, 1], [2, 2, 2]);
    const snapshot = stage.installSnapshot(1, 0, 2, 2, 2);
    stage.record({ kind: "resume", server: 0 });
    stage.save(0, 2, { log: [1, 2, 2, 2] });
    stage.answer(entries, { term: 2, success: true });
    stage.save(0, 2, { log, base: 2, baseTerm: 2, snapshot: "up to 2" });
    stage.answer(snapshot, { term: 2 });
    stage.fire(1);
    expect(rules(stage)).toEqual(log.length === 0 ? ["snapshot-replaces-its-prefix"] : []);
  }
});

test("a snapshot is saved with a state that doesn't know of it", () => {
  for (const base of [0, 2]) {
    const stage = new TraceBuilder(3, "2d");
    const log = [1, 2, 3].map((index) => ({ term: 1, command: `command ${index}` }));
    stage.save(0, 1, { log });
    stage.state(0, 1);
    for (const index of [1, 2, 3]) stage.apply(0, index, `command ${index}`);
    stage.record({ kind: "snapshot", server: 0, index: 2, snapshot: "up to 2" });
    stage.save(0, 1, { log: log.slice(base), base, baseTerm: 1, snapshot: "up to 2" });
    stage.restart(0);
    stage.apply(0, base + 1, `command ${base + 1}`);
    expect(rules(stage).includes("snapshot-saved-with-its-state")).toBe(base === 0);
  }
});
