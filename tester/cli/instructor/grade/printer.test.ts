import { line } from "../../../base/text/shown";
import type { Unit } from "../../../grade/result";
import { wrapForStream, formatUnitResult } from "./printer";

const TERMINAL = { isTTY: true, columns: 40 };
const TEXT = line`grace has no grade yet. Nothing says which is newer.`;

test("a message is wrapped between words on a terminal, but not in a log", () => {
  expect(wrapForStream(TERMINAL, TEXT, {})).toMatch(/says\n +which/);
  expect(wrapForStream({ columns: 40 }, TEXT, {})).toBe(TEXT);
});

test.each([
  ["fail", "ada 2a: 0 of 100 points (0.0 s of CPU)"],
  ["unknown", "ada 2a: no grade yet (0.0 s of CPU)"],
])("a lab part whose test has the verdict %s is reported as %s", (verdict, text) => {
  const result = { lab: "2a", status: "graded", earned: 0, points: 100, tests: [{ verdict, points: 100 }] };
  expect(formatUnitResult({ submission: "ada", result, cost: { cpuMs: 0 } } as Unit)).toBe(text);
});

test.each([line`${TEXT} Add --match "a b=c"`, line`${TEXT} ../courses/distributed-systems/grades/grades.csv`])(
  "text to copy stays on one line: %s",
  (text) => {
    expect(wrapForStream(TERMINAL, text, {})).toBe(text);
  },
);
