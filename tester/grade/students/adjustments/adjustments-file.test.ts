import { gradeOf } from "../../grade.fixture";
import type { Student } from "../../student";
import {
  applyAdjustments,
  adjustmentsOf,
  ADJUSTMENTS_FILES,
  AdjustmentsTable,
  type Adjustments,
} from "./adjustments-file";
import { ClassList } from "./class-list";
import { sheetOf } from "../../sheet";

const student = (name: string, id: string, login = ""): Student => ({ name, id, login, section: "" });
const TWICE = student("Hal Reed", "8");
const LIST = new ClassList(
  [
    { submission: "quillada_77", students: [student("Ada Quill", "0201", "aq1")] },
    { submission: "team-4", students: [student("Bob Marsh", "2"), student("Cyd Fenn", "3")] },
    { submission: "lee-a", students: [student("Kim Lee", "5")] },
    { submission: "lee-b", students: [student("Kim Lee", "6")] },
    { submission: "hal", students: [TWICE] },
    { submission: "hal-again", students: [TWICE] },
  ],
  [student("Dov Tal", "4")],
);

/** Throws the first row's problem. */
function read(text: string, list = LIST, parts?: string[]): Adjustments {
  const { adjustments, problems } = new AdjustmentsTable(text, list, parts);
  if (problems.length > 0) throw new Error(problems[0].text);
  return adjustments;
}

test.each(["quillada_77", "QuillAda_77", "Ada Quill", "quill, ada", "201", "AQ1"])(
  "%s names Ada's submission",
  (name) => expect(LIST.resolveName(name)).toMatchObject({ entries: [{ submission: "quillada_77" }] }),
);

test("adjustment rows add up, a total overrides the score, and each reason appears in the notes", () => {
  const text =
    "Lab 2\n\nStudent;Add;Total;Reason\naq1;+2,5;;a test was unfair\nAda Quill;−1;;no report\nteam-4;;15;oral exam\n";
  const grades = applyAdjustments(
    ["quillada_77", "team-4", "hal"].map((name) => gradeOf(name)),
    read(text),
  );
  expect(grades.map((grade) => sheetOf(grade).earned)).toEqual([21.5, 15, 20]);
  expect(grades[1].notes).toEqual(["The instructor set the total to 15 points: oral exam."]);
  expect(applyAdjustments(grades, read(text))).toEqual(grades);
  expect([...adjustmentsOf(grades)]).toMatchObject([...read(text)]);
  expect(applyAdjustments(grades, new Map())[1]).toStrictEqual(gradeOf("team-4"));
  expect(read("student,add,reason\n").size).toBe(0);
});

test.each([
  ["aq2,1,,x", 'cell A2 ("student"): "aq2" matches no submission and no student on the roster'],
  ["#aq1,1,,x", '"#aq1" starts with #'],
  ["x-aq1,1,,x", '"x-aq1" matches no submission'],
  [",1,,x", 'cell A2 ("student") is empty: enter the student'],
  ["Dov Tal,1,,x", '"Dov Tal" submitted nothing'],
  ["Kim Lee,1,,x", '"Kim Lee" matches 2 students'],
  ["Hal Reed,1,,x", 'has several submissions: name one of "hal", "hal-again"'],
  ["Cyd Fenn,1,,x\nCyd Fenn,,2,y", "is a second adjustment"],
  ["aq1,,12 of 0,x", "is not a number of points"],
  ["aq1,five,,x", 'cell B2 ("add"): "five" is not a number of points'],
  ["aq1,10%,,x", '"10%" is not a number of points'],
  ['aq1,"1,000",,x', '"1,000" is not a number of points'],
  ["aq1,,+5,x", 'cell C2 ("total"): "+5" has a sign'],
  ["aq1,1,2,x", 'cell C2 ("total"): "2" conflicts with the value in "add"'],
  ["aq1,,0,", 'cell D2 ("reason") is empty: enter the reason'],
  ["aq1,1,,", 'cell D2 ("reason") is empty: enter the reason'],
  ["aq1,,9,x\n201,1,,y", '"1" is a second adjustment'],
  ["aq1,1,,ill, with a note", "row 2 has more cells than the header"],
  ["aq1,1,,x\n201,,9,y", 'cell C3 ("total"): "9" is a second adjustment for "quillada_77"'],
])("the row %j is rejected", (row, words) => expect(() => read(`student,add,total,reason\n${row}\n`)).toThrow(words));

test.each(["aq1,,,", "aq1,,,Fine", "aq1,0,,", "aq1,0.0,,-", "aq1,-,-,", "aq1", "nobody,,,", "Dov Tal,0,,"])(
  "the row %j changes nothing",
  (row) => expect(read(`student,add,total,reason\n${row}\n`).size).toBe(0),
);

