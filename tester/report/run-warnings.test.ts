import { outcomeWith, resultWith, suiteWith } from "../run/result.fixture";
import { runWarnings } from "./run-warnings";

test("each line is named once, with the first run that showed it", () => {
  const runs = [7, 7, 8, 9].map((line, seed) => outcomeWith({ seed, warnings: [{ file: "a.go", line, text: "x." }] }));
  expect(runWarnings(suiteWith([resultWith(runs)]), "src", 80)[0].split("\n")).toEqual([
    "src/a.go:7:1 - warning: x. (Seen in 2a/initial-election/0.)",
    "src/a.go:8:1 - warning: x. (Seen in 2a/initial-election/2.)",
    "Warnings cost no points. Fix these to see 1 more.",
  ]);
});
