import type { Mark } from "../../engine/cluster/marks";
import type { RunOutcome } from "../../run/outcome";
import { renderMarksTable, notExercisedLines } from "./marks";
import { createPaint } from "./paint";

const runs = (...each: (Mark[] | undefined)[]): RunOutcome[] => each.map((marks) => ({ marks }) as RunOutcome);
const plain = createPaint(false);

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
  expect(renderMarksTable(results, plain, 80).split("\n")).toEqual([
    "How often each goal and each step was reached (a miss costs no points):",
    "2c/steered, 3 runs",
    "        2 of 4  a vote is held",
    "    never in 1  the voter crashes\\nbetween two saves, while its answer is still",
    "                on the way",
  ]);
});

test("prints a short message if no test recorded marks", () => {
  expect(renderMarksTable([{ lab: "2a", scenario: "plain", runs: runs([]) }], plain, 80)).toBe(
    "These tests recorded no marks.",
  );
});

test("the summary names the goals that no run of a passing test reached", () => {
  const tried = (...each: boolean[]) =>
    each.map((isReached) => ({ goals: [{ name: "a duel", isReached }] }) as RunOutcome);
  const results = [
    { lab: "2c", scenario: "never", verdict: "pass", runs: tried(false, false) },
    { lab: "2c", scenario: "later", verdict: "pass", runs: tried(false, true) },
    { lab: "2c", scenario: "failed", verdict: "fail", runs: tried(false) },
  ] as const;
  expect(notExercisedLines(results, 80).slice(1)).toEqual(["  2c/never: a duel"]);
  expect(renderMarksTable(results, plain, 80)).toContain("1 of 2  goal: a duel");
});
