/** For tests: generates final grades that use every step of the score sheet, with the notes that the grader stores. */
import * as fc from "fast-check";
import { describeLateness } from "../../../score/corrections";
import { roundPoints } from "../../../score/round-points";
import { scoreLab } from "../../execute/unit";
import { applyAdjustments } from "../../students/adjustments/adjustments-file";
import { FAILED_TEST, gradeWith, labWith, REJECTED_LAB, testWith } from "../../grade.fixture";
import type { Grade, LabGrade, TestGrade } from "../../result";

const LABS = ["2a", "2b", "2c", "2d"];
const SEEDS = 7;

const sometimes = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(value, { nil: undefined, freq: 2 });

const anyTest = fc.record({
  points: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 25 }), fc.integer({ min: 1, max: 25 })),
  /** Undefined for a test that passes. A test that fails with all seeds passed has failed only an audit. */
  seedsPassed: sometimes(fc.nat(SEEDS)),
  cause: fc.constantFrom("a vote is forgotten", "a timer isn't reset", "an old reply counts"),
  isHidden: fc.nat(4).map((draw) => draw === 0),
  isUnsafe: fc.boolean(),
});

const anyTests = fc.array(anyTest, { minLength: 1, maxLength: 8 }).map((drawn) =>
  drawn.map(({ points, seedsPassed, cause, isHidden, isUnsafe }, i): TestGrade => {
    const named = { scenario: `t${i}`, title: `test ${i}`, points, ...(isHidden && { hidden: true as const }) };
    if (seedsPassed === undefined) return testWith({ ...named, earned: points });
    const token = `2a/t${i}/1`;
    return testWith({
      ...named,
      verdict: "fail",
      earned: roundPoints((points * seedsPassed) / SEEDS),
      seedsPlanned: SEEDS,
      seedsRun: SEEDS,
      seedsPassed,
      failure: {
        ...FAILED_TEST.failure!,
        token,
        cause,
        clarity: cause === FAILED_TEST.failure!.cause ? "clue" : "cause",
      },
      ...(isUnsafe && points > 0 && { cappedBy: { token, because: "safety" } }),
    });
  }),
);

const anyScaledLab = fc.tuple(anyTests, fc.boolean()).map((drawn) => scoreLab("2a", ...drawn));

/**
 * A lab part under a rule that the pages don't know, which makes several deductions. Each takes a share of what is
 * left.
 */
const anyDeductedLab = fc
  .tuple(anyTests, fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 3 }))
  .map(([tests, percents]): LabGrade => {
    const failed = tests.filter(({ verdict, hidden }) => verdict === "fail" && !hidden);
    let earned = roundPoints(labWith(tests).earned);
    const deductions = percents.map((percent, i) => {
      const points = roundPoints((earned * percent) / 100);
      earned = roundPoints(earned - points);
      const causes = failed.slice(i).map(({ scenario }) => scenario);
      return { name: `rule ${i}`, points, reason: `Rule ${i} takes ${percent}% of what is left.`, tests: causes };
    });
    return labWith(tests, { earned, deductions: deductions.filter(({ points }) => points > 0) });
  });

const NOT_RUN = labWith([], { status: "not-run", points: 100, because: "An earlier lab part failed." });

const anyLab = fc.oneof(
  { arbitrary: anyScaledLab, weight: 3 },
  { arbitrary: anyDeductedLab, weight: 2 },
  { arbitrary: fc.constantFrom(REJECTED_LAB, NOT_RUN), weight: 1 },
);

const anyAdjustment = fc.record({
  kind: fc.constantFrom("add" as const, "add" as const, "total" as const),
  points: fc.integer({ min: -4000, max: 4000 }).map((cents) => cents / 100),
});

export const anyScoredGrade: fc.Arbitrary<Grade> = fc
  .record({
    labs: fc.array(anyLab, { minLength: 1, maxLength: LABS.length }),
    worth: sometimes(fc.dictionary(fc.constantFrom(...LABS), fc.constantFrom(7, 12.5, 30, 100 / 3, 70, 150))),
    lateness: sometimes(fc.record({ days: fc.integer({ min: 1, max: 4 }), percent: fc.constantFrom(0, 7.5, 10, 100) })),
    adjustments: sometimes(fc.array(anyAdjustment, { minLength: 1, maxLength: 2 })),
  })
  .map(({ labs, worth, lateness, adjustments }) => {
    const named = labs.map((lab, i) => ({ ...lab, lab: LABS[i] }));
    const grade = gradeWith(named, { worth, lateness, notes: lateness ? [describeLateness(lateness)] : [] });
    const own = adjustments?.map(({ kind, points }, i) => ({
      kind,
      points: kind === "total" ? Math.abs(points) : points,
      reason: `Complaint ${i}`,
    }));
    return applyAdjustments([grade], new Map(own && [[grade.submission, own]]))[0];
  });
