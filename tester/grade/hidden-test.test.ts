import { FORMAT_NAMES, formatGrade, buildFormatContext } from "./formats/formats";
import type { Visibility } from "./formats/gradescope";
import { faultGrade, gradeSoFar } from "./execute/unit";
import { FAILED_TEST, gradeWith, labWith, testWith } from "./grade.fixture";
import { withoutNames, renderReportFiles } from "./pages/reports";
import { planTimelines } from "./pages/timelines";
import { planHash, planLabs } from "./plan";
import { gradesFileSchema, type TestGrade } from "./result";
import { sheetOf } from "./sheet";
import { formatClassFiles } from "./formats/class-files";

const CANARY = /canary/i;
const OPEN = testWith({ scenario: "open", title: "open", points: 90, earned: 90 });
const { failure } = FAILED_TEST;
const FAILED: TestGrade = {
  ...FAILED_TEST,
  scenario: "canary-a",
  title: "Canary",
  points: 5,
  note: "canary",
  failure: {
    token: "2a/canary-a/7",
    violation: { ...failure!.violation, title: "canary", what: "canary" },
    message: "canary",
    outline: "canary",
    cause: "canary",
    clarity: "clue",
  },
};
const PASSED = testWith({ scenario: "canary-b", title: "Canary", points: 5, earned: 5 });

function planOf(tests: readonly TestGrade[], isHidden = (name: string) => CANARY.test(name)) {
  const planned = tests.map(({ scenario: name, title, points }) => ({ lab: "2a", name, title, points }));
  const marked = planned.map((test) => (isHidden(test.name) ? { ...test, isHidden: true as const } : test));
  return planLabs(marked, { count: 100 })[0];
}

const tests = [OPEN, FAILED, PASSED];
const grade = gradeWith([gradeSoFar(planOf(tests), tests)], { submission: "ada" });
const grades = [
  grade,
  gradeWith([gradeSoFar(planOf(tests), [])], { submission: "late" }),
  gradeWith([faultGrade(planOf(tests), "2a/canary-a/1 threw")], { submission: "faulty" }),
];

function context(hiddenTests: Visibility, hasHidden = false) {
  return buildFormatContext({ hasHidden, hasHiddenTests: true }, { hiddenTests }, {});
}

test("a hidden test counts toward the grade and appears in full in grades.json", () => {
  expect(sheetOf(grade)).toMatchObject({ earned: 95, points: 100 });
  const stored = gradesFileSchema.parse({ format: "raftlab/grades/1", grades });
  expect(stored.grades[0].labs[0].tests[1]).toMatchObject({ hidden: true, failure: { token: "2a/canary-a/7" } });
});

test.each(FORMAT_NAMES)("%s reveals nothing about a hidden test", (name) => {
  for (const each of [context("visible"), context("after_due_date"), context("after_due_date", true)])
    expect(JSON.stringify(formatClassFiles(name, grades, each))).not.toMatch(CANARY);
});

test("Gradescope shows its points when --hidden-tests says, and the public tests at once", () => {
  const previewed = { ...grade, preview: [labWith(tests.slice(0, 1))] };
  const results = (when: Visibility): unknown => JSON.parse(formatGrade("gradescope", previewed, context(when)));
  const hidden = { name: "2A: hidden test 1", score: 0, max_score: 5 };
  expect(results("visible")).toMatchObject({ score: 95, tests: [{}, { ...hidden, visibility: "visible" }, {}] });
  expect(results("after_due_date")).toMatchObject({
    output: "The total and the results of hidden seeds and hidden tests will be shown later.",
    tests: [
      { name: "2A: open (public seeds)", status: "passed", visibility: "visible" },
      { score: 90, visibility: "after_due_date" },
      { ...hidden, visibility: "after_due_date" },
      {},
    ],
  });
  expect(results("after_due_date")).not.toHaveProperty("score");
});

test("a hidden test appears only in the instructor's pages and timelines", () => {
  const pages = renderReportFiles(grades, "nowhere", {});
  const telling = [...pages].filter(([, page]) => CANARY.test(page)).map(([path]) => path.split("/")[0]);
  expect(new Set(telling)).toEqual(new Set(["report.html", "instructor"]));
  expect(pages.get("students/ada/index.html")).toContain("hidden test 2");
  expect(pages.get("instructor/ada/index.html")).toContain("Canary (hidden test 1)");
  const anonymous = renderReportFiles(withoutNames(grades), "nowhere", { isAnonymous: true });
  expect([...anonymous.values()].join()).not.toMatch(CANARY);
  const kit = { version: "", hash: "", nodeMajor: 22, labs: {}, explanations: "" };
  expect(planTimelines([grade], kit, { choice: "all", isReleased: true })).toMatchObject([{ reader: "instructor" }]);
});

test("a test that becomes hidden is graded again, so that no stored result shows it", () => {
  expect(planHash(planOf(tests))).not.toBe(planHash(planOf(tests, () => false)));
});
