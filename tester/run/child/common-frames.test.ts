import { POSITION_MAX_BYTES } from "./child-messages";
import { findCommonFrames, type PausedPosition } from "./common-frames";

const place = (name: string, line: number): PausedPosition => ({ name, start: `${name}:0`, line, column: 5 });

test("reports the innermost common frame at its lowest sampled line", () => {
  const stacks = [
    [place("helper", 90), place("spin", 12), place("ticker", 3)],
    [place("spin", 11), place("ticker", 3)],
    [place("other", 70), place("spin", 13), place("ticker", 3)],
  ];
  expect(findCommonFrames(stacks)).toEqual(["at spin (submission.js:11:5)", "at ticker (submission.js:3:5)"]);
});

test("functions of the same name at different places aren't the same", () => {
  expect(findCommonFrames([[{ ...place("f", 1), start: "a" }], [{ ...place("f", 1), start: "b" }]])).toEqual([]);
});

test("an anonymous function is shown by its location only", () => {
  expect(findCommonFrames([[place("", 4)]])).toEqual(["at submission.js:4:5"]);
});

test("deep stacks and long names are truncated to fit the child's message limit", () => {
  const deep = Array.from({ length: 10_000 }, (_, i) => place("f".repeat(i === 3 ? 1_000_000 : 5), i));
  const frames = findCommonFrames([deep, deep]);
  expect(frames[0]).toBe("at fffff (submission.js:0:5)");
  expect(JSON.stringify(frames).length).toBeLessThan(POSITION_MAX_BYTES / 2);
});

test("returns no frames if there are no samples", () => {
  expect(findCommonFrames([])).toEqual([]);
});
