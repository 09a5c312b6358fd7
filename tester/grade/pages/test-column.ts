/** The class's results on each test, as columns of the class report and as data for its script. */
import { groupsBy } from "../../base/lists";
import { displayStatusOf } from "../hand-graded";
import { hasTotal, noGradeWords, testsOf, type Grade, type LabGrade, type TestGrade } from "../result";
import { causeAmong } from "./best-explained";
import type { GradeMark, TestColumn, ClassData, SubmissionData } from "./class-data";
import type { FailureCluster } from "./failure-clusters";
import { pageLink, visibleName } from "./markup";
import { sheetOf } from "../sheet";

/** Returns every test that appears in a grade, grouped by lab part, in order of first appearance. */
export function buildTestColumns(grades: readonly Grade[]): TestColumn[] {
  const byLab = Map.groupBy(
    grades.flatMap(({ labs }) => labs),
    ({ lab }) => lab,
  );
  return [...byLab].flatMap(([lab, labs]) =>
    groupsBy(testsOf({ labs }), ({ scenario }) => scenario).map((results) => columnOf(lab, results)),
  );
}

function columnOf(lab: string, results: readonly TestGrade[]): TestColumn {
  const { scenario, title, points } = results[0];
  const count = (countedVerdict: TestGrade["verdict"]): number =>
    results.filter(({ verdict }) => verdict === countedVerdict).length;
  return {
    lab,
    scenario,
    title,
    points,
    ran: results.length - count("not-run"),
    passed: count("pass"),
    failed: count("fail"),
    notStarted: count("not-started"),
    unknown: count("unknown"),
  };
}

/** Returns a name such as `2b/backup`. */
export function nameOfTest({ lab, scenario }: Pick<TestColumn, "lab" | "scenario">): string {
  return `${lab}/${scenario}`;
}

const MARK_BY_VERDICT = { pass: "p", fail: "f", unknown: "u", "not-started": "s", "not-run": "n" } as const;
const MARK_BY_STATUS = { graded: "n", "not-run": "n", "graded by hand": "n", rejected: "r", fault: "x" } as const;

/** Returns a test's mark. If the test has no result, the lab part's status decides. */
export function markOf(lab: LabGrade | undefined, scenario: string): GradeMark {
  const test = lab?.tests.find((each) => each.scenario === scenario);
  return test === undefined ? MARK_BY_STATUS[lab ? displayStatusOf(lab) : "not-run"] : MARK_BY_VERDICT[test.verdict];
}

/** Returns the data for the class report's script. It is compact, because it covers each test of each submission. */
export function buildClassData(
  grades: readonly Grade[],
  tests: readonly TestColumn[],
  clusters: readonly FailureCluster[],
): ClassData {
  const causes = clusters.map(({ cause }) => cause);
  return {
    tests: tests.map(({ lab, scenario, title, ran, passed }) => ({ lab, scenario, title, ran, passed })),
    causes,
    submissions: grades.map((grade) => submissionData(grade, tests, causes)),
  };
}

function submissionData(grade: Grade, tests: readonly TestColumn[], causes: readonly string[]): SubmissionData {
  const { submission: name, labs } = grade;
  const labOf = (lab: string) => labs.find((each) => each.lab === lab);
  const failures = tests.flatMap(({ lab, scenario }, number): SubmissionData["failures"] => {
    const test = labOf(lab)?.tests.find((each) => each.scenario === scenario);
    if (test?.verdict !== "fail" || test.failure === undefined) return [];
    const run = test.failure.token.slice(`${lab}/${scenario}/`.length);
    return [[number, causes.indexOf(causeAmong(test.failure, testsOf(grade))), run]];
  });
  return {
    name: visibleName(name),
    page: pageLink(name),
    ...(hasTotal(grade) ? { points: sheetOf(grade).earned } : { points: null, noGrade: noGradeWords(grade) }),
    failures,
    marks: tests.map(({ lab, scenario }) => markOf(labOf(lab), scenario)).join(""),
  };
}
