import { UNREPEATABLE_NOTE } from "../../execute/repetition";
import { FAULT_LAB, FULL_GRADE, gradeOf, labWith, LOST_TEST, REJECTED_LAB, testWith } from "../../grade.fixture";
import { attentionSection } from "./attention-section";

test("each submission is listed once, under its most urgent concern", () => {
  const grades = [
    FULL_GRADE,
    gradeOf("low", [labWith([LOST_TEST])]),
    gradeOf("half", [labWith([testWith(), LOST_TEST])]),
    gradeOf("broken", [REJECTED_LAB]),
    gradeOf("retry", [FAULT_LAB]),
    gradeOf("old-go", [{ ...FAULT_LAB, isUnsupported: true }]),
    gradeOf("flaky", [labWith([{ ...LOST_TEST, note: UNREPEATABLE_NOTE, isUnrepeatable: true }])]),
    gradeOf("hunter", [labWith([testWith({ note: "You named one-vote." })])]),
  ];
  const section = attentionSection(grades, [{ name: "Dov", id: "", login: "", section: "" }]);
  const rows = [...section.matchAll(/<th scope="row">(.*?)<\/th><td>(.*?)<small>/g)];
  expect(rows.map(([, title, who]) => `${title} ${who.replace(/<[^>]*>|&nbsp;/g, "")}`)).toEqual([
    "No grade: 1 old-go",
    "No grade yet: 1 retry",
    "Rejected: 1 broken(0)",
    "Not repeatable: 1 flaky(0)",
    "Less than half the points: 1 low(0)",
    "No submission: 1 Dov",
  ]);
});

test("a class without concerns gets one sentence", () => {
  expect(attentionSection([FULL_GRADE], [])).toContain("Every submission has a grade, and at least half the points.");
});

test("a deduction needs attention, but rounding doesn't", () => {
  const deducted = (name: string) =>
    gradeOf(name, [labWith([testWith()], { earned: 19, deductions: [{ name, points: 1, reason: "", tests: [] }] })]);
  expect(attentionSection([deducted("safety")], [])).toContain("Deductions: 1");
  expect(attentionSection([deducted("rounding")], [])).not.toContain("Deductions");
});
