/**
 * Each option, setting and table reaches the final points. The runs' outcomes are scripted, so no child process starts.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { currentCourse } from "../../course/course";
import { tokenOf } from "../../course/token";
import { programOf, raftWith } from "../../engine/runtime/lone-server.fixture";
import type { RunRequest } from "../../run/child/child-messages";
import type { RunOutcome } from "../../run/outcome";
import { outcomeWith, VIOLATION } from "../../run/result.fixture";
import { Pool } from "../../run/child/pool";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { LocalExecutor } from "../execute/local";
import { runUnit } from "../execute/unit";
import { WaitingChildren } from "../execute/waiting-children";
import { folderWith } from "../folder/files.fixture";
import { readGradesFile } from "../folder/grades-file";
import { noListener } from "../listener";
import { courseSettings } from "../settings";
import { gradeClass } from "./grade-class";
import type { GradeOptions } from "../class/resolve-options";
import { gradeOne } from "./grade-one";
import { mergeFolders } from "./merge-folders";
import { sheetOf } from "../sheet";

const { signal } = new AbortController();
const CONDITIONS = { jobs: 1, timeoutMs: 600_000, confinement: UNCONFINED, signal };
const OPTIONS = { ...CONDITIONS, confined: { confinement: UNCONFINED }, env: {}, labs: ["2a"], seeds: 2 };
const CLASS = folderWith({ "ada/raft.ts": raftWith(""), "bob/raft.ts": raftWith("") });

const SLOW = { verdict: "fail", violation: VIOLATION } as const;
const UNSAFE = { ...SLOW, breaksSafety: true } as const;
const AUDIT = { ...SLOW, followUps: 1, failedFamilies: ["crashes" as const] };

/** This test is worth 2 of Lab 2A's 100 points. All other runs pass. */
const SCRIPTED_RUN = "2a/initial-election/1";
let scripted: Partial<RunOutcome>;

/** The outcome has no trace hash, so the grader doesn't repeat the run, and a failure ends its test. */
function outcomeOf({ lab, scenario, seed, edits }: RunRequest): RunOutcome {
  const token = tokenOf({ lab, scenario, seed, edits });
  return outcomeWith({ lab, scenario, seed, token, traceHash: "", ...(token === SCRIPTED_RUN && scripted) });
}

const compiling = programOf({ "raft.ts": raftWith("") });
const children = new WaitingChildren(1, UNCONFINED);

beforeEach(() => {
  scripted = {};
  jest.spyOn(Pool.prototype, "run").mockImplementation(async (request) => ({ outcome: outcomeOf(request) }));
  jest.spyOn(LocalExecutor.prototype, "execute").mockImplementation(async ({ impl }, lab) => {
    const { result, cost } = (await runUnit({ impl, hash: impl }, await compiling, lab, CONDITIONS, children))!;
    return { result, cost };
  });
});
afterEach(() => jest.restoreAllMocks());
afterAll(() => children.close());

const totalsIn = (out: string): number[] => readGradesFile(out).grades.map((grade) => sheetOf(grade).earned);
const rosterWith = (text: string): string => join(folderWith({ "roster.csv": text }), "roster.csv");

/** Grades the class, and returns Ada's and Bob's totals. */
async function totals({ out = folderWith(), ...options }: Partial<GradeOptions> = {}): Promise<number[]> {
  await gradeClass(CLASS, { ...OPTIONS, timelines: "none", out, ...options });
  return totalsIn(out);
}

test.each([
  ["a slow run costs only its test", SLOW, true, 98],
  ["an unsafe run also costs a tenth", UNSAFE, true, 88],
  ["without deductions, an unsafe run costs only its test", UNSAFE, false, 98],
  ["a failed audit costs a deduction", AUDIT, true, 98],
  ["without deductions, it costs nothing", AUDIT, false, 100],
] as const)("%s", async (_, outcome, deductions, total) => {
  jest.replaceProperty(currentCourse(), "grading", { deductions });
  scripted = outcome;
  const { grade } = await gradeOne(join(CLASS, "ada"), { ...OPTIONS, targets: [] }, noListener, signal);
  expect(sheetOf(grade).earned).toBe(total);
});

test("a class that is graded again gets the course's new setting for deductions", async () => {
  scripted = UNSAFE;
  const out = folderWith();
  expect(await totals({ out })).toEqual([88, 88]);
  jest.replaceProperty(currentCourse(), "grading", { deductions: false });
  expect(await totals({ out })).toEqual([98, 98]);
});

test("only the submissions that are asked for are graded again", async () => {
  const out = folderWith();
  scripted = SLOW;
  await totals({ out });
  scripted = {};
  expect(await totals({ out, only: ["bob"] })).toEqual([98, 100]);
  scripted = UNSAFE;
  expect(await totals({ out, failed: true })).toEqual([88, 100]);
  expect(await totals({ out, force: true })).toEqual([88, 88]);
});

