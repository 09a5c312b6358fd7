/** For tests: generates arbitrary grades, with edge-case names and messages. */
import { labNames } from "../../course/registry";
import * as fc from "fast-check";
import { VIOLATION } from "../../run/result.fixture";
import { anyNasty } from "../../base/text/nasty.fixture";
import { gradeWith, labWith, testWith } from "../grade.fixture";
import type { Grade, LabGrade, TestGrade } from "../result";

export const anyText = anyNasty;

const anyVerdict = fc.constantFrom("pass", "fail", "unknown", "not-started", "not-run") as fc.Arbitrary<
  TestGrade["verdict"]
>;

const anyTest = fc
  .record({
    verdict: anyVerdict,
    title: anyText,
    message: anyText,
    reason: anyText,
    frame: anyText,
    points: fc.nat(100),
    share: fc.integer({ min: 0, max: 100 }),
    number: fc.nat(99),
    seed: fc.nat(0xffff_ffff),
  })
  .map(({ verdict, title, message, reason, frame, points, share, number, seed }) => {
    const earned = verdict === "pass" ? points : verdict === "fail" ? Math.floor(points * share) / 100 : 0;
    const isFailed = verdict === "fail" || verdict === "not-started";
    const violation = { ...VIOLATION, title: title || "A law", frames: [frame] };
    return testWith({
      scenario: `s${number}`,
      title,
      points,
      earned,
      verdict,
      ...(verdict === "unknown" ? { reason } : {}),
      ...(isFailed
        ? {
            failure: {
              token: `2a/s${number}/${seed}`,
              violation,
              message,
              cause: title,
              outline: "",
              clarity: "clue" as const,
            },
          }
        : {}),
    });
  });

const anyLab = fc
  .record({
    status: fc.constantFrom("graded", "not-run", "rejected", "fault") as fc.Arbitrary<LabGrade["status"]>,

    tests: fc.array(anyTest, { minLength: 1, maxLength: 3 }),
    because: anyText,
    problem: anyText,
    points: fc.nat(100),
  })
  .map(({ status, tests, because, problem, points }) =>
    status === "graded"
      ? labWith(tests)
      : labWith([], { status, points, because, problems: [{ file: "raft.ts", line: 1, column: 1, text: problem }] }),
  );

export const anyGrade: fc.Arbitrary<Grade> = fc
  .record({
    submission: anyText,
    notes: fc.array(anyText, { maxLength: 2 }),
    labs: fc.array(anyLab, { minLength: 1, maxLength: 6 }),
  })
  .map(({ submission, notes, labs }) =>
    gradeWith(
      labs.map((lab, i) => ({ ...lab, lab: labNames()[i] })),
      { submission, notes },
    ),
  );
