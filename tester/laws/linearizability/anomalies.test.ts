import { anomalyOf } from "./anomalies";
import { type KeyValueInput } from "./model-operations";
import type { Operation } from "./operation";

type AnomalyOperation = Operation<KeyValueInput, string>;
const at = (event: number): string => `${event}.000 s`;

/** An operation of client `Cn` on key "k", with its times in seconds. */
function makeOperation(
  client: number,
  op: KeyValueInput["op"],
  value: string,
  invokedAt: number,
  returnedAt?: number,
): AnomalyOperation {
  const output = returnedAt === undefined ? undefined : op === "get" ? value : "";
  const input = { op, key: '"k"', value: op === "get" ? "" : value };
  return { client: `C${client}`, input, output, invokedAt, returnedAt };
}
const findAnomaly = (...operations: AnomalyOperation[]) => anomalyOf(operations, at);

test("a lost append", () => {
  const append = makeOperation(2, "append", "b", 2, 3);
  const get = makeOperation(1, "get", "a", 4, 5);
  expect(findAnomaly(makeOperation(0, "append", "a", 0, 1), append, get)).toEqual({
    kind: "lost write",
    what: `C2 appended "b" to "k" (2.000 s to 3.000 s), but C1's get at 4.000 s didn't see it, and neither did any other get.`,
    expected: `an answer with "b"`,
    got: `"a"`,
    get,
    operations: [append, get],
  });
  expect(
    findAnomaly(makeOperation(0, "append", "a", 0, 1), makeOperation(2, "append", "b", 2, 4.5), get),
  ).toBeUndefined();
});

test("a lost put", () => {
  const a = makeOperation(0, "put", "a", 0, 1);
  const b = makeOperation(2, "put", "b", 2, 3);
  expect(findAnomaly(a, b, makeOperation(1, "get", "a", 4, 5))?.what).toBe(
    `C2 put "b" to "k" (2.000 s to 3.000 s), but C1's get at 4.000 s didn't see it, and neither did any other get.`,
  );
});

test("a get is expected to see the latest put or a concurrent one, not an overwritten one", () => {
  const a = makeOperation(0, "put", "a", 0, 1);
  const b = makeOperation(2, "put", "b", 2, 3);
  const get = makeOperation(1, "get", "", 4, 6);
  expect(findAnomaly(a, b, get)).toMatchObject({ operations: [b, get], expected: `an answer with "b"` });
  expect(findAnomaly(a, b, get, makeOperation(0, "put", "c", 5, 7))?.expected).toBe(
    `an answer with "b", or with the value of a later put`,
  );
});

test("a write that a put may have overwritten isn't reported as lost", () => {
  const append = makeOperation(0, "append", "a", 0, 2);
  expect(findAnomaly(append, makeOperation(1, "put", "b", 1, 3), makeOperation(2, "get", "b", 4, 5))).toBeUndefined();
  expect(findAnomaly(append, makeOperation(1, "put", "b", 1), makeOperation(2, "get", "b", 4, 5))).toBeUndefined();
  // The put can't explain the missing append if another get saw the append after it, or if the result lacks the put
  // too.
  const both = makeOperation(3, "get", "ba", 6, 7);
  expect(findAnomaly(append, makeOperation(1, "put", "b", 1, 3), makeOperation(2, "get", "b", 4, 5), both)?.kind).toBe(
    "stale read",
  );
  expect(findAnomaly(append, makeOperation(1, "put", "b", 1, 3), makeOperation(2, "get", "", 4, 5))?.kind).toBe(
    "lost write",
  );
});

