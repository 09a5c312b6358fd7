import { parse } from "csv-parse/sync";
import { stringify } from "csv-stringify/sync";
import * as fc from "fast-check";
import { normalizeHandle } from "../roster/spellings";
import { gradeWith, labWith, testWith, UNJUDGED_GRADE } from "../grade.fixture";
import type { Grade } from "../result";
import type { Student } from "../student";
import { anyText } from "./any-grade.fixture";
import { fillGradebook, type GradebookOptions } from "./gradebook.fixture";
import { golden } from "./golden-file.fixture";

const HALF = gradeWith([labWith([testWith(), testWith({ points: 80, earned: 0, verdict: "fail" })])], {
  submission: "ADA",
});
const ALL = gradeWith([labWith([testWith({ points: 100, earned: 100 })])], { submission: "grace" });
const STRAY = gradeWith([labWith([testWith({ points: 100, earned: 100 })])], { submission: "nobody" });

const BOOK = [
  "Student,ID,SIS User ID,SIS Login ID,Section,Homework (77),Raft (4711),Final Score",
  ",,,,,Manual Posting,,",
  "    Points Possible,,,,,10,100,(read only)",
  '"Lovelace, Ada",12,u12,ada,"Systems, A",9.5,,"81,5"',
  '"Hopper, ""Amazing"" Grace",13,u13,grace,=Systems,"10",3,',
  "תלמיד,14,u14,alan,Systems,,7,",
  "Late Comer,15,u15,late,Systems,,,",
  '"Student, Test",99,,x7f,Systems,,,',
  "",
].join("\r\n");

test("canvas.csv: one column is filled, and the other assignments are dropped", () => {
  const { csv, notes, cellNotes, filled } = fillGradebook(BOOK, [HALF, ALL, UNJUDGED_GRADE, STRAY], {
    gradebookColumn: "Raft",
  });
  expect(csv).toBe(golden("canvas.csv", csv));
  expect(filled).toBe(2);
  expect(notes).toEqual(['These submissions match no student in the gradebook: "nobody".']);
  expect(cellNotes.sort()).toEqual([
    `Hopper, "Amazing" Grace (grace): gradebook: the import replaces the platform's 3`,
    "תלמיד (alan): gradebook: the cell keeps its 7 points",
  ]);
});

test("students are matched by any column, or only by the specified one", () => {
  const byName = gradeWith([labWith([testWith()])], { submission: "Lovelace, Ada" });
  expect(fillGradebook(BOOK, [byName], { gradebookColumn: "4711" }).csv).toContain('"Systems, A",100');
  const byId = gradeWith([labWith([testWith()])], { submission: "u13" });
  expect(
    fillGradebook(BOOK, [byId], { gradebookColumn: "Raft (4711)", gradebookStudent: "SIS User ID" }).csv,
  ).toContain("=Systems,100");
});

const worth = (submission: string, earned: number, students?: Student[]): Grade =>
  gradeWith([labWith([testWith({ points: 100, earned })])], { submission, ...(students && { students }) });

/** Checks a filled gradebook. In `book`, `_` precedes each grade that should be filled in. @returns the notes */
function expectFilled(book: string, grades: Grade[], options?: GradebookOptions): string[] {
  const { csv, whole, notes, cellNotes } = fillGradebook(
    book.replace(/(?<=[,;])_("[\d,]+"|[\d.]+)/g, ""),
    grades,
    options,
  );
  const withoutMarks = (text: string): string => text.replace(/(?<=[,;])_/g, "");
  const decided = book.split(/(?<=\n)/).filter((row, i) => i === 0 || withoutMarks(row) !== row);
  expect([csv, whole]).toEqual([decided.join(""), book].map(withoutMarks));
  return [...notes.filter((note) => !note.includes("has no maximum")), ...cellNotes];
}

test("Canvas's gradebook may split the names", () => {
  const book = `LastName,FirstName,ID,SIS Login ID,Raft (17),Current Score (2026)
    Points Possible,,,,100.00,(read only)
Lovelace,Ada,5012,al1,,
Student,Test,99,x7f,,
`;
  expect(fillGradebook(book, [worth("lovelaceada_5012", 70)])).toMatchObject({ filled: 1, notes: [] });
});

