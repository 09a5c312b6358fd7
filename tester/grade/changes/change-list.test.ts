import { FAULT_LAB, gradeOf, labWith, LOST_TEST, provenanceWith, testWith } from "../grade.fixture";
import type { Grade, GradesFile } from "../result";
import { NO_PERSON } from "../roster/table/person";
import { OUTDATED_TOTAL } from "../students/adjustments/totals";
import { latenessDoubt } from "../students/missing-time";
import type { StudentRow } from "../students/row";
import { NEW_ROW } from "../students/table";
import { buildChangeList } from "./change-list";
import { formatChangeLines } from "./change-text";

const DUE = "2026-12-07T23:59:59Z";

/** A student with a submission of her own name and 20 points, unless `grade` is null. */
type Member = { login: string; grade?: Partial<Grade> | null; row?: Partial<StudentRow>; guess?: string };

function classOf(members: Member[], due = DUE): GradesFile {
  const grades = members.flatMap(({ login, grade }) => (grade === null ? [] : { ...gradeOf(login), ...grade }));
  const students = members.map(({ login, grade, row, guess }): StudentRow => {
    const attempt = { name: grade?.submission ?? login, hash: "", matchedBy: "id" as const, guessedBecause: guess };
    const roster = { ...NO_PERSON, login, logins: [login], handles: [login] };
    return {
      ...NEW_ROW,
      key: login,
      listedBy: ["roster"],
      roster,
      submissions: grade === null ? [] : [attempt],
      ...row,
    };
  });
  const names = grades.map(({ submission }) => submission);
  const provenance = provenanceWith(names, { late: { dueMs: Date.parse(due), percentADay: 10 } });
  return { format: "raftlab/grades/1", provenance, grades, students };
}

function linesOf(...[before, after, options]: Parameters<typeof buildChangeList>): string[] {
  return formatChangeLines(buildChangeList(before, after, options)).map((line) => line.trim().replace(/ {2,}/g, " | "));
}

const at = (day: number, days?: number): Partial<Grade> => ({
  times: { submitted: `2026-12-0${day}T10:00:00Z`, due: DUE },
  ...(days && { lateness: { days, percent: 10 * days } }),
});
const NEW_FILES = { submissionHash: "ef56" };
const STYLE = { kind: "add" as const, points: -3, reason: "Style" };
const TOTAL = { adjustments: [{ kind: "total" as const, points: 9, reason: "By hand" }] };

test("a first grading lists who is late, extended, adjusted, missing or guessed, and nobody else", () => {
  const file = classOf([
    { login: "ada" },
    { login: "bob", grade: at(9, 2) },
    { login: "cy", row: { extension: "2026-12-20T23:59:59+01:00" } },
    { login: "dee", row: { extension: DUE } },
    { login: "eve", grade: { adjustments: [STYLE] } },
    { login: "fay", grade: null },
    { login: "gus", grade: { submission: "Gus G" }, guess: "the name is the same" },
    { login: "hal", grade: null, row: { listedBy: ["gradebook"] } },
  ]);
  expect(linesOf(undefined, file)).toEqual([
    "First grading:",
    "bob | 16 | 2 days late",
    "cy | 20 | extension: until 2026-12-20 23:59",
    'eve | 17 | adjustment: -3, "Style"',
    "fay | none | no submission",
    'gus | 20 | note: gets "Gus G" by a guess, because the name is the same',
  ]);
  expect(linesOf(file, file)).toEqual(["No grade changes."]);
});

