import type { ReplicaClass } from "../../engine/runtime/entries";
import { GoInspection } from "./inspection";

const ENTRY = { kind: "struct", size: 8, fields: [["Term", 0, { kind: "int", size: 8 }]] };
const LOG = { kind: "slice", size: 24, elem: { kind: "pointer", size: 8, elem: ENTRY } };
const RAFT = JSON.stringify({ kind: "struct", size: 24, fields: [["logs", 0, LOG]] });
const ARRAY_AT = 64;
const ENTRIES_AT = 100_000;

function inspectionOf(shape: string, showsAllFields = false): GoInspection {
  const inspection = new GoInspection({ fields: [], log: "log", showsAllFields } as unknown as ReplicaClass);
  inspection.layout = [0, 0, 0, shape];
  return inspection;
}

/** Fake memory for a Raft whose log is a `[]*Entry`. It counts the reads of entries. */
class FakeMemory {
  readonly bytes = Buffer.alloc(4_000_000);
  readonly reads = jest.spyOn(this.bytes, "readBigInt64LE");
  private readonly inspection = inspectionOf(RAFT);
  private free = ENTRIES_AT;

  /** Truncates the log at `from`, appends new entries, and returns what the inspection reports. */
  replace(from: number, terms: readonly number[]): string {
    for (const [i, term] of terms.entries()) {
      this.free += 8;
      this.bytes.writeUInt32LE(term, this.free);
      this.bytes.writeUInt32LE(this.free, ARRAY_AT + 8 * (from + i));
    }
    this.bytes.writeUInt32LE(ARRAY_AT, 0);
    this.bytes.writeUInt32LE(from + terms.length, 8);
    return this.inspection.changes(this.bytes);
  }
}

test("only changes to a log are reported", () => {
  const memory = new FakeMemory();
  expect(memory.replace(0, [])).toBe('{"log":[0]}');
  expect(memory.replace(0, [1, 1, 1, 2])).toBe('{"log":[0,{"term":1},{"term":1},{"term":1},{"term":2}]}');
  expect(memory.replace(4, [])).toBe("");
  expect(memory.replace(0, [1, 1, 1, 2])).toBe("");
  expect(memory.replace(1, [1, 3])).toBe('{"log":[2,{"term":3}]}');
  expect(memory.replace(1, [])).toBe('{"log":[1]}');
});

test("a growing log of pointers isn't read again in each event", () => {
  const memory = new FakeMemory();
  for (let i = 0; i < 1_000; i++) expect(memory.replace(i, [7])).toBe(`{"log":[${i},{"term":7}]}`);
  expect(memory.reads.mock.calls.length).toBeLessThan(5_000);
});

test("a log that is rebuilt in every event is read only occasionally, and its final state is reported", () => {
  const memory = new FakeMemory();
  for (let i = 0; i < 300; i++) memory.replace(0, Array<number>(1_000).fill(1));
  expect(memory.reads.mock.calls.length).toBeLessThan(30_000);
  const reported = Array.from({ length: 100 }, () => memory.replace(2, []));
  expect(reported.join("")).toBe('{"log":[2]}');
});

test.each([
  [true, '{"all":[["Raft.votes","3"],["Raft.seen","map of size 2"],["Raft.last.Term","7"]]}'],
  [false, ""],
])(
  "all fields that can be read are reported as text only if the program has no secret: %s",
  (showsAllFields, expected) => {
    const fields = [
      ["mu", 0, { kind: "struct", size: 8 }],
      ["votes", 8, { kind: "int", size: 8 }],
      ["seen", 16, { kind: "map", size: 8 }],
      ["last", 24, { kind: "pointer", size: 8, elem: ENTRY }],
    ];
    const bytes = Buffer.from(new BigInt64Array([0n, 3n, 32n, 40n, 2n, 7n]).buffer);
    const inspection = inspectionOf(JSON.stringify({ kind: "struct", size: 32, fields }), showsAllFields);
    expect([inspection.changes(bytes), inspection.changes(bytes)]).toEqual([expected, ""]);
  },
);
