import type { Effect } from "../cluster/process";
import { beforeAnswer } from "./crash-before-answer";

const answer: Effect = ["answer", 1, "{}"];
const apply: Effect = ["apply", 1, "{}"];
const arm: Effect = ["arm", 1, 5_000];

test("the answer after an apply is not given, in the same event or in a later one", () => {
  const plan = beforeAnswer();
  expect(plan([answer, ["save", "s", undefined], ["send", 1, 0, "Raft.x", "{}"]])).toBeUndefined();
  expect(plan([answer, apply, arm, answer, ["disarm", 1]])).toBe(3);

  const later = beforeAnswer();
  expect(later([apply])).toBeUndefined();
  expect(later([arm])).toBeUndefined();
  expect(later([["log", "info", "x"], answer])).toBe(1);
});