// A minus marks the columns to drop.
test.each([
  "Student,ID,SIS User ID,SIS Login ID,Integration ID,Root Account,Section,-Team,-Quiz (1),Raft (2),-Override Score",
  "Vezetéknév,Username,Student ID,-GitHub [Total Pts: 5 Score] |1,Raft [Total Pts: 100 Score] |2,-Feedback to Learner",
  "OrgDefinedId,Raft Points Grade <Numeric MaxPoints:100>,-Adjusted Final Grade Numerator,End-of-Line Indicator",
  "ID number,-Quiz: One (Real),Assignment: Raft (Real),-Course total (Real),Last downloaded from this course",
])("an import gets only its own columns of %s", (header) => {
  const names = header.split(",");
  const book = stringify([names.map((name) => name.replace(/^-/, "")), names.map(() => "student01")]);
  const { csv } = fillGradebook(book, [], { gradebookColumn: names.find((name) => name.includes("Raft")) });
  expect(parse(csv)[0]).toEqual(names.filter((name) => !name.startsWith("-")));
});

test("a localized worksheet is filled using its own decimal separator", () => {
  const book = `ID,"Vollständiger Name",Status,Bewertung,Bestwertung,"Zuletzt geändert (Bewertung)"
Teilnehmer/in31,"Ada Lovelace",Abgegeben,_"70,5","100,00",-
Teilnehmer/in32,"Kim Lee",Abgegeben,_80,"100,00",-
Teilnehmer/in33,"Kim Lee",Abgegeben,,"100,00",-
`;
  expectFilled(book, [worth("Ada Lovelace_31", 70.5), worth("Kim Lee_32", 80)]);
});

test("a worksheet in any language is filled if its columns are named", () => {
  const book = `Azonosító,Teljes név,Pont,Maximális pont,Utolsó módosítás (leadás),Utolsó módosítás (pont)
Résztvevő 31,Ada Lovelace,_70,100,-,-
`;
  expectFilled(book, [worth("Ada Lovelace_31", 70)], { gradebookStudent: "azonosító", gradebookColumn: "pont" });
});

test("a cell that looks like Moodle's identifier doesn't make a table a worksheet", () => {
  const options = { gradebookStudent: "azonosító", gradebookColumn: "pont" };
  const { filled, notes } = fillGradebook("Azonosító,Pont\nRésztvevő 31,\n", [worth("Ada Lovelace_31", 70)], options);
  expect(filled).toBe(0);
  expect(notes).toContain('These submissions match no student in the gradebook: "Ada Lovelace_31".');
});

test("each team member gets the team's grade, but a participant whose id equals the team's doesn't", () => {
  const book = `Identifier,"Full name",Group,Grade
"Participant 7","Ada Lovelace",Kites,_70
"Participant 8","Grace Hopper",Swifts,_20
"Participant 9","Alan Turing",Kites,_70
"Participant 10","Kim Lee",Wrens,
`;
  const grades = [worth("Kites_8", 70), worth("Swifts_9", 20), worth("Larks_10", 5)];
  expectFilled(book, grades, { gradebookStudent: "Identifier" });
  expect(expectFilled(book, grades).at(-1)).toBe('These submissions match no student in the gradebook: "Larks_10".');
});

const CANVAS = 'Student,ID,SIS Login ID,Raft (17)\n"Lovelace, Ada",5012,al1,@\n"Turing, Alan",5013,at3,@\n';
const ADA = { name: "Ada Lovelace", id: "5013", login: "", section: "" };
const ALAN = { name: "", id: "", login: "at3", section: "" };

test("Canvas identifies one team member and the roster supplies the rest, whatever ids they use", () => {
  expectFilled(CANVAS.replaceAll("@", "_70"), [worth("team_4_5012", 70, [ADA, ALAN])]);
  expect(expectFilled(CANVAS.replace("@", "_70").replace("@", ""), [worth("team_4_5012", 70)]).at(-1)).toMatch(
    /^Lovelace, Ada \(al1\): the files may be a team's, whose other members need a "team" column/,
  );
});

