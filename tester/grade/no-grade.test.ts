import { buildChangeList } from "./changes/change-list";
import { formatChangeLines } from "./changes/change-text";
import { formatAutolab } from "./formats/autolab";
import { githubSummary } from "./formats/github";
import { FAULT_LAB, gradeOf } from "./grade.fixture";
import { renderStudentPage } from "./pages/student-page";
import { buildClassData } from "./pages/test-column";
import type { Grade } from "./result";

test.each<[string, (grade: Grade) => string]>([
  ["Autolab", formatAutolab],
  ["GitHub", githubSummary],
  [
    "the list of changes",
    (grade) => formatChangeLines(buildChangeList(undefined, { format: "raftlab/grades/1", grades: [grade] })).join(),
  ],
  ["the student's page", (grade) => renderStudentPage(grade, { style: "", timelineOf: () => undefined })],
  ["the heat map", (grade) => JSON.stringify(buildClassData([grade], [], []))],
])('%s says "yet" only if grading again can help', (_, render) => {
  expect(render(gradeOf("ada", [FAULT_LAB]))).toContain("no grade yet");
  const unsupported = render(gradeOf("ada", [{ ...FAULT_LAB, isUnsupported: true }]));
  expect(unsupported).toContain("no grade");
  expect(unsupported).not.toMatch(/no grade yet|at fault/i);
});
