import { findNearestName } from "./usage-error";

test("suggests the closest name, and the first one on a tie", () => {
  expect(findNearestName("initial-elections", ["re-election", "initial-election"])).toBe("initial-election");
  expect(findNearestName("x", ["a", "b"])).toBe("a");
  expect(findNearestName("x", [])).toBeUndefined();
});

test("very long input is compared by its prefix", () => {
  const beginning = "x".repeat(100);
  const end = "y".repeat(200);
  expect(findNearestName(beginning + end, [end, beginning])).toBe(beginning);
});
