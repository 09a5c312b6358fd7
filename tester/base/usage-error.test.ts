import { nearest } from "./usage-error";

test("suggests the closest name, and the first one on a tie", () => {
  expect(nearest("initial-elections", ["re-election", "initial-election"])).toBe("initial-election");
  expect(nearest("x", ["a", "b"])).toBe("a");
  expect(nearest("x", [])).toBeUndefined();
});

test("very long input is compared by its prefix", () => {
  const beginning = "x".repeat(100);
  const end = "y".repeat(200);
  expect(nearest(beginning + end, [end, beginning])).toBe(beginning);
});
