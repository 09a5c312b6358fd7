/** A gradebook gets numbers that mean the same on its platform, and the instructor learns what an import will do. */
import { parse } from "csv-parse/sync";
import { stringify } from "csv-stringify/sync";
import { gradeWith, labWith, testWith } from "../grade.fixture";
import type { Grade } from "../result";
import { fillGradebook, type GradebookOptions } from "./gradebook.fixture";

/** 62.64 of 100 points. */
const GRADE = gradeWith([labWith([testWith({ points: 100, earned: 69.6 })])], {
  submission: "7001",
  lateness: { days: 1, percent: 10 },
});

function totalOf(points: number, reason = "Regraded"): Grade {
  return { ...GRADE, adjustments: [{ kind: "total", points, reason }] };
}

/** Returns the last row of the filled gradebook, even if the file to import leaves it out. */
function fillLastRow(
  rows: string[][],
  grade = GRADE,
  options: GradebookOptions = {},
): { row: string[]; notes: string[]; csv: string } {
  const { csv, whole, notes, cellNotes } = fillGradebook(stringify(rows), [grade], { isScaled: true, ...options });
  return { row: parse(whole).at(-1)!, notes: [...notes, ...cellNotes], csv };
}

test.each([
  [
    "Lab 2B (41)",
    ['These grades are for Lab 2A. Check that "Lab 2B (41)" is the right column before you import them.'],
  ],
  ["Lab 2A (41)", []],
  ["Lab 2 (41)", [expect.stringContaining("is the right column")]],
  ["Raft (41)", []],
])("grades of Lab 2A in the column %s get the notes %j", (header, notes) => {
  const rows = [
    ["Student", "ID", "SIS User ID", header],
    ["    Points Possible", "", "", "100"],
    ["Rita Holm", "91", "7001", ""],
  ];
  expect(fillLastRow(rows, GRADE, { gradebookColumn: header }).notes).toEqual(notes);
});

describe("Canvas", () => {
  const book = (maximum: string, cell = ""): string[][] => [
    ["Student", "ID", "SIS User ID", "SIS Login ID", "Raft (41)"],
    ["    Points Possible", "", "", "", maximum],
    ["Rita Holm", "91", "7001", "rita", cell],
  ];

  test.each([
    ["50.00", GRADE, "31.32"],
    ["50,00", GRADE, "31,32"],
    ["1,000.00", GRADE, "626.4"],
    ["1.000,00", GRADE, "626,4"],
    ["1 000,00", GRADE, "626,4"],
    ["1.25E+01", GRADE, "7.83"],
    ["10.000", GRADE, "6.26"],
    ["33.335", totalOf(100), "33.335"],
    ["50.00", totalOf(110), "55"],
  ])("a grade is scaled to %s (%#)", (maximum, grade, cell) => {
    const { row, notes } = fillLastRow(book(maximum), grade);
    expect(row.at(-1)).toBe(cell);
    expect(notes).toEqual([`"Raft (41)" is out of ${maximum} points, so the grades are scaled from 100.`]);
  });

  test.each(["50.00", "0.00"])("an older course keeps its numbers in a column out of %s, and is told so", (maximum) => {
    const { row, notes } = fillLastRow(book(maximum), GRADE, { isScaled: false });
    expect(row.at(-1)).toBe("62.64");
    expect(notes).toEqual([expect.stringContaining("are out of 100. To scale them, grade the class again")]);
  });

  test.each(["0.00", "(read only)"])("a maximum of %s stops the command before it grades", (maximum) => {
    expect(() => fillGradebook(stringify(book(maximum)), [], { isScaled: true })).toThrow("can't be scaled to");
  });

  test.each([[book("")], [book("50").filter((_, i) => i !== 1)]])(
    "a column without a maximum gets the points (%#)",
    (rows) => {
      expect(fillLastRow(rows)).toMatchObject({
        row: { 4: "62.64" },
        notes: [expect.stringContaining("has no maximum")],
      });
    },
  );

  test.each([
    ["40.00", "31.32", "the import replaces the platform's 40.00"],
    ["0.00", "31.32", "the import replaces the platform's 0.00"],
    ["70%", "31.32", "the import replaces the platform's 70%"],
    ["B+", "31.32", "the import replaces the platform's B+"],
    ["31.320", "31.32", ""],
    ["ex", "ex", "left out: excused"],
    ["N/A", "N/A", "left out: not assigned, or still anonymous (N/A)"],
  ])("a cell with %s gets %s", (before, after, note) => {
    const { row, notes } = fillLastRow(book("50.00", before));
    expect(row.at(-1)).toBe(after);
    expect(notes.slice(1)).toEqual(note === "" ? [] : [`Rita Holm (rita): gradebook: ${note}`]);
  });
});

test.each([
  ["20", "12.53"],
  ["0", "31.32"],
])("a row of GitHub Classroom with %s points available gets %s", (own, cell) => {
  const header = ["assignment_name", "github_username", "points_awarded", "points_available"];
  expect(fillLastRow([header, ["Raft lab 2", "kim", "0", "50"], ["Raft lab 2", "7001", "0", own]]).row[2]).toBe(cell);
});