test.each<[Partial<Member>, Partial<Member>, string]>([
  [{}, { grade: { adjustments: [STYLE] } }, '20 → 17 | adjustment: -3, "Style"'],
  [
    { grade: { adjustments: [STYLE, STYLE] } },
    { grade: { adjustments: [STYLE] } },
    '14 → 17 | adjustment removed: -3, "Style"',
  ],
  [{ grade: at(7) }, { grade: at(8, 1) }, "20 → 18 | time: now 1 day late"],
  [{ grade: at(8, 1) }, {}, "18 → 20 | time: now unknown"],
  [{ grade: at(8, 1) }, { grade: at(8), row: { extension: "1 days" } }, "18 → 20 | extension: now on time"],
  [{}, { grade: NEW_FILES }, "20 → 20 | new files"],
  [{}, { grade: { ...NEW_FILES, submission: "friday" } }, '20 → 20 | new files in "friday"'],
  [{ grade: at(6) }, { grade: { ...at(6), ...NEW_FILES } }, "20 → 20 | new files; note: the same time as before"],
  [{ grade: at(6) }, { grade: { ...at(5), ...NEW_FILES } }, "20 → 20 | new files; note: an older attempt than before"],
  [
    { grade: { uploadOrder: 2 } },
    { grade: { uploadOrder: 1, ...NEW_FILES } },
    "20 → 20 | new files; note: an older attempt than before",
  ],
  [
    { grade: TOTAL },
    { grade: { ...TOTAL, ...NEW_FILES, doubts: [OUTDATED_TOTAL] } },
    "9 → none | new files; the total was given for other work",
  ],
  [{}, { grade: { timeDispute: "a clause" } }, "20 → 20 | note: a clause"],
  [{ grade: null }, { grade: at(8, 1) }, 'none → 18 | submission: "ada"; 1 day late'],
  [{}, { grade: null }, "20 → none | no submission"],
  [{}, { grade: { doubts: [latenessDoubt("flag")] } }, "20 → none | flagged as late, without a time"],
  [{ grade: { doubts: [{ about: "stale time", text: "" }] } }, {}, "none → 20 | no longer withheld"],
  [{}, { grade: { labs: [FAULT_LAB] } }, "20 → none | the tests give no grade yet"],
  [{}, { grade: { worth: { "2a": 50 } } }, "20 → 10 | tests: Lab 2A was worth 100 points and is now worth 50"],
  [{}, { grade: { labs: [labWith([testWith(), LOST_TEST])] } }, "20 → 20 | tests: 2a/re-election is a new test: fail"],
  [
    { row: { published: { cells: { Raft: "20" }, points: [] } } },
    { row: { published: { cells: { Raft: "10" }, points: [] } } },
    '20 → 20 | "Raft": 20 → 10',
  ],
])("from %j to %j, a student's line is: %s", (was, is, line) => {
  const [before, after] = [was, is].map((each) => classOf([{ login: "ada", ...each }, { login: "bob" }]));
  expect(linesOf(before, after).slice(1)).toEqual([`ada | ${line}`]);
  expect(linesOf(after, after)).toEqual(["No grade changes."]);
});

test("a later deadline is named as the input, and so is the platform's flag", () => {
  const before = classOf([{ login: "ada", grade: at(8, 1) }, { login: "bob" }]);
  const after = classOf(
    [{ login: "ada", grade: { ...at(8), timeDispute: "flagged" } }, { login: "bob" }],
    "2026-12-09T23:59:59Z",
  );
  expect(linesOf(before, after)).toEqual([
    "1 of 2 grades changes:",
    "ada | 18 → 20 | deadline: now on time; note: flagged",
  ]);
});

test("what the whole class shares takes one line", () => {
  const logins = ["ada", "bob", "cy"];
  const guessed = classOf([...logins.map((login) => ({ login, guess: "of a prefix" })), { login: "dee" }]);
  expect(linesOf(undefined, guessed).slice(1)).toEqual([
    "3 students get their submissions by a guess, because of a prefix.",
  ]);
  const [before, after] = [{}, { adjustments: [STYLE] }].map((grade) =>
    classOf(logins.map((login) => ({ login, grade }))),
  );
  expect(linesOf(before, after).slice(1)).toEqual([
    'For everyone with a grade: adjustment: -3, "Style".',
    ...logins.map((login) => `${login} | 20 → 17`),
  ]);
});

test("a note on a cell is repeated only if the import would overwrite something", () => {
  const file = classOf([{ login: "ada" }, { login: "bob" }]);
  const remarks = new Map([
    ["ada", [{ text: "excused", isUrgent: false }]],
    ["bob", [{ text: "replaces 5", isUrgent: true }]],
  ]);
  expect(linesOf(undefined, file, { remarks })).toHaveLength(3);
  expect(linesOf(file, file, { remarks }).slice(1)).toEqual(["bob | 20 → 20 | note: replaces 5"]);
});

test("without a roster, a submission stands for its author", () => {
  const fileOf = (...names: string[]): GradesFile => ({
    format: "raftlab/grades/1",
    grades: names.map((name) => gradeOf(name)),
  });
  expect(linesOf(fileOf("ada", "gone"), fileOf("ada", "new")).slice(1)).toEqual([
    "gone | 20 → none | no longer in the class",
    'new | none → 20 | submission: "new"',
  ]);
  expect(linesOf(fileOf("ada"), classOf([{ login: "ada" }]))).toEqual(["No grade changes."]);
});

test("a student whom another shard now grades is listed", () => {
  const whole = classOf([{ login: "ada" }, { login: "bob" }]);
  expect(linesOf(whole, { ...whole, grades: whole.grades.slice(1) }).slice(1)).toEqual([
    "ada | 20 → none | now in another shard",
  ]);
});

test("a page may show a student's old total, unless it was that of somebody else's submission", () => {
  const weak = { adjustments: [STYLE] };
  const before = classOf([
    { login: "ada", grade: { submission: "x" } },
    { login: "ben", grade: { submission: "y", ...weak } },
  ]);
  const swapped = classOf([
    { login: "ada", grade: { submission: "y", ...weak } },
    { login: "ben", grade: { submission: "x" } },
  ]);
  const resubmitted = classOf([{ login: "ada", grade: { submission: "x2", ...weak } }]);
  expect(buildChangeList(before, swapped).newTotals).toEqual([]);
  expect(buildChangeList(before, resubmitted).newTotals).toMatchObject([{ before: 20, after: 17 }]);
});
