import { hasTotal, noGradeWords, type Grade } from "../result";
import type { ClassData, SubmissionData, TestColumn } from "./class-data";
import type { FailureCluster } from "./failure-clusters";
import { pageLink } from "./student-folder";
import { markOf } from "./test-column";
import { visibleName } from "./markup";
import { sheetOf } from "../sheet";

/** Returns the data for the class report's script. It is compact, because it covers each test of each submission. */
export function classDataOf(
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
    return [[number, causes.indexOf(test.failure.cause), run]];
  });
  return {
    name: visibleName(name),
    page: pageLink(name),
    ...(hasTotal(grade) ? { points: sheetOf(grade).earned } : { points: null, noGrade: noGradeWords(grade) }),
    failures,
    marks: tests.map(({ lab, scenario }) => markOf(labOf(lab), scenario)).join(""),
  };
}
