/** An adjustment counts as it is written, until its row is removed. */
import { filesIn } from "../folder/files.fixture";
import { ADJUSTMENTS, ANN, BOOK, BOTH, courseWith, RAFT, TEAM, TIMES } from "./course.fixture";
import { cellsIn, expectCase, type ClassCase } from "./stories.fixture";

const added = (rows: string) => ({ "out/adjustments.csv": ADJUSTMENTS + rows });
const total = (row: string) => ({ "out/adjustments.csv": `student,total,reason\n${row}` });
const RENAMED = { "book.csv": BOOK.replace("Ann A", "Ann Smith").replace("Bob B", "Ann A") };

describe("an adjustment", () => {
  test.each<ClassCase>([
    [
      "goes to the student who has its name now",
      [{ ...BOTH, ...added("Ann A,1,Bonus") }, RENAMED],
      [
        "exit 0: ann 1.5, bob 2.5",
        'Ann A (bob)  1.5 → 2.5  adjustment: +1, "Bonus"',
        'Ann Smith (ann)  2.5 → 1.5  adjustment removed: +1, "Bonus"',
      ],
    ],
    [
      "goes to her without the class folder too",
      [
        { ...BOTH, ...added("Ann A,1,Bonus") },
        { ...RENAMED, command: "adjust" },
      ],
      [
        "exit 0: ann 1.5, bob 2.5",
        'Ann A (bob)  1.5 → 2.5  adjustment: +1, "Bonus"',
        'Ann Smith (ann)  2.5 → 1.5  adjustment removed: +1, "Bonus"',
      ],
    ],
    [
      "counts twice if it is repeated",
      [{ ...ANN, ...added("ann,1,Bonus\nAnn A,1,Bonus") }],
      [
        "exit 0: ann 3.5",
        'Ann A (ann)  3.5  adjustment: +1, "Bonus"; adjustment: +1, "Bonus"',
        "Bob B (bob)  none  no submission",
      ],
    ],
    [
      "that sets a total waits after new files",
      [{ ...ANN, ...total("ann,1,Old") }, { "class/ann/raft.ts": `${RAFT};` }],
      ["exit 2: no cells", "Ann A (ann)  1 → none  new files; the total was given for other work"],
    ],
    [
      "that sets a total waits if work arrives later",
      [{ ...ANN, ...total("bob,1,Old") }, BOTH],
      ["exit 2: ann 1.5", 'Bob B (bob)  1 → none  new files in "bob"; the total was given for other work'],
    ],
    [
      "that gives 0 for missing work ends when work arrives",
      [{ ...ANN, ...total("bob,0,Old") }, BOTH],
      ["exit 0: ann 1.5, bob 1.5", 'Bob B (bob)  0 → 1.5  new files in "bob"'],
    ],
    [
      "adds to work that arrives later",
      [{ ...ANN, ...added("bob,1,Emailed") }, BOTH],
      [
        "exit 0: ann 1.5, bob 2.5",
        'Bob B (bob)  1 → 2.5  new files in "bob"; note: the adjustment was made for no submission (+1, "Emailed")',
      ],
    ],
    [
      "sets the total of work that first waited for a match",
      [{ ...ANN, ...total("bob,0,Old") }, { "class/bob-or-not/raft.ts": RAFT }, { match: ["bob-or-not=bob"] }],
      ["exit 0: ann 1.5, bob 0", 'Bob B (bob)  none → 0  submission: "bob-or-not"; adjustment: total 0, "Old"'],
    ],
    [
      "is the whole grade of a student who has only a time",
      [{ ...ANN, "roster.csv": TIMES, ...added("bob,1,Bonus") }],
      [
        "exit 0: ann 1.2, bob 1",
        "Ann A (ann)  1.2  2 days late",
        'Bob B (bob)  1  no submission; adjustment: +1, "Bonus"',
      ],
    ],
    [
      "doesn't reach a new teammate",
      [{ ...ANN, "roster.csv": "login\nann\nbob", ...added("ann,-1,Old") }, TEAM],
      [
        "exit 0: ann 0.5, bob 1.5",
        'Bob B (bob)  none → 1.5  submission: "ann"',
        "Ann A (ann)  0.5 → 0.5  team: now 2 students",
      ],
    ],
    [
      "may name a team",
      [{ ...ANN, ...TEAM, ...added("owls,1,Style") }],
      [
        "exit 0: ann 2.5, bob 2.5",
        'Ann A (ann)  2.5  adjustment: +1, "Style"',
        'Bob B (bob)  2.5  adjustment: +1, "Style"',
      ],
    ],
    [
      "follows its submission to another student",
      [{ ...ANN, "out/adjustments.csv": "submission,add,reason\nann,-1,Old" }, { match: ["ann=bob"] }],
      [
        "exit 0: ann emptied, bob 0.5",
        "Ann A (ann)  0.5 → none  no submission; note: gradebook: the cell is empty, and an import erases what Canvas has there",
        'Bob B (bob)  none → 0.5  submission: "ann"; adjustment: -1, "Old"',
      ],
    ],
    [
      "stays with a submission that no longer counts",
      [
        { "class/aann_1_90001_raft.ts": `${RAFT};`, ...added("aann_1,-1,Copied") },
        { ...ANN, match: ["aann_1="] },
      ],
      ["exit 0: ann 1.5", 'Ann A (ann)  0.5 → 1.5  new files in "ann"; adjustment removed: -1, "Copied"'],
    ],
    [
      "is shared with a lab part that is graded later",
      [
        { ...ANN, ...added("ann,1,Regrade"), "book.csv": "login,Lab 2A,Lab 2B\nann,," },
        { labs: ["2a/lone-server", "2b/even-cluster"], runAll: true },
      ],
      ["exit 0: ann 2/2", "ann  2.5 → 4  tests: Lab 2B wasn't graded before"],
    ],
  ])("%s", expectCase);
});