test("a row is for the team, or for the one member whom it names", () => {
  const rows = read("submission,name,add,reason\nteam-4,,3,Bonus\n,Cyd Fenn,-1,Style\nteam-4,Bob Marsh,-2,Style");
  expect(rows.get("team-4")!.map(({ points, member }) => [points, member !== undefined])).toEqual([
    [3, false],
    [-1, true],
    [-2, true],
  ]);
});

test("a 0 to add doesn't conflict with a total", () => {
  expect(read("student,add,total,reason\naq1,0,2,Oral").get("quillada_77")).toMatchObject([
    { kind: "total", points: 2 },
  ]);
});

test("an id distinguishes two students with the same name", () => {
  expect([...read("name,id,add,reason\nKim Lee,6,5,x").keys()]).toEqual(["lee-b"]);
});

test("rejects a points column that could be a change or a total, and rejects conflicting names", () => {
  expect(() => read("student,points,reason\naq1,5,x")).toThrow('it has no column "add" or "total"');
  expect(() => read("submission,id,add,reason\nlee-a,6,5,x")).toThrow('"6" differs from "lee-a" in cell A2');
});

test("the table has one of the two documented names", () => {
  expect(ADJUSTMENTS_FILES).toEqual(["adjustments.csv", "adjustments.xlsx"]);
});

test("an adjustment may have two decimals, and keeps the grade's other notes", () => {
  const grade = { ...gradeOf("hal"), notes: ["It was late."] };
  expect(
    applyAdjustments([grade], read('Lab 2,fall,final\nsubmission,add,reason\nhal,0.25,"good \n\n report"'))[0].notes,
  ).toEqual(["It was late.", "The instructor added 0.25 points: good report."]);
});

test("a submission that is named after one member leaves a row with that name in doubt", () => {
  const list = new ClassList([{ submission: "2", students: [student("Bob", "2"), student("Cyd", "3")] }]);
  expect(() => read("student,add,reason\n2,1,x", list)).toThrow(
    'for the team, write "submissions/2", and for the member alone, write "Bob"',
  );
});

test("a missing column is named", () => {
  expect(() => read("first name,last name,add,reason\nAda,Quill,5,x")).toThrow('it has no column "student"');
  expect(() => read("student,add\naq1,5")).toThrow('it has no column "reason"');
});

describe("a word that could mean two students", () => {
  const list = new ClassList([
    { submission: "ivo", students: [student("Noor Haddad", "1", "noor")] },
    { submission: "noor", students: [student("Ivo Petrov", "2", "ivo")] },
    { submission: "a", students: [student("Lin Ing", "3", "li")] },
    { submission: "b", students: [student("Li", "4", "l11")] },
  ]);
  const meant = (column: string, word: string) => [...read(`${column},add,reason\n${word},1,x`, list).keys()];

  test.each([
    ["Li", 'write "Lin Ing" for Lin Ing (li), or "l11" for Li (l11)'],
    ["NOOR", 'belongs to Ivo Petrov (ivo): write "Noor Haddad" for Noor Haddad (noor), or "submissions/noor" for'],
  ])("%s is refused", (word, advice) => expect(() => meant("student", word)).toThrow(advice));

  test.each([
    ["student", "Noor Haddad", "ivo"],
    ["student", "submissions/noor", "noor"],
    ["login", "noor", "ivo"],
    ["submission", "noor", "noor"],
  ])("in the column %s, %s means %s", (column, word, name) => expect(meant(column, word)).toEqual([name]));
});

test("added points may name their lab part", () => {
  const adjustments = read("student,add,lab,reason\naq1,1,Lab 2B,x\naq1,2,,y").get("quillada_77")!;
  expect(adjustments.map(({ lab }) => lab)).toEqual(["2b", undefined]);
});

test.each([
  ["1,,2C", "is not a graded lab part"],
  ["1,,2", "is not one lab part"],
  [",1,2B", 'a "total" sets the whole grade'],
])("the add, total and lab %s are refused", (cells, problem) => {
  const text = `student,add,total,lab,reason\naq1,${cells},x`;
  expect(() => read(text, LIST, ["2a", "2b", "3a"])).toThrow(problem);
});

test("an unknown name in a file that isn't in Unicode withholds the grades that it may be meant for", () => {
  const names = { a: "Ada Quill", l: "Łukasz Żółć" };
  const list = new ClassList(
    Object.entries(names).map(([id, name]) => ({ submission: id, students: [student(name, id)] })),
  );
  const problemsOf = (name: string, isLegacy: boolean) =>
    new AdjustmentsTable(`student,add,reason\n${name},-1,Style\n`, list, undefined, undefined, { isLegacy }).problems;
  expect(problemsOf("£ukasz ¯ó³æ", true)).toEqual([{ text: expect.stringContaining("CSV UTF-8"), submissions: ["l"] }]);
  expect(
    [...problemsOf("£ukasz ¯ó³æ", false), ...problemsOf("Bob", true)].flatMap(({ submissions }) => submissions),
  ).toEqual([]);
});