test("the cell of a student with two submissions stays empty, and so does that of an excused one", () => {
  const book = CANVAS.replace("@", "").replace("@", "EX");
  expect(expectFilled(book, [worth("al1", 70), worth("Ada Lovelace", 20), worth("at3", 5)])).toEqual([
    "Turing, Alan (at3): gradebook: left out: excused",
  ]);
  expectFilled(book, [worth("al1", 0), worth("al1-1", 70)]);
  const { guesses } = fillGradebook(book, [worth("al1", 0), worth("al1-1", 70)]);
  expect(guesses).toContain("If it belongs to Lovelace, Ada, add --match al1-1=al1");
});

describe("matching a roster student to the gradebook", () => {
  const KIM = { name: "Kim Lee", id: "201", login: "kim", section: "" };
  const fill = (rows: string, options?: GradebookOptions) => {
    const book = `Student,ID,SIS User ID,SIS Login ID,Raft (17)\n${rows.replaceAll(";", ",\n")},\n`;
    const { whole, guesses } = fillGradebook(book, [worth("work", 70, [KIM])], options);
    return [whole.split("\n").findIndex((row) => row.endsWith(",70")), guesses.at(0)?.replace(/.* because /, "")];
  };

  test.each([
    ["Lee Kim,7,999,klee2", -1, "Lee Kim has the same name but a different id and login."],
    ["Lee Kim,7,999,", -1, "Lee Kim has the same name but a different id."],
    ["Lee Kim,7,,klee2", -1, "Lee Kim has the same name but a different login."],
    ["Lee Kim,7,,", 1, "the name is the same"],
    ["Lee Kim,7,,;Lee Kim,8,,", -1, "2 students match it equally well."],
    ["Lee Kim,7,999,;Lee Kim,8,201,", 2, undefined],
    ["Lee Kim,7,999,;Park Kim,8,201,", 2, "the id is the same, although the name differs"],
    ["Bo Wu,201,999,", -1, undefined],
    ["Lee Kim,7,,kim@example.org", 1, "the login is the start of the email address"],
    ["Lee Kim,7,999,KIM", 1, undefined],
  ])("%s", (rows, row, because) => expect(fill(rows)).toEqual([row, because]));

  test("the instructor's explicit match wins if that student is in the gradebook", () => {
    expect(fill("Lee Kim,7,999,klee2", { match: ["work=klee2"] })[0]).toBe(1);
    expect(fill("Bo Wu,7,999,bw", { match: ["work=bw"] })[0]).toBe(1);
  });
});

test("the column of sections counts as used, because the grades take it over", () => {
  const book = "student,id,section,room,RAFT\nAda,1,Monday,7,\n";
  const { summary } = fillGradebook(book, [worth("1", 70)], { gradebookColumn: "Raft" });
  expect(summary).toContain('Columns ignored: "room".');
});

test("title rows and Excel's separator line are removed, and mixed line endings are normalized", () => {
  const book = "sep=;\r\nGrades, autumn\r\n\r\nstudent;id;RAFT (17)\r\nAda;1;\nAlan;2\r\n";
  const { csv, summary } = fillGradebook(book, [worth("1", 70), worth("2", 20)], { gradebookColumn: "Raft" });
  expect(csv).toBe("student;id;RAFT (17)\r\nAda;1;70\r\nAlan;2;20\r\n");
  expect(summary).toEqual(['Columns used: "student", "id", "RAFT (17)".', 'Rows skipped: "Grades, autumn".']);
});

