import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FAILED_TEST, FULL_GRADE, gradeWith, labWith, THREW_TEST } from "../grade.fixture";
import { renderReportFiles } from "./reports";
import { writeReports } from "./reports.fixture";
import { excerptLine } from "./timelines";

const folder = mkdtempSync(join(tmpdir(), "reports-"));
afterAll(() => rmSync(folder, { recursive: true }));

const HIDDEN = "3000000000";
const pagesIn = (name: string): string[] =>
  readdirSync(join(folder, name), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".html"))
    .map((file) => readFileSync(join(folder, name, file), "utf8"));

test("only pages with a banner show hidden seeds, and they are stored apart from student pages", () => {
  writeReports([gradeWith([labWith([THREW_TEST])]), FULL_GRADE], folder, {});
  const students = pagesIn("students");
  const instructors = pagesIn("instructor");
  expect(students.join("")).not.toMatch(new RegExp(`${HIDDEN}|For the instructor only`));
  expect(instructors.join("")).toContain(HIDDEN);
  const others = [...instructors, readFileSync(join(folder, "report.html"), "utf8")];
  expect(others).toHaveLength(3);
  for (const page of others) expect(page).toContain("For the instructor only");
});

test("the class page lists students with no submission, and the anonymous page counts them", () => {
  const absent = [{ name: "Dov <b>Tal", id: "4", login: "", section: "" }];
  const pageOf = (isAnonymous: boolean): string =>
    renderReportFiles([FULL_GRADE], folder, { isAnonymous, absent }).get("report.html")!;
  expect(pageOf(false)).toContain("<td><bdi>Dov &lt;b&gt;Tal</bdi></td><td><bdi>4</bdi></td></tr>");
  expect(pageOf(true)).toContain("1 student submitted nothing.");
  expect(pageOf(true)).not.toContain("Dov");
});

test("the class page's table and headline have those who wait or have no work, and agree on who has full points", () => {
  const student = { id: "", login: "", section: "" };
  const absent = [
    { ...student, name: "Dov" },
    { ...student, name: "Eve", open: "x may be hers", mayOwn: ["x"] },
  ];
  const grades = [FULL_GRADE, { ...FULL_GRADE, submission: "x", isForNobody: true as const }];
  const page = renderReportFiles(grades, folder, { absent }).get("report.html")!;
  expect(page).toMatch(
    /data-kinds="no submission" data-search="[^"]*dov[^]*data-kinds="waiting" data-search="[^"]*eve/,
  );
  expect(page).toMatch(/1 has full points\..* 1 student waits for your decision\.[^]*full points \(1\)/);
});

test.each(["html", "code"])("a page shows the code from a run's .%s file, but not for a hidden seed", (ending) => {
  const out = join(folder, ending);
  const timelines = join(out, "students", "ada", "timelines");
  mkdirSync(timelines, { recursive: true });
  const codes = { "2a-re-election-7": "raft.ts:12 --> <b>", [`2a-lone-server-${HIDDEN}`]: "raft.ts:34" };
  for (const [run, code] of Object.entries(codes))
    writeFileSync(join(timelines, `${run}.${ending}`), `${excerptLine(code)}<!-- the key -->\n`);
  const pages = renderReportFiles([gradeWith([labWith([FAILED_TEST, THREW_TEST])])], out, {});
  expect(pages.get("students/ada/index.html")).toContain("raft.ts:12 --&gt; &lt;b&gt;");
  expect(pages.get("students/ada/index.html")).not.toContain("raft.ts:34");
  expect(pages.get("instructor/ada/index.html")).toContain("raft.ts:34");
});

test("the same grades give the same bytes", () => {
  const pages = (): unknown => renderReportFiles([gradeWith([labWith([THREW_TEST])]), FULL_GRADE], folder, {});
  expect(pages()).toEqual(pages());
});
