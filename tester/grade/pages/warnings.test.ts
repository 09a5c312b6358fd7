import { buildFormatContext, formatGrade } from "../formats/formats";
import { gradeWith, labWith, testWith } from "../grade.fixture";
import { warningsSection } from "./sections/warnings-section";
import { forStudents } from "../hidden";
import { renderStudentPage } from "./student-page";

const TITLE = "A healthy leader stays leader";
const PUBLIC = "2a/x/1+g3.1v9";
const HIDDEN = "2a/x/987654+g3.1v9";

const gradeWarning = (token: string) =>
  gradeWith([labWith([testWith({ warnings: [{ law: "calm", text: `${TITLE}, says the run`, token }] })])]);

const VIEWS = {
  page: (token: string) =>
    renderStudentPage(forStudents(gradeWarning(token)), {
      style: "",
      timelineOf: () => undefined,
      impl: undefined,
    }),
  platform: (token: string) =>
    formatGrade(
      "gradescope",
      gradeWarning(token),
      buildFormatContext({ hasHidden: true, hasHiddenTests: false }, {}, {}),
    ),
};

describe.each(Object.entries(VIEWS))("a student's %s", (_, view) => {
  test("shows a warning with its token", () => {
    expect(view(PUBLIC)).toContain(TITLE);
    expect(view(PUBLIC)).toContain(PUBLIC);
  });

  test("shows only the law if the seed is hidden", () => {
    expect(view(HIDDEN)).toContain(TITLE);
    expect(view(HIDDEN)).not.toMatch(/987654|says the run/);
  });
});

test("the class report lists a warning with its submission and its token", () => {
  const grade = gradeWarning(HIDDEN);
  for (const text of [grade.submission, TITLE, HIDDEN]) expect(warningsSection([grade])).toContain(text);
  expect(warningsSection([gradeWith([labWith([testWith({})])])])).toBe("");
});