test.each([
  [
    BOOK,
    {},
    'it doesn\'t have exactly one assignment: use --gradebook-column to choose one of "Homework (77)", "Raft (4711)"',
  ],
  [
    BOOK,
    { gradebookColumn: "Paxos" },
    'it doesn\'t have exactly one assignment named "Paxos": use --gradebook-column to choose one of "Homework (77)", "Raft (4711)"',
  ],
  ["a,b\n", {}, 'it has no column "name", "id" or "login"; its columns are "a", "b"'],
  ["name,id\n", { gradebookColumn: "id" }, 'its column "id" identifies the students'],
  ['Student,"x\n', {}, "row 1: a cell has an opening quotation mark but no closing one"],
  ["Student,ID,Raft (1)\nLee, Kim,5,\n", {}, "row 2 has more cells than the header"],
])("a malformed gradebook is rejected with an error message", (book, options, sentence) => {
  expect(() => fillGradebook(book, [ALL], options)).toThrow(sentence);
});

// A file can't hold a lone surrogate.
const anyCell = anyText.map((text) => text.replace(/\p{Cs}/gu, ""));
const anyName = anyCell.map((text) => `n${text}`.replace(/\s+$/, ""));

test("for any names, the folder's copy of a gradebook with no matching students is the same byte for byte", async () => {
  // `##` and `#REF!` are spreadsheet errors, which stop the command.
  const anyRow = fc
    .array(anyCell, { minLength: 4, maxLength: 4 })
    .filter((row) => !row.some((cell) => cell.includes("#")))
    .map(([name, ...cells]) => [`n${name}`, ...cells]);
  await fc.assert(
    fc.property(
      fc.array(anyRow),
      fc.boolean(),
      fc.constantFrom("\n", "\r\n"),
      fc.boolean(),
      (rows, quoted, eol, hasMark) => {
        const text = stringify([["Student", "ID", "Raft (1)", "Section"], ...rows], {
          quoted,
          quoted_match: /[\r\n]/,
          record_delimiter: eol,
          bom: hasMark,
        });
        expect(fillGradebook(text, []).whole).toBe(text);
      },
    ),
  );
});

test("whatever the names, each student gets the points and nobody else's cell changes", async () => {
  const anyNames = fc.uniqueArray(anyName, {
    minLength: 1,
    maxLength: 5,
    // Names that differ only in case or in invisible characters count as the same name.
    selector: normalizeHandle,
  });
  await fc.assert(
    fc.property(anyNames, fc.boolean(), (names, quoted) => {
      const rows = names.map((name, i) => [name, String(i), "", "=kept"]);
      const text = stringify([["Student", "ID", "Raft (1)", "Section"], ...rows], { quoted });
      const grades = names.map((name, i) =>
        gradeWith([labWith([testWith({ points: 100, earned: i })])], { submission: name }),
      );
      const { csv, filled } = fillGradebook(text, grades, { gradebookStudent: "Student" });
      expect(filled).toBe(names.length);
      expect(parse(csv).slice(1)).toEqual(names.map((name, i) => [name, String(i), String(i), "=kept"]));
    }),
  );
});

test("ids that look like Moodle's don't keep the other assignments", () => {
  const { csv } = fillGradebook("id,login,Raft,Quiz\nstudent01,ada,,4\nstudent02,grace,,7\n", [ALL], {
    gradebookColumn: "Raft",
  });
  expect(csv).toBe("id,login,Raft\nstudent02,grace,100\n");
});

const twoParts = (changes: Partial<Grade> = {}): Grade[] => [
  gradeWith(
    [
      labWith([testWith({ points: 100, earned: 100 })]),
      labWith([testWith({ points: 100, earned: 40 })], { lab: "2b" }),
    ],
    changes,
  ),
];

/** Returns Ada's cells under these headers, which are all out of 10. A dash stands for a column that is dropped. */
function cellsUnder(headers: string[], grades = twoParts(), options: GradebookOptions = {}): string {
  const names = headers.map((header, i) => `${header} (${i + 1})`);
  const book = stringify([
    ["Student", ...names],
    ["Points Possible", ...names.map(() => "10")],
    ["Ada", ...names.map(() => "")],
  ]);
  const row = parse<Record<string, string>>(fillGradebook(book, grades, { isScaled: true, ...options }).csv, {
    columns: true,
  })[1];
  return names.map((name) => row[name] ?? "-").join(" ");
}

