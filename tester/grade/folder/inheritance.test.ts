/** Tests what a new folder takes from the one that `--compare` names. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gradeOf, gradeWith, provenanceWith } from "../grade.fixture";
import { loadHunt } from "../hunt/hunt-grade";
import { noListener } from "../listener";
import type { Choices } from "../options";
import type { EarlierGrading } from "./graded-folder";
import { inheritOptions } from "./inheritance";
import type { TypedOptions } from "./saved-options";

const adjustments = [{ kind: "add" as const, points: 5, reason: "Bonus" }];
const CARRIED = new Map([["ada", adjustments]]);
const LATE = { due: "07/12/2026", latePenalty: 10, timeZone: "Asia/Tokyo", dateOrder: "day-first" } as const;

/** Returns a folder with grades for Lab 2A. */
function pastWith(choices: Choices, hunt?: string): EarlierGrading {
  const grades = [gradeWith([], { adjustments }), gradeOf("bob")];
  return {
    before: { format: "raftlab/grades/1", grades, provenance: provenanceWith([], { hunt }) },
    memory: { choices, sources: { due: "settings" } },
    written: new Map(),
    isOfSubmission: () => false,
  };
}

const inherit = (past: EarlierGrading, typed: Partial<TypedOptions> = {}, listener = noListener) =>
  inheritOptions("old", past, { out: "new", ...typed }, listener)?.memory;

test("the rules, the roster and the adjustments are inherited, but the outputs aren't", () => {
  const rules = { ...LATE, labs: ["2a"], seeds: 3, runAll: true } as const;
  const choices = { ...rules, roster: "class.csv", match: ["x=ada"] };
  const memory = inherit(pastWith({ ...choices, anonymous: true, gradebook: "canvas.csv" }));
  expect(memory).toEqual({
    choices,
    sources: { due: "settings" },
    unnamed: [],
    carried: CARRIED,
    carriedFrom: expect.stringMatching(/old$/),
  });
});

test("an old folder's unrecorded roster is needed only with a deadline", () => {
  const before = { format: "raftlab/grades/1" as const, grades: [] };
  const unnamedWith = (choices: Choices) =>
    inherit({ ...pastWith({}), before, memory: { choices, sources: {}, unnamed: ["roster"] } })?.unnamed;
  expect([unnamedWith(LATE), unnamedWith({})]).toEqual([["roster"], []]);
});

test.each(["before", "memory"])("nothing is inherited from a folder without `%s`", (field) => {
  expect(inherit({ ...pastWith(LATE), [field]: undefined })).toBeUndefined();
});

test("only the same lab parts inherit", () => {
  const listener = { ...noListener, note: jest.fn() };
  expect(inherit(pastWith(LATE), { labs: ["2a"] })?.choices).toEqual(LATE);
  expect(inherit(pastWith(LATE), { forget: ["labs"] })).toBeUndefined();
  expect(inherit(pastWith(LATE), { labs: ["2a", "2b"] }, listener)).toBeUndefined();
  expect(listener.note).toHaveBeenCalledWith(expect.stringContaining("old is the folder of Lab 2A"));
});

describe("with files", () => {
  let folder: string;
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), "inheritance-"))));
  afterEach(() => rmSync(folder, { recursive: true }));

  test.each([
    [undefined, undefined, 5, 0],
    ["ada,5", undefined, 5, 0],
    ["ada,6", undefined, 6, 0],
    ["nobody,5", undefined, 5, 1],
    ["", undefined, undefined, 0],
    ["", new Map([["ada", adjustments]]), 5, 0],
  ])("old table %# counts as it is now, or is reported", (row, carried, points, notes) => {
    if (row !== undefined) writeFileSync(join(folder, "adjustments.csv"), row && `student,add,reason\n${row},Bonus`);
    const hear = jest.fn();
    const past = { ...pastWith({}), memory: { choices: {}, sources: {}, carried } };
    const saved = inheritOptions(folder, past, { out: "new" }, { ...noListener, note: hear, result: hear });
    expect(saved?.memory?.carried?.get("ada")).toEqual(points && [{ ...adjustments[0], points }]);
    expect(hear.mock.calls).toEqual(Array(notes).fill([expect.stringContaining("keeps the adjustments")]));
  });

  test("a bug hunt shares only with a hunt that has the same key", () => {
    const hunt = join(folder, "key.json");
    const student = { name: "Ada", id: "1", login: "ada", section: "" };
    const exercises = [{ student, folder: "ada", bug: "", sin: "", rules: [""], token: "", program: "" }];
    writeFileSync(hunt, JSON.stringify({ format: "raftlab/hunt/1", lab: "2a", salt: "", exercises }));
    const same = pastWith(LATE, loadHunt(hunt).id);
    expect(inherit(same, { hunt })?.choices).toEqual(LATE);
    for (const other of ["another key", undefined]) expect(inherit(pastWith(LATE, other), { hunt })).toBeUndefined();
    for (const typed of [{}, { labs: ["2a"] }]) expect(inherit(same, typed)).toBeUndefined();
  });
});

test("a gradebook's column of students is inherited with a gradebook, and a missing gradebook is reported", () => {
  const choices = { gradebookStudent: "Repository", match: ["x=ada"] };
  const past = pastWith({ ...choices, gradebook: "canvas.csv" });
  expect(inherit(past, { gradebook: "new.csv" })?.choices).toEqual(choices);
  const note = jest.fn();
  inherit(past, {}, { ...noListener, note });
  expect(note).toHaveBeenCalledWith(expect.stringContaining("whose a submission is"));
});
