import {
  apply,
  applySnapshot,
  boot,
  violationIn,
  crash,
  save,
  snapshot,
  start,
  wordsOf,
  type TimedEventData,
} from "./made-trace.fixture";

const a: TimedEventData = start(0, "1");
const b: TimedEventData = start(0, "2");

test("reports a skipped entry", () => {
  expect(wordsOf(violationIn([a, b, apply(1, 2, "2")]))).toEqual({
    law: "applied-in-order",
    servers: [1],
    what: "S1 skips an entry.",
    expected: "index 1",
    got: "index 2",
  });
});

test("reports an entry that is applied twice", () => {
  expect(wordsOf(violationIn([a, b, apply(1, 1, "1"), apply(1, 2, "2"), apply(1, 2, "2")]))).toEqual({
    law: "applied-in-order",
    servers: [1],
    what: "S1 applies index 2 a second time.",
    expected: "index 3",
    got: "index 2",
  });
  expect(violationIn([a, apply(1, 0, "1")])).toMatchObject({ law: "applied-in-order", got: "index 0" });
});

test("indices are tracked per server and start at 1 again after a restart", () => {
  const events = [a, b, apply(1, 1, "1"), apply(0, 1, "1"), boot(1), apply(1, 1, "1"), apply(1, 2, "2")];
  expect(violationIn(events)).toBeUndefined();
});

describe("with snapshots", () => {
  /** S0 applies two entries and saves a snapshot of the first. */
  const begun = [a, b, apply(0, 1, "1"), apply(0, 2, "2"), snapshot(0, 1), save(0, "state at 1")];

  test("a server resumes after a snapshot that it installed or booted from", () => {
    expect(violationIn([...begun, save(1, "state at 1"), applySnapshot(1, 1), apply(1, 2, "2")])).toBeUndefined();
    expect(violationIn([...begun, crash(0), boot(0), apply(0, 2, "2")])).toBeUndefined();
  });

  test("a server may redeliver the snapshot that it booted from", () => {
    expect(violationIn([...begun, crash(0), boot(0), applySnapshot(0, 1), apply(0, 2, "2")])).toBeUndefined();
  });

  test("reports reapplying an entry that a snapshot covers", () => {
    const again = (name: string) => ({ what: `${name} applies index 1 a second time.`, expected: "index 2" });
    expect(violationIn([...begun, applySnapshot(1, 1), apply(1, 1, "1")])).toMatchObject({
      what: "S1 applies index 1 after a snapshot that covers it.",
      expected: "index 2",
    });
    expect(violationIn([...begun, crash(0), boot(0), apply(0, 1, "1")])).toMatchObject(again("S0"));
  });

  test("reports a skipped entry after a snapshot", () => {
    const three = start(0, "3");
    expect(violationIn([...begun, three, crash(0), boot(0), apply(0, 3, "3")])).toMatchObject({
      law: "applied-in-order",
      what: "S0 skips an entry.",
    });
  });

  test("reports a snapshot that rolls the service back", () => {
    expect(wordsOf(violationIn([...begun, applySnapshot(0, 1)]))).toEqual({
      law: "applied-in-order",
      servers: [0],
      what: "S0 delivers a snapshot of entries that it has already applied, which would roll the service back.",
      expected: "a snapshotIndex above 2",
      got: "snapshotIndex 1",
    });
  });

  /** S1 has applied `count` entries. */
  const applied = (count: number): TimedEventData[] =>
    Array.from({ length: count }, (_, i) => apply(1, i + 1, String(i + 1)));

  test("in lab 3, only the first index after booting from a snapshot may jump ahead", () => {
    const events = [...applied(6), save(0, "its own"), crash(0), boot(0), apply(0, 7, "7"), apply(0, 8, "8")];
    expect(violationIn(events, undefined, "kv")).toBeUndefined();
    expect(violationIn([...events, apply(0, 10, "10")], undefined, "kv")).toMatchObject({ law: "applied-in-order" });
    expect(violationIn([crash(0), boot(0), apply(0, 7, "7")], undefined, "kv")).toMatchObject({
      law: "applied-in-order",
    });
  });

  test("a service can't skip past the highest applied index, even with its own snapshot", () => {
    const booted = [...applied(6), save(0, "its own"), crash(0), boot(0)];
    expect(wordsOf(violationIn([...booted, apply(0, 8, "8")], undefined, "kv"))).toEqual({
      law: "applied-in-order",
      servers: [0],
      what: "S0 applies index 8, but no server has ever applied the entry before it.",
      expected: "an index of at most 7",
      got: "index 8",
    });
    expect(violationIn([...applied(6), applySnapshot(0, 6)], undefined, "kv")).toBeUndefined();
    expect(wordsOf(violationIn([...applied(6), applySnapshot(0, 7)], undefined, "kv"))).toMatchObject({
      law: "applied-in-order",
      what: "S0 delivers a snapshot of the entries up to index 7, but no server has ever applied all of them.",
      expected: "an index of at most 6",
    });
  });
});

test("a snapshot must be ahead of the last applied entry, not level with it", () => {
  expect(violationIn([a, apply(0, 1, "1"), snapshot(0, 1), applySnapshot(0, 1)])?.expected).toBe(
    "a snapshotIndex above 1",
  );
});

test("a save without a snapshot keeps the earlier snapshot on the disk", () => {
  const saves = [snapshot(0, 1), save(0, "state at 1"), save(0)];
  expect(violationIn([a, b, apply(0, 1, "1"), ...saves, boot(0), apply(0, 2, "2")])).toBeUndefined();
});

test("a service's snapshot of index 1 is valid once a server has applied that index", () => {
  const events = [save(0, "its own"), boot(0), applySnapshot(0, 1)];
  expect(violationIn(events, undefined, "kv")?.expected).toBe("an index of at most 0");
  expect(violationIn([apply(1, 1, "1"), ...events], undefined, "kv")).toBeUndefined();
});

test("a lagging server doesn't hold the others back", () => {
  const events = [apply(0, 1, "1"), apply(0, 2, "1"), apply(1, 1, "1"), apply(0, 3, "1")];
  expect(violationIn([a, ...events])).toBeUndefined();
});

describe("the snapshot that a server booted from", () => {
  const booted = [a, b, apply(0, 1, "1"), snapshot(0, 1), save(0, "state at 1"), boot(0)];

  test("survives another restart", () => {
    expect(violationIn([...booted, boot(0, 3), apply(0, 2, "2")])).toBeUndefined();
  });

  test("excuses no repeated entry when it is delivered late", () => {
    expect(violationIn([...booted, apply(0, 2, "2"), applySnapshot(0, 1), apply(0, 2, "2")])?.law).toBe(
      "applied-in-order",
    );
  });
});