test("a lab part has the weight in the settings, or its last weight if they no longer list it", async () => {
  const out = folderWith();
  const weights = jest.replaceProperty(courseSettings().grading, "labs", { "2a": 50 });
  expect(await totals({ out })).toEqual([50, 50]);
  weights.replaceValue({ "2a": 30 });
  expect(await totals({ out })).toEqual([30, 30]);
  weights.replaceValue({ "2b": 100 });
  expect(await totals({ out })).toEqual([30, 30]);
});

test("the deadline and the roster are read in the given time zone and date order", async () => {
  const roster = rosterWith("login,submitted\nada,07/12/2026 11:00\nbob,2026-12-07T04:00Z\n");
  const late = { due: "07/12/2026 12:00", dateOrder: "day-first", timeZone: "Asia/Tokyo", latePenalty: 10 } as const;
  expect(await totals({ roster, ...late })).toEqual([100, 90]);
});

test("only the deadline and the extension of the graded lab part count", async () => {
  const due = { "2a": "2026-12-07 23:59", "2b": "2026-12-21 23:59" };
  jest.replaceProperty(courseSettings().grading, "late", { due, percentADay: 10 });
  const roster = rosterWith(
    "login,submitted,extension (2A),extension (2B)\nada,2026-12-10 12:00,2,\nbob,2026-12-10 12:00,,5\n",
  );
  expect(await totals({ roster })).toEqual([90, 70]);
});

test.each([
  ["2026-12-05 23:59", [100, 70]],
  ["2026-12-09 23:59", [100, 90]],
])("--due %s only moves the course's deadline later", async (due, expected) => {
  jest.replaceProperty(courseSettings().grading, "late", { due: { "2a": "2026-12-07 23:59" }, percentADay: 10 });
  const roster = rosterWith("login,submitted\nada,2026-12-07 12:00\nbob,2026-12-10 12:00\n");
  expect(await totals({ roster, due })).toEqual(expected);
});

test("the adjustments of a shard and of the merged folder both count", async () => {
  const shards = [folderWith({ "adjustments.csv": "submission,add,reason\nada,5,a bug report\n" }), folderWith()];
  for (const [i, out] of shards.entries()) await totals({ out, shard: { number: i + 1, of: 2 } });
  const out = folderWith({ "adjustments.csv": "submission,total,reason\nbob,40,an appeal\n" });
  mergeFolders(shards, { out }, noListener);
  expect(totalsIn(out)).toEqual([105, 40]);
});

describe("a time that doesn't count is reported, also in the class report", () => {
  const late = { due: "2026-12-07 23:59", timeZone: "UTC", latePenalty: 10 };
  const worksheet = (time: string): string =>
    rosterWith(`Identifier,Username,Grade,Last modified (submission)\nParticipant 1,ada,,"${time}"\n`);

  async function heard(folder: string, options: Partial<GradeOptions>): Promise<{ said: string; report: string }> {
    const out = folderWith();
    const lines = [] as string[];
    const hear = (text: string): void => void lines.push(text);
    const listener = { ...noListener, note: hear, result: hear };
    await gradeClass(folder, { ...OPTIONS, ...late, timelines: "none", out, ...options }, listener);
    expect(totalsIn(out)[0]).toBe(100);
    return { said: lines.join("\n"), report: readFileSync(join(out, "report.html"), "utf8") };
  }

  test.each([
    [
      "Monday, 14 December 2026, 8:00 PM",
      "ada  100  note: counts as on time, but is 7 days late by the gradebook",
      true,
    ],
    ["Monday, 7 December 2026, 8:00 PM", "1 of 1 row filled in", false],
    ["soon", "1 of 1 row filled in", false],
  ])("the gradebook says %s", async (time, words, isDisputed) => {
    const roster = rosterWith("login,submitted\nada,2026-12-06 12:00\n");
    const { said, report } = await heard(CLASS, { roster, gradebook: worksheet(time) });
    expect(said).toContain(words);
    expect(report.includes("7 days late by the gradebook")).toBe(isDisputed);
  });

  test("only a file's name has a date, and no penalty applies", async () => {
    const folder = folderWith({ "Lab 2_ada_attempt_2026-12-14-20-00-00_raft.ts": raftWith("") });
    const { said, report } = await heard(folder, { roster: rosterWith("login,submitted\nada,\n"), latePenalty: 0 });
    expect(said).toContain("ada  100  note: counts as on time, but is 7 days late by the download");
    expect(said).not.toContain("so no late days are counted");
    expect(report).toContain("7 days late by the download");
  });
});
