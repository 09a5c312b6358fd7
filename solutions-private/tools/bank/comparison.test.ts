import { comparisonText } from "./comparison";
import type { Matrix } from "./matrix/matrix";

const first = { lab: "2a", scenario: "re-election", seed: 3, law: "one-leader" };
const matrixOf = (mutants: object[], runs = 20): Matrix =>
  ({
    kit: { hash: "abc" },
    mutants,
    variants: [{ name: "reference", cells: [{ lab: "2a", scenario: "re-election", runs, unknown: 0 }] }],
  }) as unknown as Matrix;

test("equal results are counted, and changed ones are listed", () => {
  const before = matrixOf([{ name: "half-elects", first }, { name: "votes-twice", first }, { name: "gone" }]);
  expect(comparisonText(before, before)).toBe(
    "Compared with abc, 4 of 4 have the same verdict, first failing seed and law.",
  );
  const after = matrixOf([{ name: "half-elects", first: { ...first, seed: 4 } }, { name: "votes-twice" }], 19);
  expect(comparisonText(before, after).split("\n")).toEqual([
    "changed                      before                             after",
    "half-elects                  2a/re-election seed 3: one-leader  2a/re-election seed 4: one-leader",
    "votes-twice                  2a/re-election seed 3: one-leader  not caught",
    "reference on 2a/re-election  20 runs pass                       19 runs pass",
    "",
    "Compared with abc, 0 of 3 have the same verdict, first failing seed and law. Results in only one matrix: 1.",
  ]);
});
