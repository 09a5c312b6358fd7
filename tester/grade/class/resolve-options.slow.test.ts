/** Tests which options and adjustments reach a grading, without running any submission. */
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { applyAdjustments } from "../students/adjustments/adjustments-file";
import { ClassList } from "../students/adjustments/class-list";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import {
  collectAdjustments,
  reportUnusedAdjustments,
  mergeShardAdjustments,
} from "../students/adjustments/folder-adjustments";
import { readEarlierGrading } from "../folder/graded-folder";
import { formatMemoryFile } from "../folder/memory-file";
import { AssignmentCheck, partsOf } from "../folder/one-assignment";
import { gradeOf, labWith, testWith } from "../grade.fixture";
import { noListener } from "../listener";
import { readTables, resolveOptions, type Grading, type GradeOptions } from "./resolve-options";
import { NoticeLog } from "../notices";

const LIST = new ClassList(["ada", "bob"].map((submission) => ({ submission, students: [] })));
const LATE = { due: "2026-12-07 23:59", latePenalty: 10 };
const TABLE = "student,add,reason\nada,-1,No report\n";
const OPTIONS = { env: {}, seeds: 1, jobs: 1, timeoutMs: 1_000, confined: { confinement: UNCONFINED } };
const rosterOf = (text: string): string => join(folderWith({ "class.csv": text }), "class.csv");

let said = "";
const hear = (sentence: string): void => void (said += `${sentence}\n`);
const listener = { ...noListener, note: hear, result: hear };

function resolve(typed: GradeOptions): Grading {
  const log = new NoticeLog(listener);
  return log.accept(readTables(log.accept(resolveOptions(typed))));
}

/** Leaves in `out` what a grading of one submission would. */
function grade(out: string, labs: string, options: Partial<GradeOptions> = {}, submission = "ada") {
  said = "";
  const grading = resolve({ ...OPTIONS, out, ...(labs && { labs: labs.split(",") }), ...options });
  const { adjustments, memory } = collectAdjustments({ out, memory: grading.memory }, LIST, grading.check, listener);
  const parts = grading.tests.labs.map(({ lab }) => labWith([testWith()], { lab }));
  const grades = applyAdjustments([gradeOf(submission, parts)], adjustments);
  reportUnusedAdjustments(adjustments, grades, listener);
  put(out, {
    "grading.json": formatMemoryFile(memory, out),
    "grades.json": JSON.stringify({ format: "raftlab/grades/1", grades }),
  });
  return {
    penalty: grading.late.percentADay,
    added: grades[0].adjustments?.[0].points,
    students: grading.roster?.students.length,
  };
}

function gradedFolder(options: Partial<GradeOptions>, files: Record<string, string> = {}): string {
  const out = folderWith(files);
  grade(out, "2a", options);
  return out;
}

describe("a corrected option", () => {
  const corrected = (out: string, options: Partial<GradeOptions>) => resolve({ ...OPTIONS, out, ...options });

  test("asks for a deadline again that was saved as a moment in the old time zone", () => {
    const out = gradedFolder({ due: "2026-12-07T23:59:59-05:00", timeZone: "America/New_York" });
    expect(() => corrected(out, { timeZone: "America/Los_Angeles" })).toThrow("pass --due again");
  });

  test.each<[string, Partial<GradeOptions>, string]>([
    ["2026-12-07 23:59", { timeZone: "America/Los_Angeles" }, "2026-12-08T07:59:59Z"],
    ["2026-12-07T23:59Z", { timeZone: "America/Los_Angeles" }, "2026-12-07T23:59:59Z"],
    ["12/07/2026 23:59", { dateOrder: "month-first" }, "2026-12-07T23:59:59Z"],
  ])("reads the saved deadline %s again with %j", (due, options, instant) => {
    const out = gradedFolder({ due, timeZone: "UTC", dateOrder: "day-first" });
    grade(out, "");
    expect(corrected(out, options).late.dueMs).toBe(Date.parse(instant));
  });

  test("replaces one of the matches that an older folder kept in two lists", () => {
    const out = gradedFolder({ gradebook: rosterOf("login,grade"), match: ["x=ada", "z=dov"] });
    const stored = JSON.parse(filesIn(out)["grading.json"]) as { choices: object };
    const choices = { ...stored.choices, gradebookMatch: ["x=al1", "y=cyd", "z=dt4"] };
    put(out, { "grading.json": JSON.stringify({ ...stored, choices, fromSettings: [] }) });
    expect(corrected(out, { match: ["x=bob"] }).options.match).toEqual(["y=cyd", "z=dov", "x=bob"]);
  });
});

