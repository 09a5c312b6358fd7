import { outcomeWith, resultWith, suiteWith } from "../run/result.fixture";
import { renderSuiteWarnings, describeUntriedLocks } from "./run-warnings";

test("each line is named once, with the first run that showed it", () => {
  const runs = [7, 7, 8, 9].map((line, seed) => outcomeWith({ seed, warnings: [{ file: "a.go", line, text: "x." }] }));
  expect(renderSuiteWarnings(suiteWith([resultWith(runs)]), "src", 80)[0].split("\n")).toEqual([
    "src/a.go:7:1 - warning: x. (Seen in 2a/initial-election/0.)",
    "src/a.go:8:1 - warning: x. (Seen in 2a/initial-election/2.)",
    "Warnings cost no points. Fix these to see 1 more.",
  ]);
});

test("warnings come in the order of their harm, and --all shows every one", () => {
  const token = "2a/initial-election/1+q9.7.stalls";
  const warnings = [
    { file: "a.go", line: 1, text: "remark." },
    { text: "no result.", token },
    { law: "budget", text: "law.", token },
    { file: "a.go", line: 1, isFailure: true as const, text: "failure.", token },
  ];
  const suite = suiteWith([resultWith([outcomeWith({ warnings })])]);
  const shownIf = (showsAll: boolean) =>
    renderSuiteWarnings(suite, "src", 200, showsAll)[0].match(/(?<=warning: )[^.]+|\d more/g);
  expect(shownIf(false)).toEqual(["failure", "law", "2 more"]);
  expect(shownIf(true)).toEqual(["failure", "law", "no result", "remark"]);
});

test("a lock is reported if a run has reached it and no run has tried it", () => {
  const runs = [
    outcomeWith({ locks: { tried: ["a.go:1"], untried: ["a.go:2", "a.go:3", "a.go:4"] } }),
    outcomeWith({ locks: { tried: ["a.go:2"], untried: ["a.go:1", "a.go:4", "a.go:5"] } }),
  ];
  expect(describeUntriedLocks(suiteWith([resultWith(runs)]))).toEqual([
    "Not tried: no goroutine was delayed before the locks at a.go:3, a.go:4 and 1 more.",
  ]);
  expect(describeUntriedLocks(suiteWith([resultWith([outcomeWith({})])]))).toEqual([]);
});