describe("a maximum in the header", () => {
  const fill = (header: string): string[] =>
    fillLastRow(
      [
        ["Username", header],
        ["7001", ""],
      ],
      GRADE,
      { gradebookColumn: header },
    ).row;

  test.each([
    ["Lab 2 [Total Pts: 50 Score] |123456", "31.32"],
    ["Lab [2] [Total Pts: 1,000.00] |123456", "626.4"],
    ["Lab 2 [Total Pts: 1,000 Score] |123456", "626.4"],
    ["Lab 2 [Gesamtpunktzahl: 1.000 Punktzahl] |123456", "626.4"],
    ["Lab 2 [Total Pts: 33.333 Score] |123456", "20.88"],
    ["Lab 2 [Total Pts: 100 Percentage] |123456", "62.64"],
    ["Lab 2 [Gesamtpunktzahl: 12,5 Punktzahl] |123456", "7,83"],
    ["Lab 2 Points Grade <Numeric MaxPoints:50>", "31.32"],
    ["Lab 2 Points Grade <Numeric MaxPoints:12.5 Weight:10 Category:Labs>", "7.83"],
  ])("%s gets %s", (header, cell) => expect(fill(header)[1]).toBe(cell));

  test.each([
    "Lab 2 [Total Pts: 50 Percentage] |123456",
    "Lab 2 [Total Pts: 50 Letter] |123456",
    "Lab 2 [Total Pts: 0 Score] |123456",
    "Lab 2 Weighted Grade <Numeric MaxPoints:50 Weight:10>",
    "Lab 2 Points Grade <PassFail MaxPoints:50>",
  ])("%s is refused", (header) => expect(() => fill(header)).toThrow("export"));

  test.each([
    "Total [Total Pts: up to 150 Score] |123",
    "Gesamt [Gesamtpunktzahl: bis zu 150 Punktzahl] |123",
    "Calculated Final Grade Numerator",
    "Labs Subtotal Denominator",
  ])("the platform calculates %s, so it is refused", (header) => expect(() => fill(header)).toThrow("is calculated"));

  test("only the assignments are offered as columns to fill", () => {
    const lab = "Lab 2 [Total Pts: 50 Score] |124";
    const book = [["Last Name", "Username", "Last Access", "Total [Total Pts: up to 50 Score] |123", lab]];
    expect(() => fillLastRow(book)).toThrow(/choose one of "Lab 2[^"]*"$/);
    expect(() => fillLastRow(book, GRADE, { gradebookColumn: "Last Name" })).toThrow("identifies the students");
  });

  test.each(["Exempt", "Excused"])("a cell that says %s is unchanged", (cell) => {
    const { row, notes } = fillLastRow([
      ["Username", "Grade"],
      ["7001", cell],
    ]);
    expect([row[1], notes.at(-1)]).toEqual([cell, "7001: gradebook: left out: excused"]);
  });
});

test("rows with one login but different names get no grade, and the advice says why", () => {
  const { csv, guesses } = fillGradebook("name,login,grade\nKim Lee,7001,\nK. Lee,7001,\nK. Lee,kl,\n", [GRADE]);
  expect(csv).not.toContain("62");
  expect(guesses.join()).toContain('only one student has the login "7001"');
});

const HEADERS = {
  English: `Identifier,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments,Scale,Yes,No`,
  German: `ID,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung),Feedback als Kommentar,Skala,Ja,Nein`,
  "an unknown language": `Azonosító,Pont,Legfeljebb,Módosítható,Módosítás (munka),Módosítás (pont),Megjegyzés,Skála,Igen,Nem`,
};

describe.each(Object.entries(HEADERS))("Moodle in %s", (_language, words) => {
  const [id, name, most, changeable, submitted, modified, feedback, scaleName, yes, no] = words.split(",");
  const fill = ({ grade = GRADE, cell = "", scale = "", isLocked = false, comment = "" } = {}) => {
    const header = [id, name, scale ? scaleName : most, changeable, submitted, modified, feedback];
    const cells = ["Participant 7001", cell, scale || "50.00", isLocked ? no : yes, "-", "-", comment];
    const { row, notes, csv } = fillLastRow([header, cells], grade, { gradebookStudent: id, gradebookColumn: name });
    return {
      cell: row[1],
      isCommentImported: csv.includes(feedback),
      notes: notes.filter((note) => !/are scaled from|has no maximum/.test(note)),
    };
  };

  test("the grade is scaled, and the import leaves the comments alone", () => {
    expect(fill({ comment: "Good." })).toEqual({ cell: "31.32", isCommentImported: false, notes: [] });
  });

  test("a new grade is listed if the comment has the score sheet of an older version", () => {
    const comment = "Score sheet:   Lab 2A: 3 of 100 points   (End of the score sheet)   ";
    expect(fill({ comment }).notes).toEqual([expect.stringContaining("remove the old score sheet")]);
    expect(fill({ comment, cell: "31.32" }).notes).toEqual([]);
  });

  test("a locked row is listed", () => {
    const notes = [expect.stringContaining("locked")];
    expect(fill({ cell: "1.00", isLocked: true })).toMatchObject({ cell: "1.00", notes });
  });

  test.each([
    ["", ["Moodle may skip a 0, so enter it by hand"]],
    ["40.00", ["or the grade stays 40.00"]],
    ["0.00", []],
  ])("a grade of 0 is listed if the cell had %j", (cell, notes) => {
    expect(fill({ grade: totalOf(0), cell })).toMatchObject({
      cell: "0",
      notes: notes.map((each) => expect.stringContaining(each)),
    });
  });

  test("a grade above the maximum is listed", () => {
    const notes = [expect.stringContaining("Moodle skips 55, which is above the maximum of 50")];
    expect(fill({ grade: totalOf(110) })).toMatchObject({ cell: "55", notes });
  });

  test.each([
    ["Fail\nPass", ""],
    ["1   2   3   4   5", ""],
    ["0\n3\n100", "3"],
  ])("the scale %j gets %j for 3 of 100 points", (scale, cell) => {
    const notes = cell === "" ? [expect.stringContaining("isn't on the assignment's scale")] : [];
    expect(fill({ grade: totalOf(3), scale })).toMatchObject({ cell, notes });
  });
});
