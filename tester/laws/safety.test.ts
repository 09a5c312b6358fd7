import { DEMAND_NAMES } from "../engine/trace/event";
import { law } from "../course/lab-law";
import { laws } from "./laws";
import { breaksSafety } from "./safety";

test.each([
  ["same-command-same-index", true],
  ["one-leader-a-term", true],
  ["no-commit-without-majority", true],
  ["submission", true],
  ["agreement", false],
  ["traffic", false],
  ["own", false],
  ["budget", false],
  ["shows-its-point", false],
])("%s is about safety: %s", (name, isSafety) => {
  expect(breaksSafety({ law: name }, laws)).toBe(isSafety);
});

test("a lab's law is about safety unless it says otherwise", () => {
  const own = [law("Never", {}, () => ({})), law("Soon", { isSafety: false }, () => ({}))];
  expect(own.map(({ name }) => breaksSafety({ law: name }, own))).toEqual([true, false]);
});

test("a demand is about safety only if it forbids a wrong result, not if it limits time, messages or sizes", () => {
  expect([...DEMAND_NAMES, "unheard-of"].filter((name) => breaksSafety({ law: name }, laws))).toEqual([
    "no-leader-without-majority",
    "no-commit-without-majority",
    "index-of-start",
    "no-answer-without-majority",
  ]);
});