describe("another assignment", () => {
  test.each([
    [LATE, "due,late-penalty"],
    [{ gradebookColumn: "Lab 2A" }, "gradebook-column"],
    [{ match: ["x=ada"], roster: rosterOf("login,extension (2A)\nada,3") }, "match"],
    [{ roster: rosterOf("login,extension\nada,3") }, "roster"],
  ])("gets option %# only if the command repeats it", (options, names) => {
    const out = gradedFolder(options);
    expect(() => grade(out, "2b")).toThrow(`--forget ${names}.`);
    expect(() => grade(out, "2b", options)).not.toThrow();
  });

  test("may forget the deadline", () => {
    expect(grade(gradedFolder(LATE), "2b", { forget: ["due"] }).penalty).toBe(0);
  });

  test("can't be reached by adding a part and removing the first", () => {
    const out = gradedFolder(LATE, { "adjustments.csv": TABLE });
    expect(grade(out, "2a,2b")).toEqual({ penalty: 10, added: -1 });
    expect(() => grade(out, "2b", LATE)).toThrow("its adjustments may not be meant for Lab 2B");
    expect(() => grade(out, "2a,2c")).toThrow("--due");
    expect(grade(out, "2a")).toEqual({ penalty: 10, added: -1 });
  });

  test("may be a bug hunt in the same lab part", () => {
    const check = new AssignmentCheck(
      "out",
      readEarlierGrading(gradedFolder(LATE), listener),
      partsOf([{ lab: "2a" }], "key"),
    );
    expect(() => check.checkOptions(LATE, undefined)).toThrow("for the bug hunt in Lab 2A");
  });
});

describe("--compare", () => {
  const oldFolder = (): string =>
    gradedFolder({ ...LATE, roster: rosterOf("login\nada") }, { "adjustments.csv": TABLE });

  test("gives a new folder the deadline, roster and adjustments to keep", () => {
    const out = folderWith();
    expect(grade(out, "", { compare: oldFolder() })).toEqual({ penalty: 10, added: -1, students: 1 });
    expect(grade(out, "")).toEqual({ penalty: 10, added: -1, students: 1 });
    expect(() => grade(out, "2b", LATE)).toThrow("--forget adjustments");
    expect(grade(out, "", { forget: ["adjustments"] }).added).toBeUndefined();
  });

  test("yields to the command and to the new folder's table", () => {
    const out = folderWith({ "adjustments.csv": TABLE.replace("-1", "2") });
    expect(grade(out, "2a", { compare: oldFolder(), latePenalty: 5 })).toMatchObject({ penalty: 5, added: 2 });
    expect(said).toContain(`replaces another folder's adjustments for "ada"`);
  });

  test("takes a row that was written after the old grading", () => {
    const compare = oldFolder();
    put(compare, { "adjustments.csv": TABLE.replace("-1", "3") });
    expect(grade(folderWith(), "2a", { compare }).added).toBe(3);
  });

  test("takes nothing from another assignment", () => {
    expect(grade(folderWith(), "2a,2b", { compare: oldFolder() })).toEqual({ penalty: 0 });
    expect(said).toContain("no deadline or adjustment is taken");
  });
});

describe("a table in the folder", () => {
  test("applies whatever the case of its name", () => {
    expect(grade(folderWith({ "Adjustments.CSV": TABLE, "~$adjustments.xlsx": "" }), "2a").added).toBe(-1);
  });

  test.each(["adjustments (1).csv", "adjustments.ods", "adjustments.xls", "adjustments.csv.txt", "bonus.csv"])(
    "stops the command if it has adjustments and is named %s",
    (name) =>
      expect(() => gradedFolder({}, { [name]: name === "bonus.csv" ? TABLE : "?" })).toThrow(`${name} seems to hold`),
  );

  test("is reported unless it is an input or an output", () => {
    const out = folderWith({ "class.csv": "login\nada", "late.ods": "?", "grades.csv": "", "notes.txt": "" });
    grade(out, "2a", { roster: join(out, "class.csv") });
    expect(said).toMatch(/change no grade.*: "late\.ods"\.$/m);
  });
});

test("merging applies a row in another shard's table, unless the submission's own shard has one", () => {
  const folders = [folderWith(), folderWith({ "adjustments.csv": TABLE })];
  grade(folders[0], "2a");
  grade(folders[1], "2a", {}, "bob");
  expect(said).toContain("have no effect, because the submission is in another shard");
  const shards = folders.map((folder) => ({ folder, ...readEarlierGrading(folder, listener) }));
  expect(mergeShardAdjustments(shards, LIST, listener).get("ada")).toMatchObject([{ points: -1 }]);
  put(folders[0], { "adjustments.csv": TABLE.replace("-1", "2") });
  expect(mergeShardAdjustments(shards, LIST, listener).get("ada")).toMatchObject([{ points: 2 }]);
  expect(said).toContain(`another shard's replace them: "ada"`);
});