test.each([
  ["login,Last name,add,reason\nann,B,1,x", 1],
  ["login,First name,Last name,add,reason\nann,Cy,Young,1,x", 1],
  ["login,team,add,reason\nann,Team 4,1,x", 1],
  ["student,Total (before),add,reason\nann,1.5,1,x", 1],
  ["student,Total (points),add,reason\nann,1.5,1,x", 1],
  ["student,add,deduct,reason\nann,0,10%,x", 0],
  ["student,add,deduction,reason\nann,1,1,x", 1],
  ["student,add,approved,reason\nann,1,no,x", 1],
])("the table %j adds %d, whatever its other columns say", async (table, points) => {
  const { grade, imported, listed } = courseWith({
    ...ANN,
    "roster.csv": "login,team\nann,3\nbob,4",
    "out/adjustments.csv": table,
  });
  expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([0, `ann ${1.5 + points}`]);
  expect(listed()).toContain(`Ann A (ann)  ${1.5 + points}  adjustment: +${points}, "x"`);
});

test.each([
  ["login,add (%),reason\nann,1,x", "enter points"],
  [`ann,1,Style\n${ADJUSTMENTS}`, "above the header"],
  [`${ADJUSTMENTS}ann,1,"\nbob,2,"`, "lone quotation mark"],
])("the table %j stops the command", async (table, words) => {
  await expect(courseWith({ ...ANN, "out/adjustments.csv": table }).grade()).rejects.toThrow(words);
});

test("a name without accents means both students whose names differ only in their accents", async () => {
  const { grade, said } = courseWith({
    "class/ann/raft.py": "",
    "book.csv": BOOK.replace("Ann A", "José García").replace("Bob B", "Jose Garcia"),
    "out/adjustments.csv": "student,add,reason\nJose Garcia,1,Bonus",
  });
  expect([(await grade()).exitCode, said()]).toEqual([2, expect.stringContaining("matches 2 students")]);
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

test("a student who is graded without a submission isn't called rejected", async () => {
  const { at, grade, warnings } = courseWith({
    "class/ann/raft.ts": RAFT,
    "out/adjustments.csv": "student,total,reason\nbob,1,Oral exam",
  });
  await grade();
  const { "grades.csv": table, "students/no-submission-bob/index.html": page } = filesIn(at("out"));
  expect(page).toContain("Nothing was submitted.");
  expect(table + page + warnings()).not.toMatch(/rejected/i);
});
