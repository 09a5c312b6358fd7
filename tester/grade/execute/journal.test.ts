import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GradeJournal } from "./journal";
import { planLabs } from "../plan";
import type { Unit } from "../result";
import { FAULT_LAB, labWith, LOST_TEST, REJECTED_LAB, testWith, UNKNOWN_TEST } from "../grade.fixture";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "journal-"))));
afterEach(() => rmSync(folder, { recursive: true }));
const file = (): string => join(folder, "journal.jsonl");

const UNIT: Unit = {
  submission: "ada",
  submissionHash: "s1",
  groundHash: "g1",
  result: labWith([testWith()]),
  cost: { cpuMs: 12, wallMs: 30, attempts: 1 },
};
const KEY = { submission: "ada", submissionHash: "s1", groundHash: "g1", lab: "2a" };

test("returns a stored result only for the same submission, files, grading setup and lab", () => {
  new GradeJournal(file()).add(UNIT);
  const journal = new GradeJournal(file());
  expect(journal.get(KEY)).toEqual(UNIT);
  expect(journal.get({ ...KEY, submissionHash: "s2" })).toBeUndefined();
  expect(journal.get({ ...KEY, groundHash: "g2" })).toBeUndefined();
  expect(journal.get({ ...KEY, lab: "2b" })).toBeUndefined();
});

test("a line truncated at any byte is ignored", () => {
  new GradeJournal(file()).add(UNIT);
  const whole = readFileSync(file());
  const second = JSON.stringify({ ...UNIT, submission: "bob" }) + "\n";
  for (let kept = 0; kept < second.length; kept += 7) {
    writeFileSync(file(), whole);
    appendFileSync(file(), second.slice(0, kept));
    const journal = new GradeJournal(file());
    expect(journal.size).toBe(1);
    journal.add({ ...UNIT, submission: "eve" });
    expect(new GradeJournal(file()).size).toBe(2);
  }
});

test("the later of two lines for the same lab part wins", () => {
  const journal = new GradeJournal(file());
  journal.add(UNIT);
  journal.add({ ...UNIT, result: labWith([testWith({ earned: 0, verdict: "fail" })]) });
  expect(new GradeJournal(file()).get(KEY)?.result.earned).toBe(0);
  expect(new GradeJournal(file()).size).toBe(1);
});

/** Returns the journal line of {@link UNIT} with some fields edited. */
function tamperWith(changes: Record<string, unknown>): string {
  const unit = JSON.parse(JSON.stringify(UNIT)) as JournalFields;
  for (const [path, value] of Object.entries(changes)) {
    const names = path.split(".");
    const last = names.pop()!;
    let owner = unit;
    for (const name of names) owner = owner[name] as JournalFields;
    owner[last] = value;
  }
  return `${JSON.stringify(unit)}\n`;
}

type JournalFields = Record<string, unknown>;

const TEST = "result.tests.0";

test.each([
  [
    "more points than the test has",
    { [`${TEST}.earned`]: 21 },
    "result.tests.0: it earns 21 points, but the maximum is 20",
  ],
  [
    "more points than its seeds earned",
    { [`${TEST}.verdict`]: "fail", [`${TEST}.seedsPassed`]: 50 },
    "more points than its",
  ],
  ["negative points", { [`${TEST}.earned`]: -1 }, "result.tests.0.earned: "],
  ["points that are none", { [`${TEST}.earned`]: null }, "result.tests.0.earned: "],
  ["points as a text", { "result.earned": "20" }, "result.earned: "],
  [
    "a lab with more than its tests",
    { "result.earned": 40, "result.points": 40 },
    "result: its maximum of 40 points doesn't match",
  ],
  ["a lab that has earned more than its tests", { "result.earned": 30 }, "result: its 30 points don't match its"],
  ["more seeds passed than run", { [`${TEST}.seedsRun`]: 99 }, "100 passed, 99 run, 100 planned"],
  ["more seeds run than planned", { [`${TEST}.seedsRun`]: 101 }, "100 passed, 101 run, 100 planned"],
  [
    "a pass of fewer points",
    { [`${TEST}.earned`]: 19, "result.earned": 19 },
    "it is marked as passed, but didn't earn all its points or pass all its seeds",
  ],
  [
    "a rejected lab with points",
    { "result.status": "rejected" },
    "result: its status is rejected, but it has points or tests",
  ],
  [
    "a test twice",
    { "result.tests": [testWith(), testWith()], "result.points": 40, "result.earned": 40 },
    "a test is listed twice",
  ],
  ["a verdict that is none", { [`${TEST}.verdict`]: "full marks" }, "result.tests.0.verdict: "],
])("%s: rejected with an error message that names the line", (_what, changes, objection) => {
  new GradeJournal(file()).add(UNIT);
  appendFileSync(file(), tamperWith(changes));
  const place = `${file()}, line 2 is not a valid result (`;
  expect(() => new GradeJournal(file())).toThrow(objection);
  expect(() => new GradeJournal(file())).toThrow(place);
  expect(() => new GradeJournal(file())).toThrow("): fix or remove that line, or grade into another folder.");
});

