/** A row for one member of a team is hers alone, and a total is for the work that it was given for. */
import { folderName } from "../candidate/folder-name";
import { filesIn } from "../folder/files.fixture";
import { visibleLines } from "../pages/feedback/visible-text.fixture";
import { pageFolder } from "../pages/markup";
import { ADJUSTMENTS, ANN, BOOK, courseWith, RAFT, TEAM } from "./course.fixture";
import { cellsIn } from "./stories.fixture";

const OWLS = { ...TEAM, "class/owls/raft.ts": RAFT };
const table = (rows: string, header = ADJUSTMENTS) => ({ "out/adjustments.csv": header + rows });
const TOTALS = "student,total,reason\n";

function pageIn(out: string, name: string): string {
  return visibleLines(filesIn(out)[`${pageFolder("students", name)}/index.html`]).join("\n");
}

test("only the member whom a row names pays for it, and reads its reason", async () => {
  const { at, grade, imported } = courseWith({ ...OWLS, ...table("owls,0.5,Fast\nbob,-1,Took no part") });
  await grade();
  expect(cellsIn(imported())).toBe("ann 2, bob 1");
  expect(pageIn(at("out"), "owls")).not.toMatch(/Took no part|Bob/);
  expect(pageIn(at("out"), "owls/bob")).toMatch(/Bob B.*1 of 3 points.*Fast.*Took no part/s);
  expect(filesIn(at("out"))["grades.csv"]).toMatch(/\nowls,Ann A,.*,graded,2,.*\nowls,Bob B,.*,graded,1,/);
});

test("the class report and the platforms' files have a member's own total", async () => {
  const { at, grade } = courseWith({ ...OWLS, ...table("bob,-1,Took no part") });
  await grade({ format: ["gradescope"] });
  const files = filesIn(at("out"));
  const scoreOf = (name: string): unknown => JSON.parse(files[`gradescope/${folderName(name)}.json`]).score;
  expect(["owls", "owls/bob"].map(scoreOf)).toEqual([1.5, 0.5]);
  const rows = files["report.html"].match(/<tr data-kinds.*/g)!;
  expect(rows).toEqual([
    expect.stringMatching(/"instructor\/owls\/index.html".*>Ann A<.*>1.5</),
    expect.stringMatching(/"instructor\/owls_bob-.*>Bob B<.*>0.5<.*adjusted/),
  ]);
  expect(files["report.html"]).toMatch(/id="adjustments".*Bob B.*Took no part/s);
});

test.each([
  ["student", 2, "no cells"],
  ["login", 0, "ann 0.5, bob 1.5"],
  ["submission", 0, "ann 0.5, bob 0.5"],
])("a name that fits a member and her team's submission, in the column %s", async (column, code, cells) => {
  const { grade, imported } = courseWith({ ...TEAM, ...ANN, ...table("ann,-1,Style", `${column},add,reason\n`) });
  expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([code, cells]);
});

test.each([
  ["owls", "ann,-1,Style\nbob,-1,style"],
  ["owls", "bob,-1,Style"],
  ["ann", "ann,-1,Style"],
])("rows that version 0.12 applied to the team %s stay the team's: %j", async (folder, rows) => {
  const files = { ...TEAM, [`class/${folder}/raft.ts`]: RAFT, ...table(`submissions/${folder},-1,Style`) };
  const { at, write, grade, adjust, imported } = courseWith(files);
  await grade();
  write({ "out/grades.json": filesIn(at("out"))["grades.json"].replace(/,\s*"namesTeam": true/, ""), ...table(rows) });
  adjust();
  await grade();
  expect(cellsIn(imported())).toBe("ann 0.5, bob 0.5");
  write(table(`${rows}\nBob B,1,Bonus`));
  adjust();
  expect(cellsIn(imported())).toBe("ann 0.5, bob 1.5");
});

test("a team's row that is rewritten for one member becomes hers", async () => {
  const { write, grade, adjust, imported } = courseWith({ ...OWLS, ...table("owls,-1,Style") });
  await grade();
  write(table("bob,-1,Style"));
  adjust();
  expect(cellsIn(imported())).toBe("ann 1.5, bob 0.5");
});

test("a member's total waits after the team's next attempt, until its row changes", async () => {
  const { write, grade, adjust, imported } = courseWith({ ...OWLS, ...table("bob,0,Absent", TOTALS) });
  await grade();
  write({ "class/owls/raft.ts": `${RAFT};` });
  expect([(await grade()).exitCode, adjust(), cellsIn(imported())]).toEqual([2, 2, "ann 1.5"]);
  write(table("bob,0,Still absent", TOTALS));
  expect([adjust(), cellsIn(imported())]).toEqual([0, "ann 1.5, bob 0"]);
});

test("a deduction gives no grade to a student without a submission", async () => {
  const { grade, imported, said } = courseWith({ ...ANN, ...table("ann,-1,Style\nbob,-1,Style") });
  await grade();
  expect(cellsIn(imported())).toBe("ann 0.5");
  expect(said()).toContain("there is no submission to deduct from");
});

test("the page and a grade by hand are in the gradebook's points", async () => {
  const book = { "book.csv": BOOK.replace(",,,3", ",,,20") };
  const { at, write, grade, adjust, imported } = courseWith({ ...ANN, ...book });
  await grade();
  expect(pageIn(at("out"), "ann")).toMatch(/10 of 20 points.*That is 1.5 of 3 points/s);
  write(table("ann,12.33 of 20,Regraded", TOTALS));
  adjust();
  expect(cellsIn(imported())).toBe("ann 12.33");
  expect(pageIn(at("out"), "ann")).toMatch(/a grade of 10, 12.33 replaced it.*set the total to 12.33 of 20 points/s);
});
