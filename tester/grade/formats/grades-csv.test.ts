import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { anyGrade } from "./any-grade.fixture";
import { shownLine } from "../../base/text/shown";
import { gradesCsv } from "./grades-csv";
import type { LabGrade } from "../result";
import { gradeOf, labWith, LOST_TEST, REJECTED_LAB, testWith } from "../grade.fixture";

const rows = (text: string): string[][] => parse(text) as string[][];

const HEAD = ["submission", "status", "points", "of", "2a", "failed", "unknown", "reason", "hash"];
/** Returns the CSV row of a submission with this result for Lab 2A. */
const rowOf = (lab: LabGrade): Record<string, string> => {
  const [head, row] = rows(gradesCsv([gradeOf("ada", [lab])]));
  expect(head).toEqual(HEAD);
  return Object.fromEntries(head.map((name, i) => [name, row[i]]));
};

test("writes one row per submission, with points per lab and the tests that lost points", () => {
  const lab2b = labWith([LOST_TEST], { lab: "2b" });
  expect(rows(gradesCsv([gradeOf("ada", [labWith([testWith()]), lab2b])]))).toEqual([
    ["submission", "status", "points", "of", "2a", "2b", "failed", "unknown", "reason", "hash"],
    ["ada", "graded", "20", "40", "20", "0", "2b/re-election", "", "", "c0ffee"],
  ]);
});

test("a missing grade is blank rather than 0, and an unknown test isn't listed as failed", () => {
  const unknown = labWith([testWith({ verdict: "unknown", earned: 0, reason: "time was over" })]);
  const again = { status: "grade again", points: "", "2a": "", failed: "" };
  expect(rowOf(unknown)).toMatchObject({ ...again, unknown: "2a/initial-election", reason: "time was over" });
  const fault = labWith([], { status: "fault", points: 20, because: "Its process ended twice." });
  expect(rowOf(fault)).toMatchObject({ ...again, unknown: "2a", reason: "Its process ended twice." });
  expect(rowOf({ ...fault, isUnsupported: true })).toMatchObject({ ...again, status: "no grade" });
});

test("a rejected submission's row gives the reason", () => {
  const rejected = { ...REJECTED_LAB, lab: "2a" };
  expect(rowOf(rejected)).toMatchObject({
    status: "rejected",
    points: "0",
    "2a": "0",
    failed: "2a rejected",
    unknown: "",
    reason: expect.stringMatching(/^The code has errors, so no test was run\. server\.ts\(3,7\): error TS2322/),
  });
});

test("a CSV library reads back every name as displayed, except that formulas are escaped", async () => {
  await fc.assert(
    fc.property(anyGrade, (grade) => {
      const [head, row] = parse(gradesCsv([grade])) as string[][];
      const name = shownLine(grade.submission);
      expect(row).toHaveLength(head.length);
      const isFormula = /^[=+\-@\t\r\uFF1D\uFF0B\uFF0D\uFF20]/.test(name);
      expect(row[0]).toBe(isFormula ? `'${name}` : name);
      for (const cell of row.slice(1)) expect(cell).not.toMatch(/^[=@]/);
    }),
  );
});