test("a stale read misses a write that had returned or had already been seen", () => {
  const append = makeOperation(0, "append", "a", 0, 1);
  const stale = makeOperation(1, "get", "", 2, 3);
  const later = makeOperation(2, "get", "a", 4, 5);
  expect(findAnomaly(append, stale, later)).toMatchObject({
    kind: "stale read",
    what:
      `C0 appended "a" to "k" (0.000 s to 1.000 s), and C2's get at 4.000 s saw it, ` +
      `but C1's get at 2.000 s didn't.`,
    got: `""`,
  });
  const open = makeOperation(0, "append", "a", 0);
  expect(findAnomaly(open, makeOperation(1, "get", "a", 2, 3), makeOperation(2, "get", "", 4, 5))?.what).toBe(
    `C0 appended "a" to "k" (0.000 s, without an answer), and C1's get at 2.000 s saw it, ` +
      `but C2's get at 4.000 s didn't.`,
  );
  expect(findAnomaly(open, stale, later)).toBeUndefined();
});

test("a duplicated append", () => {
  expect(findAnomaly(makeOperation(0, "append", "a", 0, 1), makeOperation(1, "get", "aa", 2, 3))).toMatchObject({
    kind: "duplicated write",
    what: `C0 appended "a" to "k" (0.000 s to 1.000 s), but C1's get at 2.000 s saw it more than once.`,
    expected: `"a" once`,
    got: `"aa"`,
  });
});

test("a read of a value that was never written, or not yet written", () => {
  expect(findAnomaly(makeOperation(0, "append", "a", 0, 1), makeOperation(1, "get", "ax", 2, 3))?.what).toBe(
    `C1's get at 2.000 s saw a value that nobody wrote to "k": "x".`,
  );
  expect(findAnomaly(makeOperation(1, "get", "a", 2, 3), makeOperation(0, "append", "a", 4, 5))?.what).toBe(
    `C1's get at 2.000 s saw "a" before C0 began to write it at 4.000 s.`,
  );
});

test("values with an ambiguous writer are left to the search", () => {
  const get = makeOperation(1, "get", "aa", 4, 5);
  expect(
    findAnomaly(makeOperation(0, "append", "a", 0, 1), makeOperation(0, "append", "a", 2, 3), get),
  ).toBeUndefined();
  expect(
    findAnomaly(makeOperation(0, "append", "a", 0, 1), makeOperation(0, "append", "ab", 2, 3), get),
  ).toBeUndefined();
  expect(findAnomaly(makeOperation(0, "append", "", 0, 1), get)).toBeUndefined();
});

test("reports the first wrong get to return, and ignores pending ones", () => {
  const first = makeOperation(1, "get", "y", 2, 3);
  expect(findAnomaly(makeOperation(2, "get", "", 0), makeOperation(0, "get", "x", 1, 9), first)).toMatchObject({
    kind: "unwritten value",
    operations: [first],
    expected: "only values that were put or appended",
  });
  const write = makeOperation(0, "put", "y", 4, 5);
  expect(findAnomaly(write, first)).toMatchObject({
    kind: "unwritten value",
    operations: [first, write],
    expected: 'an answer without "y"',
  });
});

test("a stale read lists its operations in order of invocation", () => {
  const operations = [
    makeOperation(0, "put", "a", 0, 1),
    makeOperation(1, "get", "", 2, 3),
    makeOperation(2, "get", "a", 4, 5),
  ];
  expect(findAnomaly(...operations, makeOperation(0, "put", "b", 6, 7))).toMatchObject({
    operations,
    expected: 'an answer with "a"',
  });
});

test("a long result is cut in the middle, or around a duplicate", () => {
  const x = "x".repeat(60);
  const y = "y".repeat(60);
  expect(findAnomaly(makeOperation(0, "get", x + y, 0, 1))?.got).toMatch(/^"x{39} … y{39}"$/);
  const writes = [x, "ab", y, "z"].map((value, i) => makeOperation(i, "append", value, i));
  const get = makeOperation(4, "get", `${x}ab${y}abz`, 5, 6);
  expect(findAnomaly(...writes, get)).toMatchObject({
    got: expect.stringMatching(/^"…x{10}aby{10}…y{10}abz…"$/),
    operations: [writes[1], get],
  });
});
