import { IANAZone } from "luxon";
import { latenessOf } from "../../time/deadline";
import { Roster } from "../roster";
import type { DateOrder } from "../../time/day";

const RULE = { dueMs: new Date(2026, 11, 7, 23, 59).getTime(), percentADay: 10 };

/** Returns each student's late days. Cells are separated by semicolons. */
function daysLate(header: string, rows: string[], dateOrder?: DateOrder): number[] {
  const text = [`login;${header}`, ...rows.map((row, i) => `s${i};${row}`)].join("\n");
  const { students } = new Roster(text, { ...RULE, dateOrder });
  return students.map((student) => latenessOf({ ...student, isLate: false }, RULE)?.days ?? 0);
}

test.each([
  ["submitted", ["2026-12-09", "2026-12-07", "", "-", "46365.4"], [2, 0, 0, 0, 2]],
  ["Submitted At", ["12/9/2026 10:00", "11/30/2026 10:00"], [2, 0]],
  ["submitted", ["9/12/26 10:00", "30/11/26 10:00"], [2, 0]],
  ["submitted (MM/DD/YYYY)", ["12/9/2026 10:00"], [2]],
  ["Zuletzt geändert (Abgabe)", ["Mittwoch, 9. Dezember 2026, 02:00"], [2]],
])("parses the column %j with %j", (header, rows, days) => expect(daysLate(header, rows)).toEqual(days));

test.each([
  ["Extension (days)", ["3", "1", "0", "3.0", "+2", "n/a"], [1, 3, 4, 1, 2, 4]],
  ["EXTENSION_HOURS", ["48", "1 week"], [2, 0]],
  ["extension", ["2 Tage", "24h", "2026-12-11", "2026-12-10", "10.12.2026"], [2, 3, 0, 1, 1]],
  ["Due date", ["2026-12-11 09:00"], [1]],
])("parses the extensions %j with %j", (header, rows, days) => {
  expect(
    daysLate(
      `submitted;${header}`,
      rows.map((row) => `2026-12-11 10:00;${row}`),
    ),
  ).toEqual(days);
});

test("the option decides the order of day and month if the column doesn't", () => {
  expect(daysLate("submitted", ["12/9/2026 10:00"], "month-first")).toEqual([2]);
  expect(daysLate("submitted", ["12/9/2026 10:00"], "day-first")).toEqual([0]);
  expect(daysLate("submitted", ["12/9/2026 10:00", "11/30/2026"], "day-first")).toEqual([2, 0]);
});

test("a cell or a column may name its zone", () => {
  const { students } = new Roster(
    "login,submitted (America/New_York)\na,2026-12-09 10:00\nb,2026-12-09 10:00 PST",
    RULE,
  );
  expect(students.map(({ submittedAtMs }) => submittedAtMs)).toEqual(
    [15, 18].map((hour) => Date.UTC(2026, 11, 9, hour)),
  );
});

test("an ambiguous time zone abbreviation is accepted only in a region that uses it", () => {
  const readIn = (zone: string): number | undefined =>
    new Roster("login,submitted\na,2026-12-09 10:00 CST", { ...RULE, zone: IANAZone.create(zone) }).students[0]
      .submittedAtMs;
  expect(readIn("America/Chicago")).toBe(Date.UTC(2026, 11, 9, 16));
  expect(readIn("Asia/Shanghai")).toBe(Date.UTC(2026, 11, 9, 2));
  expect(() => readIn("Europe/Berlin")).toThrow("has the ambiguous time zone CST");
});

test.each([
  [
    "submitted",
    ["", "12/9/2026 10:00"],
    'cell B3 ("submitted"): "12/9/2026 10:00" could be 12 September or 9 December',
  ],
  ["submitted", ["11/30/2026", "30/11/2026"], '"30/11/2026" is day-first, but row 2 is month-first'],
  ["submitted", ["26/12/09 10:00"], "write the year with four digits"],
  ["submitted", ["last night"], 'cell B2 ("submitted"): "last night" is not a time'],
  ["submitted", ["########"], "is a spreadsheet error"],
  ["submitted;extension", ["2026-12-09;2026-12-09 17:00"], '"2026-12-09" has no time of day'],
  ["extension", ["yes"], 'cell B2 ("extension"): "yes" is neither a number of days nor a time'],
  ["extension", ["-1"], "is neither"],
  ["extension", ["9.12"], "is neither"],
  ["extension (minutes)", ["90"], "is in a unit that isn't supported"],
  ["extension;Extra days", ["1;2"], '"2" differs from "1" in cell B2'],
])("the column %j with %j is rejected", (header, rows, clause) => expect(() => daysLate(header, rows)).toThrow(clause));

const unusedLine = (header: string): string =>
  `These columns look like times or extensions, but have no effect unless you name one "submitted" or "extension": "${header}".`;

test.each([
  ["Extension granted", "2"],
  ["Uploaded", "2026-12-09 10:00"],
  ["Extension (2B)", "5"],
  ["Extension (HW3)", "5"],
  ["Slip days 2A", "5"],
])("the column %j with %j has no effect on Lab 2A, and gets one line", (header, cell) => {
  const labs = { graded: ["2a"], all: ["2a", "2b"] };
  const { students, cautions } = new Roster(`login,${header}\na,${cell}`, { ...RULE, labs });
  expect(students).toMatchObject([{ extension: "", submittedAtMs: undefined }]);
  expect(cautions).toEqual([unusedLine(header)]);
});

