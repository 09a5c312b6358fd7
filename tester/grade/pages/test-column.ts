/** The class report's tests, with the class's results on each. */
import type { Grade, LabGrade, TestGrade } from "../result";
import type { GradeMark, TestColumn } from "./class-data";

const COUNTED = { pass: "passed", fail: "failed", "not-started": "notStarted", unknown: "unknown" } as const;

/** Returns every test that appears in a grade, grouped by lab part, in order of first appearance. */
export function columnsOf(grades: readonly Grade[]): TestColumn[] {
  const labs = new Map<string, Map<string, TestColumn>>();
  for (const { lab, tests } of grades.flatMap((grade) => grade.labs)) {
    const columns = labs.get(lab) ?? new Map<string, TestColumn>();
    labs.set(lab, columns);
    for (const test of tests) enter(columns, lab, test);
  }
  return [...labs.values()].flatMap((columns) => [...columns.values()]);
}

function enter(columns: Map<string, TestColumn>, lab: string, { scenario, title, points, verdict }: TestGrade): void {
  const none = { lab, scenario, title, points, ran: 0, passed: 0, failed: 0, notStarted: 0, unknown: 0 };
  const column = columns.get(scenario) ?? none;
  columns.set(scenario, column);
  if (verdict === "not-run") return;
  column.ran++;
  column[COUNTED[verdict]]++;
}

/** Returns a name such as `2b/backup`. */
export function nameOfTest({ lab, scenario }: Pick<TestColumn, "lab" | "scenario">): string {
  return `${lab}/${scenario}`;
}

const OF_VERDICT = { pass: "p", fail: "f", unknown: "u", "not-started": "s", "not-run": "n" } as const;
const OF_STATUS = { graded: "n", "not-run": "n", rejected: "r", fault: "x" } as const;

/** Returns a test's mark. If the test has no result, the lab part's status decides. */
export function markOf(lab: LabGrade | undefined, scenario: string): GradeMark {
  const test = lab?.tests.find((each) => each.scenario === scenario);
  return test === undefined ? OF_STATUS[lab?.status ?? "not-run"] : OF_VERDICT[test.verdict];
}
