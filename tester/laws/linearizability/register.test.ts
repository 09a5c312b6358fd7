import { NIL, register, registerHints as hints } from "./register";
import { type RegisterInput } from "./model-operations";

const model = register();
const read: RegisterInput = { op: "read", key: "" };
const write = (value: string): RegisterInput => ({ op: "write", key: "", value });
const cas = (from: string, to: string): RegisterInput => ({ op: "cas", key: "", from, to });

test("starts with nil or the given initial value", () => {
  expect(model.step(model.initial, read, NIL)).toBe(NIL);
  expect(register("5").initial).toBe("5");
});

test("cas writes only if the expected value matches, and returns whether it did", () => {
  expect(model.step("1", cas("1", "2"), true)).toBe("2");
  expect(model.step("1", cas("1", "2"), false)).toBeUndefined();
  expect(model.step("3", cas("1", "2"), true)).toBeUndefined();
  expect(model.step("3", cas("1", "2"), false)).toBe("3");
  expect(model.step("3", cas("1", "2"), undefined)).toBe("3");
  expect(model.step("1", cas("1", "2"), undefined)).toBe("2");
  expect(model.step("1", write("4"), true)).toBe("4");
});

test("in words", () => {
  expect(model.tell(read, "1")).toBe("read → 1");
  expect(model.tell(write("2"), true)).toBe("write(2)");
  expect(model.tell(cas("1", "2"), false)).toBe("cas(1, 2) → false");
  expect(model.tell(cas("1", "2"), undefined)).toBe("cas(1, 2) → ?");
});

test("reads and failed cas operations are read-only; a successful or pending cas is not", () => {
  expect(hints.observes(read, "1")).toBe(true);
  expect(hints.observes(cas("1", "2"), false)).toBe(true);
  expect(hints.observes(cas("1", "2"), true)).toBe(false);
  expect(hints.observes(cas("1", "2"), undefined)).toBe(false);
});

test("a write matters to a read of its value and to a cas whose result it could explain", () => {
  expect(hints.mayMatter(write("1"), read, "1")).toBe(true);
  expect(hints.mayMatter(write("1"), read, "2")).toBe(false);
  expect(hints.mayMatter(write("1"), cas("1", "2"), true)).toBe(true);
  expect(hints.mayMatter(write("3"), cas("1", "2"), true)).toBe(false);
  expect(hints.mayMatter(write("3"), cas("1", "2"), false)).toBe(true);
  expect(hints.mayMatter(cas("0", "1"), read, "1")).toBe(true);
});

test("a read of an unknown result is valid, and an unwritten register reads as nil", () => {
  expect([
    model.step("nil", read, undefined),
    model.tell(read, undefined),
    model.partOf({ ...read, key: "k" }),
  ]).toEqual([model.initial, "read → ?", "k"]);
});

test("the hints for a read, a write and a cas", () => {
  const all = [read, write("1"), cas("0", "1")];
  expect(all.map(hints.mayReopen)).toEqual([false, true, true]);
  for (const hint of [hints.forgets, hints.isAlwaysRight]) expect(all.map(hint)).toEqual([false, true, false]);
  expect(all.map((each) => hints.reopens(each, cas("2", "3"), false))).toEqual([false, true, true]);
  expect(all.map((each) => hints.mayMatter(each, cas("2", "3"), false))).toEqual([false, true, true]);
  expect(all.some((each) => hints.reopens(each, read, "2") || hints.reopens(each, cas("1", "2"), false))).toBe(false);
  expect(all.some((each) => hints.mayMatter(each, cas("1", "2"), false))).toBe(false);
});

test.each(["1", "3"])("a register that holds 2 doesn't match %s", (other) => {
  expect(model.step("2", read, other)).toBeUndefined();
  expect(model.step("2", cas(other, "4"), true)).toBeUndefined();
  expect(hints.canReach("2", cas(other, "4"), false)).toBe(true);
});
