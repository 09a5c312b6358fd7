import { apply, applySnapshot, violationIn, save, snapshot, start, wordsOf } from "./made-trace.fixture";

const begun = [start(0, "1"), start(0, "2"), apply(0, 1, "1"), apply(0, 2, "2"), snapshot(0, 1), snapshot(0, 2)];

test("reports a snapshot with the wrong index", () => {
  expect(wordsOf(violationIn([...begun, applySnapshot(1, 2, "state at 1")]))).toEqual({
    law: "snapshots-cover-what-was-applied",
    servers: [1],
    what: "S1 delivers a snapshot with the wrong index.",
    expected: "snapshotIndex 1",
    got: "snapshotIndex 2",
  });
});

test("reports a snapshot that the service never created", () => {
  const expected = { law: "snapshots-cover-what-was-applied", expected: "a string that was passed to snapshot()" };
  expect(violationIn([...begun, applySnapshot(1, 2, "state of 2")])).toMatchObject({
    ...expected,
    got: '"state of 2"',
  });
  expect(violationIn([...begun, save(1, "")])).toMatchObject({ ...expected, got: '""' });
});

test("accepts the service's own snapshots, and any snapshot in lab 3", () => {
  expect(violationIn([...begun, save(0, "state at 2"), save(0), applySnapshot(1, 2)])).toBeUndefined();
  expect(violationIn([...begun, save(0, "{}"), applySnapshot(1, 2, "{}")], undefined, "kv")).toBeUndefined();
});

test("a failure says whether the unknown snapshot was saved or delivered", () => {
  expect(violationIn([save(1, "x")])?.what).toBe("S1 saves a snapshot that the service never made.");
  expect(violationIn([applySnapshot(1, 9)])?.what).toBe("S1 delivers a snapshot that the service never made.");
});

test("a snapshot's index may not be too low either", () => {
  const found = violationIn([...begun, applySnapshot(1, 1, "state at 2")]);
  expect(found).toMatchObject({ expected: "snapshotIndex 2", got: "snapshotIndex 1" });
});
