import { nearest } from "./usage-error";

test("the name most like what was typed, and on a tie the first", () => {
  expect(nearest("initial-elections", ["re-election", "initial-election"])).toBe("initial-election");
  expect(nearest("x", ["a", "b"])).toBe("a");
  expect(nearest("x", [])).toBeUndefined();
});

test("what is endlessly long is compared by its beginning", () => {
  const [beginning, end] = ["x".repeat(100), "y".repeat(200)];
  expect(nearest(beginning + end, [end, beginning])).toBe(beginning);
});
