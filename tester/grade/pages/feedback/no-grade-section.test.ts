import { FAULT_LAB, FULL_GRADE, gradeWith, labWith, UNKNOWN_TEST } from "../../grade.fixture";
import { forStudents } from "../../hidden";
import type { Grade, LabGrade } from "../../result";
import { severalSubmissionsInWords } from "../../student";
import { renderStudentPage } from "../student-page";
import { visibleLines } from "./visible-text.fixture";

const OPTIONS = { style: "", timelineOf: () => undefined };
const visibleText = (grade: Grade): string => visibleLines(renderStudentPage(forStudents(grade), OPTIONS)).join("\n");

const SECRET = "x may belong to Bob Ray, in /srv/grader";
const faulty = (changes: Partial<LabGrade>): Grade => gradeWith([{ ...FAULT_LAB, because: SECRET, ...changes }]);
const ADA = { name: "Ada", id: "1", login: "ada", section: "", submissions: 2 };
const SEVERAL = { ...FULL_GRADE, students: [ADA], notes: [severalSubmissionsInWords(ADA)] };

test.each<[string, Grade, string]>([
  [
    "“leaders come and go” (Lab 2A) has no verdict. Grading ran out of time.",
    gradeWith([labWith([UNKNOWN_TEST])]),
    "run the grader again",
  ],
  [
    "“hidden test 1” (Lab 2A) has no verdict.",
    gradeWith([labWith([{ ...UNKNOWN_TEST, hidden: true, title: SECRET, reason: SECRET }])]),
    "run the grader again",
  ],
  ["machine had an error, so it couldn’t grade Lab 2C", faulty({}), "run the grader again"],
  [
    "Lab 2C in this submission. a.go:1 uses x.",
    faulty({ isUnsupported: true, because: "a.go:1 uses x." }),
    "won’t help",
  ],
  ["can’t test Lab 2C", faulty({ isUnsupported: true, hasHiddenTests: true }), "won’t help"],
  ["can’t test Lab 2C", faulty({ isUnsupported: true, isInDoubt: true, because: "Bob." }), "won’t help"],
  ["couldn’t read your upload", faulty({ isOpen: true, openKind: "unreadable" }), "ask you for your files"],
  ["which of the files", faulty({ isOpen: true, openKind: "files" }), "choose the files"],
  ["which is the newest", faulty({ isOpen: true, openKind: "attempts" }), "choose one"],
  ["which upload is yours", faulty({ isOpen: true, openKind: "author" }), "match the uploads"],
  ["which files should be graded", faulty({ isOpen: true }), "settle that"],
  ["several submissions", SEVERAL, "choose one"],
])("the page names the cause and the next step, and nothing secret: %s", (cause, grade, next) => {
  const text = visibleText(grade);
  expect(text).toContain(cause);
  expect(text.match(/^What happens next: .*/gm)).toEqual([expect.stringContaining(next)]);
  expect(text).not.toMatch(/Bob|srv|What went wrong|has 2 submissions/);
});

test("only the instructor's copy has the grader's own reason", () => {
  expect(renderStudentPage(faulty({}), { ...OPTIONS, impl: "x" })).toContain(SECRET);
  expect(renderStudentPage(faulty({}), OPTIONS)).not.toContain(SECRET);
});

test("without a total, the page shows no sum, and no penalty that may still change", () => {
  const text = visibleText({
    ...SEVERAL,
    lateness: { days: 1, percent: 10 },
    notes: ["The submission was 1 day late, which costs 10% of its points."],
  });
  expect(text).toMatch(/^Total \| \| \| \?$/m);
  expect(text).not.toContain("late");
});

test("a page without any result has no table, and no hash of graded files", () => {
  expect(visibleText(faulty({ isOpen: true }))).not.toMatch(/\||hash/);
});

test("a page with a grade has no such section", () => {
  expect(visibleText(FULL_GRADE)).not.toContain("What happens next");
});
