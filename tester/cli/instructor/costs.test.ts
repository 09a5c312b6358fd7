import { labWith, LOST_TEST, testWith } from "../../grade/grade.fixture";
import type { LabGrade, Unit } from "../../grade/result";
import { computeCosts } from "./costs";

const unit = (cpuMs: number, result: LabGrade): Unit => ({
  submission: "ada",
  submissionHash: "c0ffee",
  groundHash: "ab12",
  result,
  cost: { cpuMs, wallMs: cpuMs, attempts: 1 },
});

test("the cost is the median over full-score submissions, because others stop early", () => {
  const full = labWith([testWith({ seedsRun: 60 }), testWith({ seedsRun: 24 })]);
  const failed = labWith([testWith(), LOST_TEST]);
  expect(computeCosts([unit(9_000, full), unit(1, failed), unit(3_000, full), unit(2_000, full)])).toEqual([
    { lab: "2a", runs: 84, cpuS: 3 },
  ]);
  expect(computeCosts([unit(1, failed)])).toEqual([]);
  expect(computeCosts([unit(3_000, full), unit(0, full), unit(0, full)])).toMatchObject([{ cpuS: 3 }]);
});
