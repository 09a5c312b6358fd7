/** A slip in a name or a table gives no wrong grade. */
import { ADJUSTMENTS, ANN, BOOK, courseWith, gradescopeExport, LATE, RAFT, TEAM, TIMES } from "./course.fixture";

const CLASSROOM = "github_username,student_repository_name,points_awarded,points_available\n";

function submittedBy(name: string, email: string): Record<string, string> {
  return { ...gradescopeExport([name, "", email]), "book.csv": "name,login,Grade\nJohn Smith,jsmith,\nWei Li,wli1," };
}

test.each<[string, Record<string, string>]>([
  ["a classmate's number", { "class/ann_2/raft.ts": RAFT }],
  ["a later repository", { "class/raft-ann/raft.ts": RAFT, "book.csv": `${CLASSROOM}ann,raft-ann-1,0,3` }],
  ["a namesake's address", submittedBy("Wei Li", "wli2@example.edu")],
])("a submission with %s needs a match", async (_, files) => {
  const { grade, warnings } = courseWith(files);
  expect((await grade()).exitCode).toBe(2);
  expect(warnings()).toContain("--match");
});

test("a nickname doesn't contradict an address that starts with the login", async () => {
  expect((await courseWith(submittedBy("Jack Smith", "jsmith@example.edu")).grade()).exitCode).toBe(0);
});

test("an excusal moves no deduction into another column", async () => {
  const book = "Student,ID,SIS Login ID,Lab 2A (41),Lab 2B (42)\nAnn A,1,ann,";
  const files = { ...ANN, "book.csv": `${book},`, "out/adjustments.csv": `${ADJUSTMENTS}ann,-0.5,Style` };
  const { grade, write, imported } = courseWith(files);
  const parts = { labs: ["2a/lone-server", "2b/even-cluster"], runAll: true };
  await grade(parts);
  expect(imported()).toContain("ann,1.25,1.25");
  write({ "book.csv": `${book}EX,` });
  await grade(parts);
  expect(imported()).toContain("ann,EX,1.25");
  write({ "out/adjustments.csv": `${ADJUSTMENTS}ann,-0.5,Style\nann,0.5,Appeal` });
  await grade(parts);
  expect(imported()).toContain("ann,EX,1.5");
});

test("an export that ends an excusal gets a warning", async () => {
  const { grade, write, warnings } = courseWith({ ...ANN, "book.csv": BOOK.replace("ann,", "ann,EX") });
  await grade();
  write({ "book.csv": BOOK });
  await grade();
  expect(warnings()).toMatch(/Ann A .* was excused/);
});

test("an export's only assignment gets a warning if it may be another", async () => {
  const { grade, warnings } = courseWith({ ...ANN, "book.csv": BOOK.replace("Raft", "Midterm") });
  await grade();
  expect(warnings()).toContain("is the right column");
});

test.each([
  ["student,add,deduct,reason\nann,0,10%,Style", "put a negative number"],
  ["student,add,deduction,reason\nann,1,1,Style", "put a negative number"],
  ["student,add,approved,reason\nann,1,no,Appeal", "remove the row"],
  [`ann,1,Style\n${ADJUSTMENTS}`, "above the header"],
  [`${ADJUSTMENTS}ann,1,"\nbob,2,"`, "lone quotation mark"],
  [`${ADJUSTMENTS}owls,1,Style`, 'is a team: name its submission, "ann"'],
])("the adjustments %j stop the command", async (table, words) => {
  const { grade } = courseWith({ ...ANN, ...TEAM, "out/adjustments.csv": table });
  await expect(grade()).rejects.toThrow(words);
});

test.each([
  ["Bob van B,202\nname,id\nAnn A,201", "above the header"],
  ["bob,owls\nlogin,team\nann,owls", "above the header"],
  ['login,notes,team\nann,",owls\nbob,",owls', "lone quotation mark"],
  ["login,team,extension\nann,2 days\nbob,,", "is short"],
])("the roster %j stops the command", async (roster, words) => {
  await expect(courseWith({ ...ANN, "roster.csv": roster }).grade()).rejects.toThrow(words);
});

test("a weekday that contradicts its date gets a warning", async () => {
  const { grade, warnings } = courseWith({
    ...ANN,
    "roster.csv": "login,extension\nann,Fri 10 Dec 2026\nbob,Thu 10 Dec 2026",
  });
  await grade(LATE);
  expect(warnings().match(/\w+ 10 Dec 2026\S* has another weekday/g)).toEqual([expect.stringMatching(/^Fri/)]);
});

test.each(["dropped", "0", "Sin grupo", "indiv.", '""""', "same as above"])("%s is no team", async (cell) => {
  const { grade } = courseWith({ ...ANN, "roster.csv": `login,team\nann,${cell}\nbob,${cell}` });
  expect((await grade()).exitCode).toBe(2);
});

test("a due date may be a remark beside an extension", async () => {
  const roster = "login,submitted,extension,Due date\nann,2026-12-09 10:00,2,extended";
  const { grade, imported } = courseWith({ ...ANN, "roster.csv": roster });
  await grade(LATE);
  expect(imported()).toContain("ann,1.5");
});

test.each([
  ["07", "1.5"],
  ["10", "1.2"],
])("beside a roster, a due date of the 10th and a classmate's of the %sth give %s points", async (day, points) => {
  const book = `login,Grade,submitted,Due date\nann,,,2026-12-10 23:59\nbob,,,2026-12-${day} 23:59`;
  const { grade, imported } = courseWith({ ...ANN, "book.csv": book, "roster.csv": TIMES });
  expect((await grade(LATE)).exitCode).toBe(0);
  expect(imported()).toContain(`ann,${points}`);
});

test("a penalty that the gradebook's time doesn't give is withheld", async () => {
  const book = "login,Grade,submitted\nann,,2026-12-06 10:00";
  const { grade, warnings } = courseWith({ ...ANN, "book.csv": book, "roster.csv": TIMES });
  expect((await grade(LATE)).exitCode).toBe(2);
  expect(warnings()).toContain("on time by the gradebook");
});

test("a submission of one of two namesakes stays open if one leaves", async () => {
  const book = "name,login,Grade\nWei Li,wl1,";
  const { grade, write } = courseWith({ "class/Wei Li/raft.ts": RAFT, "book.csv": `${book}\nWei Li,wl2,` });
  await grade();
  write({ "book.csv": book });
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
  expect((await grade({ match: ["Wei Li=wl1"] })).exitCode).toBe(0);
});

test("a due date that everyone has needn't be readable for the gradebook's times to count", async () => {
  const book = "login,Grade,submitted,Due date\nann,,2026-12-12 10:00,12/7/2026 23:59";
  const { grade } = courseWith({ ...ANN, "book.csv": book, "roster.csv": TIMES });
  expect((await grade(LATE)).exitCode).toBe(2);
});
