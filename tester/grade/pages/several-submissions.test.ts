import { folderWith } from "../folder/files.fixture";
import { reportGrades } from "../folder/grades-file";
import { gradeOf } from "../grade.fixture";
import { noListener } from "../listener";
import { withoutNames, renderReportFiles } from "./reports";

const students = [{ name: "Ada", id: "1", login: "ada", section: "", submissions: 2 }];
const GRADES = ["ada", "1"].map((name) => ({ ...gradeOf(name), students }));

test.each([false, true])("no page shows a total for a student with two submissions (anonymous: %s)", (isAnonymous) => {
  const files = renderReportFiles(isAnonymous ? withoutNames(GRADES) : GRADES, folderWith(), {
    isAnonymous,
  });
  const headlines = [...files].flatMap(([, text]) => /<div class="title">.*/.exec(text) ?? []);
  expect(headlines.length).toBeGreaterThan(0);
  for (const headline of headlines) expect(headline).toMatch(/no grade yet/i);
});

test("the summary counts neither submission", () => {
  const result = jest.fn();
  reportGrades(GRADES, "grades", { ...noListener, result });
  expect(result).toHaveBeenCalledWith(expect.stringContaining("0 submissions graded, 0 with full points"));
});