describe("columns for single lab parts", () => {
  const rosterFor = (graded: string[], header: string, row: string): Roster =>
    new Roster(`login;${header}\na;${row}`, { ...RULE, labs: { graded, all: ["2a", "2b", "3a", "vr-1"] } });

  test.each([
    [["2a"], "Extension (2A);Extension (2B)", ";5", ""],
    [["2b"], "Extension (2A);Extension (2B)", "1;5", "5 days"],
    [["2b"], "Lab 2A extension;Lab 2B extension", "1;5", "5 days"],
    [["2a"], "extension_2a_hours;extension_2b_hours", "12;5", "12 hours"],
    [["2a"], "Extension;Extension (Lab 2B, days)", ";5", ""],
    [["2a", "2b"], "Extension (Lab 2);Extension (Lab 3)", "1;5", "1 days"],
    [["2a", "2b"], "Extension (2A);Extension (2B)", "2;2", "2 days"],
    [["2b"], "Extension (2A/2B);Extension (VR-1)", "1;5", "1 days"],
    [["vr-1"], "Extension (2A/2B);Extension (VR-1)", "1;5", "5 days"],
    [["2a"], "Due date (2A);Due date (2B)", ";2026-12-20", ""],
    [["2a"], "Extension (UTC+1)", "3", "3 days"],
    [["2a"], "Extension (votes);Extension (log)", ";5", "5 days"],
    [["2a"], "Extension;Slip days 2A", ";5", ""],
  ])("%j with %j", (graded, header, row, extension) => {
    expect(rosterFor(graded, header, row).students[0].extension).toBe(extension);
  });

  test("uses the lab part's submission time and reports the other column as ignored", () => {
    const { students, summary } = rosterFor(["2a"], "submitted (2A);submitted (2B)", ";2026-12-20 10:00");
    expect(students[0].submittedAtMs).toBeUndefined();
    expect(summary).toContain('Columns ignored: "submitted (2B)".');
  });

  test.each([
    [["2a", "2b"], "Extension (2A);Extension (2B)", ";5", 'row 2: "Extension (2A)" and "Extension (2B)" differ'],
    [["2a"], "Extension (votes);Extension (log)", "1;5", '"5" differs from "1" in cell B2'],
  ])("%j with %j is rejected", (graded, header, row, clause) =>
    expect(() => rosterFor(graded, header, row)).toThrow(clause),
  );
});

test("an extension lasts until the end of its stated minute", () => {
  const rows = ["2026-12-10 12:00:59", "2026-12-10 12:01:00"].map((time) => `${time};2026-12-10 12:00`);
  expect(daysLate("submitted;extension", rows)).toEqual([0, 1]);
});

test("a date counts as written, however far it is from the deadline", () => {
  const rows = ["2025-12-12;2026-12-10 10:00", ";2027-12-07 10:00", ";2026-01-05 10:00", "90;2027-03-01 10:00"];
  expect(daysLate("extension;submitted", rows)).toEqual([3, 365, 0, 0]);
});

test("an extension that ends before the deadline is reported", () => {
  const { cautions } = new Roster("login,extension\na,2026-12-01\nb,90", RULE);
  expect(cautions).toEqual(["These extensions end before the deadline of the class: row 2 (a)."]);
});

test("without a deadline, submission times are ignored, with a notice", () => {
  expect(new Roster("login,submitted\na,last night").summary).toContain('Columns ignored: "submitted".');
});

describe("an extension in the status of Moodle's worksheet", () => {
  const late = (status: string, idHeader = "Identifier"): number =>
    daysLate(`${idHeader};Status;submitted`, [`Participant 7;"${status}";2026-12-11 10:00`])[0];

  test.each([
    ["Submitted for grading - Extension granted until: Thursday, 10 December 2026, 11:59 PM", 1],
    ["Submitted for grading\nGraded\nExtension granted until: Friday, 11 December 2026, 10:00 AM\n", 0],
    ["Zur Bewertung abgegeben - Verlängert bis: Mittwoch, 9. Dezember 2026, 23:59", 2],
    ["Remis - Prolongation jusqu'au jeudi 10 décembre 2026, 23:59 -", 1],
    ["Submitted for grading - 3 days 10 hours late", 4],
  ])("%j", (status, days) => expect(late(status)).toBe(days));

  test("stops the command if it can't be read", () => {
    expect(() => late("Extension granted until: 10 Frimaire 2026, 23:59")).toThrow(
      "has an extension that can't be read",
    );
  });

  test("a date in another table's status column isn't an extension", () =>
    expect(late("enrolled 2026-12-10", "Student ID")).toBe(4));
});

test.each([
  ["Due date", "2026-12-07 23:59", 2],
  ["Due date", "2026-12-10 23:59", 0],
  ["Lateness (H:M:S)", "10:01:00", 2],
  ["Lateness (H:M:S)", "00:00:00", 2],
])("with the platform's %s of %s, the late days are %d", (header, cell, days) => {
  expect(daysLate(`submitted;${header}`, [`2026-12-09 10:00;${cell}`])).toEqual([days]);
});
