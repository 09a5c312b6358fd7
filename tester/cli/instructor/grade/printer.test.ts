import { line } from "../../../base/text/shown";
import { fittedTo } from "./printer";

const TERMINAL = { isTTY: true, columns: 40 };
const TEXT = line`grace has no grade yet. Nothing says which is newer.`;

test("a message is wrapped between words on a terminal, but not in a log", () => {
  expect(fittedTo(TERMINAL, TEXT, {})).toMatch(/says\n +which/);
  expect(fittedTo({ columns: 40 }, TEXT, {})).toBe(TEXT);
});

test.each([line`${TEXT} Add --match "a b=c"`, line`${TEXT} ../courses/distributed-systems/grades/grades.csv`])(
  "text to copy stays on one line: %s",
  (text) => {
    expect(fittedTo(TERMINAL, text, {})).toBe(text);
  },
);
