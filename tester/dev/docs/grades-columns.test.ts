/** Checks that the manual describes every column of grades.csv. */
import { parse } from "csv-parse/sync";
import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { gradesCsv } from "../../grade/formats/grades-csv";
import { labWith, testWith } from "../../grade/grade.fixture";
import type { Grade } from "../../grade/result";

const ADA = { name: "Ada Lovelace", id: "201", login: "ada", section: "Monday" };
const LABS = [labWith([testWith()], { lab: "2a" }), labWith([testWith()], { lab: "2b" })];

/** Some columns appear only if a grade has a certain field. The type makes sure that this grade has every field. */
const GRADE: Required<Omit<Grade, "member">> = {
  submission: "ada",
  submissionHash: "c0ffee",
  commit: "decade",
  otherAttempt: { isNewer: false, hash: "beef" },
  folder: "src",
  notes: ["A note."],
  labs: LABS,
  preview: LABS,
  students: [ADA],
  submitters: [ADA],
  isAbsent: true,
  isForNobody: true,
  lateness: { days: 1, percent: 10 },
  times: { submitted: "2026-12-08T10:00:00Z", due: "2026-12-07T23:59:59Z" },
  timeDispute: "The platform says that it is on time.",
  doubts: [{ about: "row", text: "A cell is unreadable." }],
  uploadOrder: 1,
  sightings: [],
  adjustments: [{ kind: "add", points: 5, reason: "Found a mistake" }],
  memberAdjustments: [],
  lapsedAdjustments: [],
  isOnTime: true,
  worth: { "2a": 50 },
};

/** Returns the names that begin the items of the page's list of columns. */
function documentedColumns(): string[] {
  const page = readText(kitRoot(), "docs/instructors/grading.md");
  const [list] = /^- `submission`:.*(\n- .*)+/m.exec(page)!;
  const beginnings = list.split("\n").map((item) => item.split(":")[0]);
  return beginnings.flatMap((names) => [...names.matchAll(/`([^`]+)`/g)].map(([, name]) => name));
}

test("grading.md lists all columns of grades.csv, in order", () => {
  const [columns] = parse(gradesCsv([GRADE], [{ ...ADA, open: "Her submission is lost." }])) as string[][];
  expect(documentedColumns()).toEqual(columns);
});
