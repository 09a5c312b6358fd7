/** Tests linearizability with versions, as Lab 1A's README defines it. */
import { versionsAreLinearizable } from "../../labs/shared/versioned/laws";
import type { Json } from "../../tester/api";
import { applySnapshot, boot, save, type TimedEventData } from "../../tester/laws/made-trace.fixture";
import { C0, C1, C2, OK, Script, STORE } from "./script.fixture";

const NO_KEY = { status: "ErrNoKey" };

/** Operations on one key. C0 puts, C1 gets, and C2 has a put that overlaps them. */
class Key extends Script {
  put(value: string, version: number, result = "OK"): this {
    return this.begin(C0, "put", "k", value, version).end(C0, result);
  }

  /** The first attempt is still in the network when the second finds no key. */
  retriedPut(value: string, version: number): this {
    const args = { key: "k", value, version };
    this.begin(C0, "put", "k", value, version).send(C0, STORE, "Store.put", args);
    return this.call(C0, STORE, "Store.put", args, NO_KEY).end(C0, "ErrNoKey");
  }

  get(value?: string, version = 1): this {
    return this.begin(C1, "get", "k").end(C1, value === undefined ? NO_KEY : { ...OK, value, version });
  }

  slowPut(value: string, version: number): this {
    return this.begin(C2, "put", "k", value, version);
  }
}

const empty = (): Key => new Key();
const written = (): Key => empty().put("a", 0);
const maybe = (): Key => empty().put("a", 0, "ErrMaybe");

test.each([
  ["consecutive versions", empty().get().put("a", 0).get("a").put("b", 1).get("b", 2)],
  ["a put on a missing key", empty().put("a", 1, "ErrNoKey").get()],
  ["puts with an old and a future version", written().put("b", 0, "ErrVersion").put("c", 5, "ErrVersion").get("a")],
  ["an uncertain put that takes effect late", maybe().get().get("a")],
  ["a delayed attempt that finds the key after all", empty().retriedPut("b", 1).put("a", 0).get("b", 2)],
  ["a put that loses to such an attempt", empty().retriedPut("b", 1).put("a", 0).put("c", 1, "ErrVersion")],
  ["an uncertain put that has no effect", maybe().put("b", 0).get("b")],
  ["a put on top of an uncertain one", maybe().put("b", 1)],
  ["a put that is seen before it returns", empty().slowPut("a", 0).get("a").end(C2, "OK")],
  ["a get that misses an overlapping put", empty().begin(C1, "get", "k").put("a", 0).end(C1, NO_KEY)],
  ["two equal puts of which the second wins", maybe().slowPut("a", 0).get("a").end(C2, "OK").get("a")],
  [
    "two equal puts of which the first loses",
    empty().slowPut("a", 0).put("a", 0, "ErrMaybe").get("a").end(C2, "ErrVersion"),
  ],
  [
    "a put that came too early for its version",
    written().slowPut("c", 2).put("b", 1).end(C2, "ErrVersion").get("b", 2),
  ],
  ["another key", written().begin(C1, "get", "other").end(C1, NO_KEY)],
  ["a key that a lock writes", empty().begin(C2, "acquire", "k").get("a")],
])("accepts %s", (_, script) => {
  expect(script.wordsOf(versionsAreLinearizable())).toBeUndefined();
});

test.each<Json>([
  { ...OK, version: -1 },
  { status: "Fine", version: 1 },
])("leaves the malformed result %j to another law", (result) => {
  expect(written().begin(C1, "get", "k").end(C1, result).wordsOf(versionsAreLinearizable())).toBeUndefined();
});

const REACHED = "but the key had reached version 1 before the operation started.";