test.each([
  [["Lab 2A", "Quiz 2A", "Lab 2B", "Lab 2C"], "10 - 4 -"],
  [["Lab 2A"], "10"],
  [["Raft 2B: the log"], "4"],
  [["Lab 2"], "7"],
  [["Raft"], "7"],
  [["Lab 2A-2C"], "7"],
  [["Lab 2A/B", "Lab 2C/D"], "7 -"],
  [["Lab 2AB"], "7"],
  [["Lab 2B and 2C"], "4"],
  [["Lab 2 Part A", "Lab 2, part B: the log"], "10 4"],
  [["Lab 2 (A)", "Lab 2-B"], "10 4"],
  [["Lab 2 A", "Lab 2.B"], "10 4"],
  [["Lab 2: Raft, Part A", "Raft Part B"], "10 4"],
  [["Lab 2 Parts A and B"], "7"],
  [["Lab 2A - Feb 14"], "10"],
  [["Lab 2A Feb"], "10"],
  [["Lab 2B - a log"], "4"],
  [["Lab 2 a replicated log"], "7"],
])("the columns %j get %s for Labs 2A and 2B", (headers, cells) => expect(cellsUnder(headers)).toBe(cells));

test.each([
  [["Lab 2A", "Quiz"], "use --gradebook-column"],
  [["Lab 2A", "Lab 2A report", "Lab 2B"], "use --gradebook-column"],
  [["Lab 2 Part 1"], "doesn't say which of Lab 2A, 2B"],
  [["Lab 2C-2D"], "is for Lab 2C, 2D, but"],
  [["Lab 2C"], "is for Lab 2C, but these grades are for Lab 2A, 2B"],
])("the columns %j need the instructor's choice", (headers, advice) =>
  expect(() => cellsUnder(headers)).toThrow(advice),
);

test.each<[Partial<Grade>, string]>([
  [{ lateness: { days: 1, percent: 10 } }, "9 3.6"],
  [{ adjustments: [{ kind: "add", points: -20, reason: "x" }] }, "9 3"],
  [{ adjustments: [{ kind: "add", points: 20, reason: "x", lab: "2b" }] }, "10 6"],
  [{ adjustments: [{ kind: "total", points: 100, reason: "x" }] }, "5 5"],
])("with %j, the columns of two parts get %s", (changes, cells) => {
  expect(cellsUnder(["Lab 2A", "Lab 2B"], twoParts(changes))).toBe(cells);
});

// Of the two parts' 200 points, Ada has 100 and 40.
test.each([
  [{ lab: "2b", points: -50 }, "9 0"],
  [{ points: -100 }, "4 0"],
  [{ points: -150 }, "0 0"],
])("if %j would take a part below 0, the other bears the rest: %s", (each, cells) => {
  const grades = twoParts({ adjustments: [{ kind: "add", reason: "x", ...each }] });
  expect(cellsUnder(["Lab 2A", "Lab 2B"], grades)).toBe(cells);
});

test("a replaced grade names its column, and tells namesakes apart", () => {
  const book = "Student,SIS Login ID,Lab 2A (1),Lab 2B (2)\nWei Li,ada,100,5\nWei Li,wl2,,\n";
  expect(fillGradebook(book, twoParts()).cellNotes).toEqual([
    `Wei Li (ada): gradebook, "Lab 2B (2)": the import replaces the platform's 5`,
  ]);
});

test("Brightspace gets no names, and its cap is reported", () => {
  const column = "Raft Points Grade <Numeric MaxPoints:100>";
  const book = `OrgDefinedId,Username,Last Name,First Name,Email,${column},End-of-Line Indicator\n#7,#ada,Lee,Ada,a@x.edu,,#\n`;
  const grade = { ...worth("ada", 100), adjustments: [{ kind: "add" as const, points: 5, reason: "x" }] };
  const { csv, cellNotes } = fillGradebook(book, [grade], { gradebookColumn: column });
  expect(csv).toBe(`OrgDefinedId,Username,${column},End-of-Line Indicator\n#7,#ada,105,#\n`);
  expect(cellNotes).toEqual([expect.stringContaining("Can Exceed")]);
});
