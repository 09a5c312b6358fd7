import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FAILED_TEST, gradeWith, labWith, MIXED_GRADE, testWith } from "../grade.fixture";
import type { Grade } from "../result";
import { withoutNames } from "./reports";
import { writeReports } from "./reports.fixture";
import { sheetOf } from "../sheet";

/** A string that would identify the student. */
const SECRET = "lovelace";
const failure = { ...FAILED_TEST.failure!, message: `console.log("${SECRET}")`, token: `2a/re-election/3141592653` };
const warnings = [{ file: `${SECRET}.go`, line: 1, text: "a goroutine leaks", token: "2a/re-election/1" }];
const CLASS: Grade[] = [
  gradeWith([labWith([testWith({ warnings }), { ...FAILED_TEST, failure }])], {
    submission: SECRET,
    submissionHash: "abcdef0123456789",
    notes: [`Not taken: ${SECRET}.pdf.`],
    adjustments: [{ kind: "add", points: 3, reason: `${SECRET} was ill` }],
    worth: { "2a": 50 },
    students: [{ name: SECRET, id: SECRET, login: SECRET, section: SECRET }],
  }),
  gradeWith([labWith([], { status: "rejected", points: 20, because: `Not taken: ${SECRET}.js.` })], {
    submission: "b",
  }),
  MIXED_GRADE,
];

test("anonymizing keeps points and verdicts and removes identities", () => {
  const folder = mkdtempSync(join(tmpdir(), "anonymous-"));
  try {
    const grades = withoutNames(CLASS);
    const points = (all: readonly Grade[]): number[] => all.map((grade) => sheetOf(grade).earned).sort();
    expect(points(grades)).toEqual(points(CLASS));
    expect(grades.map(({ submission }) => submission)).toEqual(["student-1", "student-2", "student-3"]);
    writeReports(grades, folder, { isAnonymous: true, absent: CLASS[0].students });
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".html"));
    expect(files).toHaveLength(7);
    for (const file of files)
      expect(readFileSync(join(folder, file), "utf8")).not.toMatch(/lovelace|abcdef|3141592653|For the instructor/);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
