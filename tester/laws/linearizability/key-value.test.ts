import { keyValue, keyValueHints as hints, keyValueStore, keyValueStoreHints } from "./key-value";
import { type KeyValueInput } from "./model-operations";

const ask = (op: KeyValueInput["op"], value = ""): KeyValueInput => ({ op, key: '"k"', value });

test("put replaces the value, append extends it, and get returns it", () => {
  expect(keyValue.step("a", ask("put", "b"), "")).toBe("b");
  expect(keyValue.step("a", ask("append", "b"), "")).toBe("ab");
  expect(keyValue.step("ab", ask("get"), "ab")).toBe("ab");
  expect(keyValue.step("ab", ask("get"), "a")).toBeUndefined();
  expect(keyValue.step("ab", ask("get"), undefined)).toBe("ab");
});

test("in words", () => {
  expect(keyValue.tell(ask("get"), "ab")).toBe(`get("k") → "ab"`);
  expect(keyValue.tell(ask("get"), undefined)).toBe(`get("k") → ?`);
  expect(keyValue.tell(ask("append", 'a"b'), "")).toBe(`append("k", "a\\"b")`);
});

test("a value is reachable only if the current value or a put is a prefix of it", () => {
  expect(hints.canReach("ab", ask("get"), "abc")).toBe(true);
  expect(hints.canReach("b", ask("get"), "abc")).toBe(false);
  expect(hints.reopens(ask("put", "a"), ask("get"), "abc")).toBe(true);
  expect(hints.reopens(ask("put", "c"), ask("get"), "abc")).toBe(false);
  expect(hints.reopens(ask("append", "a"), ask("get"), "abc")).toBe(false);
});

test("a write matters only to gets whose result contains its value", () => {
  expect(hints.mayMatter(ask("append", "b"), ask("get"), "abc")).toBe(true);
  expect(hints.mayMatter(ask("append", "d"), ask("get"), "abc")).toBe(false);
  expect(hints.mayMatter(ask("append", "b"), ask("get"), undefined)).toBe(false);
  expect(hints.mayMatter(ask("append", "b"), ask("put", "b"), "")).toBe(false);
});

test("with values of other types, an append needs a string or an unwritten key", () => {
  const { step } = keyValueStore("$");
  expect(["", "$a", "1"].map((state) => step(state, ask("append", "b"), ""))).toEqual(["$b", "$ab", undefined]);
  expect(["", "1"].map((state) => step(state, ask("get"), "$"))).toEqual(["", undefined]);
});

test("the hints for each kind of operation", () => {
  const mixed = keyValueStoreHints("$", false);
  const those = (hint: (input: KeyValueInput) => boolean) =>
    (["get", "put", "append"] as const).filter((op) => hint(ask(op)));
  for (const hint of [hints.mayReopen, hints.forgets, mixed.isAlwaysRight]) expect(those(hint)).toEqual(["put"]);
  expect(those(hints.isAlwaysRight)).toEqual(["put", "append"]);
  expect(those((write) => hints.mayMatter(write, ask("get"), "a"))).toEqual(["put", "append"]);
  expect(those((write) => hints.mayMatter(write, ask("append"), ""))).toEqual([]);
  expect(those((write) => mixed.mayMatter(write, ask("append"), ""))).toEqual(["put"]);
  expect(those((write) => mixed.mayMatter(write, ask("put"), ""))).toEqual([]);
});

test("a get may not return more than the key holds", () => {
  expect(["", "a"].map((state) => keyValue.step(state, ask("get"), "ab"))).toEqual([undefined, undefined]);
});

test("a value that merely contains the mark is no string", () => {
  expect(keyValueStore("$").step('["$"]', ask("append", "b"), "")).toBeUndefined();
});
