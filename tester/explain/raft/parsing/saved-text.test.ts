import { parseLines } from "./saved-text";

test("handles saved state that isn't JSON", () => {
  const entries = [{ t: 1, c: "a b" }];
  expect(parseLines('3 -\n{"t":1,"c":"a b"}')).toEqual({ head: [3, "-"], log: entries });
  expect(parseLines("3\n1")).toEqual({ head: [3, 1], log: [] });
  expect(parseLines('3 1\n1 "a b"\n2 {"op":"x y"}')).toEqual({
    head: [3, 1],
    log: [
      { 0: 1, 1: "a b" },
      { 0: 2, 1: { op: "x y" } },
    ],
  });
  expect(parseLines('3|null|[{"t":1,"c":"a b"}]')).toEqual({ head: [3, null, entries] });
  expect(parseLines('3 {"t":')).toBeUndefined();
});