// The last column has the value of each put in the evidence, and a question mark for each get.
test.each([
  [`C1's get("k") returned ErrNoKey, ${REACHED} | "a" at version 1, or a later one | ErrNoKey`, written().get(), "a?"],
  [
    `${REACHED} | version 1, or a later one`,
    maybe().put("b", 0, "ErrMaybe").put("c", 0, "ErrMaybe").put("d", 0, "ErrVersion").get(),
    "bcd?",
  ],
  [`${REACHED} | "a" at version 1`, maybe().put("b", 0, "ErrMaybe").get("a").get(), "a??"],
  [`"b" at version 2, or a later one | "a" at version 1`, written().put("b", 1).get("a"), "b?"],
  [`returned OK, ${REACHED} | the key at version 1 or later | OK`, written().put("b", 0), "ab"],
  [`returned ErrNoKey, ${REACHED}`, written().put("b", 1, "ErrNoKey"), "ab"],
  [
    `returned "x" at version 1, but no put wrote that value at that version. | the value of a put with version 0`,
    written().get("a").get("x"),
    "a?",
  ],
  ["no put wrote that value at that version. | ErrNoKey, or a version of at least 1", empty().get("", 0), "?"],
  [
    "had returned ErrNoKey. | a rejected put has no effect",
    empty().put("b", 1, "ErrNoKey").put("a", 0).get("b", 2),
    "b?",
  ],
  ["had returned ErrVersion. | a rejected put has no effect", maybe().put("b", 0, "ErrVersion").get("b"), "b?"],
  [
    "returned OK, but another put had created version 1. | one write per version",
    empty().slowPut("a", 0).put("a", 0).get("a").end(C2, "OK"),
    "aa",
  ],
  ["another put had created version 1.", maybe().put("b", 0, "ErrMaybe").get("a").get("b"), "b??"],
  ["another put had created version 1.", maybe().put("b", 0, "ErrVersion").put("c", 0, "ErrMaybe").get("c"), "bc?"],
  ["no put could have created version 2. | consecutive versions", written().get("a").slowPut("x", 7).put("b", 2), "?b"],
  ["no put could have created version 1.", empty().slowPut("a", 1).get("a", 2), "a?"],
  [
    "a get had already returned its value. | OK or ErrMaybe",
    empty().slowPut("a", 0).get("a").put("b", 0, "ErrMaybe").end(C2, "ErrVersion"),
    "?a",
  ],
  ["a put with version 0 creates the key. | OK | ErrNoKey", empty().put("a", 0, "ErrNoKey"), "a"],
  ["no other put could have created version 2. | OK or ErrMaybe", written().put("b", 1, "ErrVersion"), "ab"],
  ["no other put could have created version 1. | ErrNoKey", empty().put("a", 3, "ErrVersion"), "a"],
  [
    "no other put could have created version 1.",
    empty().slowPut("a", 0).put("b", 0, "ErrVersion").put("c", 0, "ErrMaybe").end(C2, "ErrVersion"),
    "bca",
  ],
  [
    "no other put could have created version 2.",
    empty().slowPut("b", 1).put("a", 0).put("c", 2).end(C2, "ErrVersion"),
    "cb",
  ],
])("reports: %s", (words, script, witnesses) => {
  const law = versionsAreLinearizable();
  expect(script.wordsOf(law)).toContain(words);
  expect(
    script
      .evidenceOf(law)!
      .map((line) => /put\("k", "(.)/.exec(line)?.[1] ?? "?")
      .join(""),
  ).toBe(witnesses);
});

test("the evidence has the attempts that matter, and the result if it differs from the last reply", () => {
  const script = empty().begin(C0, "put", "k", "a", 0).send(C0, STORE, "Store.put", { key: "k" });
  for (const status of ["ErrWrongLeader", "OK", "ErrVersion"])
    script.call(C0, STORE, "Store.put", { key: "k" }, { status });
  script.call(C0, STORE, "Store.get", { key: "k" }, OK).end(C0, "ErrNoKey");
  expect(script.evidenceOf(versionsAreLinearizable())).toEqual([
    'C0: put("k") → OK',
    'C0: put("k") → ErrVersion',
    `C0's put("k", "a", 0) → ErrNoKey`,
  ]);
});

test.each<[TimedEventData[], string[]]>([
  [[], []],
  [[boot(STORE), applySnapshot(1, 4)], []],
  [[save(STORE, "x".repeat(40)), save(STORE), boot(STORE)], [`S0 boots with the snapshot ${"x".repeat(40)}`]],
  [[applySnapshot(STORE, 4, "x".repeat(41))], [`S0 gets a snapshot up to index 4: ${"x".repeat(40)}…`]],
  [[applySnapshot(STORE, 4, '{"kv":"a \\"type\\"","kv":1}')], ['S0 gets a snapshot up to index 4: {"kv":1}']],
])("a lost write shows the snapshot that the server has restored since: %#", (between, lines) => {
  const script = empty()
    .add(applySnapshot(STORE, 1))
    .put("a", 0)
    .add(...between);
  script.begin(C1, "get", "k").call(C1, STORE, "Store.get", { key: "k" }, NO_KEY).end(C1, NO_KEY);
  expect(script.evidenceOf(versionsAreLinearizable())).toEqual([
    `C0's put("k", "a", 0) → OK`,
    ...lines,
    'C1: get("k") → ErrNoKey',
  ]);
});

test("the evidence has a put's first attempt, which may have taken effect without an OK", () => {
  const script = empty().begin(C0, "put", "k", "a", 0);
  for (const status of ["ErrWrongLeader", "ErrVersion"]) script.call(C0, STORE, "Store.put", { key: "k" }, { status });
  script.end(C0, "ErrVersion");
  expect(script.evidenceOf(versionsAreLinearizable())).toEqual([
    'C0: put("k") → ErrWrongLeader',
    'C0: put("k") → ErrVersion',
  ]);
});