test.each([labWith([LOST_TEST]), labWith([UNKNOWN_TEST]), REJECTED_LAB, FAULT_LAB])(
  "accepts lines that the grader wrote",
  (result) => {
    new GradeJournal(file()).add({ ...UNIT, result });
    expect(new GradeJournal(file()).size).toBe(1);
  },
);

describe("with the current grading plan", () => {
  const scenario = { lab: "2a", name: "initial-election", title: "initial election", points: 20 };
  const read = (line: string) => {
    writeFileSync(file(), line);
    return new GradeJournal(file(), {
      plans: new Map([["g1", planLabs([scenario], { count: 100 })[0]]]),
      labs: ["2a"],
    });
  };

  test("accepts a line from this plan and a line from another kit", () => {
    expect(read(tamperWith({})).size).toBe(1);
    expect(read(tamperWith({ groundHash: "g0", [`${TEST}.scenario`]: "of-old" })).size).toBe(1);
  });

  test.each([
    ["a lab that isn't there", { "result.lab": "9z", groundHash: "g0" }, "there is no lab 9z"],
    ["a test that isn't there", { [`${TEST}.scenario`]: "of-old" }, "there is no test 2a/of-old"],
    [
      "a test with more points than it has",
      { [`${TEST}.points`]: 90, [`${TEST}.earned`]: 90, "result.points": 90, "result.earned": 90 },
      "its maximum is 90 points instead of 20",
    ],
    [
      "a rejected lab of more points",
      { "result.status": "rejected", "result.tests": [], "result.earned": 0, "result.points": 90 },
      "90 points",
    ],
    [
      "no tests",
      { "result.tests": [], "result.points": 0, "result.earned": 0 },
      "its maximum is 0 points instead of 20",
    ],
    [
      "other seeds",
      { [`${TEST}.seedsPlanned`]: 4, [`${TEST}.seedsRun`]: 4, [`${TEST}.seedsPassed`]: 4 },
      "it has 4 seeds instead of 100",
    ],
    [
      "a share that isn't that of its seeds",
      { [`${TEST}.verdict`]: "fail", [`${TEST}.seedsPassed`]: 60, [`${TEST}.earned`]: 10, "result.earned": 10 },
      "its 10 points don't match the number of seeds that passed",
    ],
  ])("%s: refused", (_what, changes, objection) => {
    expect(() => read(tamperWith(changes))).toThrow(objection);
  });

  test("accepts the share of the seeds that passed", () => {
    const half = {
      [`${TEST}.verdict`]: "fail",
      [`${TEST}.seedsPassed`]: 50,
      [`${TEST}.earned`]: 10,
      "result.earned": 10,
    };
    expect(read(tamperWith(half)).size).toBe(1);
  });
});

test("on a full disk, the partial line is removed and nothing more is written", () => {
  const journal = new GradeJournal(file());
  journal.add(UNIT);
  const whole = readFileSync(file(), "utf8");
  rmSync(file());
  mkdirSync(file());
  expect(() => journal.add(UNIT)).toThrow(/EISDIR/);
  rmSync(file(), { recursive: true });
  writeFileSync(file(), whole);
  expect(() => journal.add({ ...UNIT, submission: "bob" })).toThrow(/EISDIR/);
  expect(readFileSync(file(), "utf8")).toBe(whole);
});

test("a complete but invalid line is reported with its location, and nothing is lost", () => {
  writeFileSync(file(), `{"submission":"ada"}\n`);
  expect(() => new GradeJournal(file())).toThrow(/journal\.jsonl, line 1 is not a valid result/);
  expect(readFileSync(file(), "utf8")).toBe(`{"submission":"ada"}\n`);
});
