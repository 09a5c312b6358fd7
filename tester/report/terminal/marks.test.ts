import type { Mark } from "../../engine/cluster/marks";
import type { RunOutcome } from "../../run/outcome";
import { marksText } from "./marks";
import { paintFor } from "./paint";
import { missedLines } from "./summary";

const runs = (...each: (Mark[] | undefined)[]): RunOutcome[] => each.map((marks) => ({ marks }) as RunOutcome);
const plain = paintFor(false);

test("marks are totaled per test, and those never reached are flagged", () => {
  const held = { name: "a vote is held", reached: 1, missed: 1 };
  const odd = {
    name: "the voter crashes\nbetween two saves, while its answer is still on the way",
    reached: 0,
    missed: 1,
  };
  const results = [
    { lab: "2a", scenario: "plain", runs: runs([]) },
    { lab: "2c", scenario: "steered", runs: runs([held, odd], undefined, [held]) },
  ];
  expect(marksText(results, plain, 80).split("\n")).toEqual([
    "How often each test step reached its goal (a miss costs no points):",
    "2c/steered, 3 runs",
    "        2 of 4  a vote is held",
    "    never in 1  the voter crashes\\nbetween two saves, while its answer is still",
    "                on the way",
  ]);
});

test("prints a short message if no test recorded marks", () => {
  expect(marksText([{ lab: "2a", scenario: "plain", runs: runs([]) }], plain, 80)).toBe(
    "These tests recorded no marks.",
  );
});

test("the summary counts the passed tests that never reached a step, if the program may rename its messages", () => {
  const held = (reached: number) => [{ name: "the install is held", reached, missed: 1 - reached }];
  const results = [
    { lab: "5a", verdict: "pass", runs: runs(held(0), held(0)) },
    { lab: "5a", verdict: "pass", runs: runs(held(0), held(1)) },
    { lab: "5a", verdict: "fail", runs: runs(held(0)) },
    { lab: "2a", verdict: "pass", runs: runs(held(0)) },
  ] as const;
  expect(missedLines(results, { mayRename: (lab) => lab === "5a" })).toEqual([
    "1 test passed, but missed a step and checked less than usual. See --marks.",
  ]);
});
