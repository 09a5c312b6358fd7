/** The expected totals come from docs/instructors/how-grades-work.md. */
import {
  FAILED_TEST,
  FAULT_LAB,
  gradeWith,
  labWith,
  LOST_TEST,
  MIXED_GRADE,
  testWith,
  UNKNOWN_TEST,
} from "./grade.fixture";
import {
  doneSchema,
  gradesFileSchema,
  isGraded,
  noGradeWords,
  describeZodError,
  rowProblemsOf,
  unitSchema,
  untaken,
  whyOpen,
  type Doubt,
  type LabGrade,
} from "./result";
import { hasAllPoints, sheetOf } from "./sheet";
import { roundPoints } from "../score/round-points";

const part = (lab: string, earned: number) => labWith([], { lab, points: 100, earned });
const lateness = { days: 1, percent: 10 };
const adjustments = [{ kind: "add" as const, points: 5, reason: "" }];

test("the manual's example: weights, then lateness, then adjustments", () => {
  const labs = [part("2a", 96), part("2b", 80), part("2c", 80)];
  const worth = { "2a": 50 };
  expect(sheetOf({ labs })).toMatchObject({ earned: 256, points: 300 });
  expect(sheetOf({ labs, worth })).toMatchObject({ earned: 208, points: 250 });
  expect(sheetOf({ labs, worth, lateness })).toMatchObject({ earned: 187.2, points: 250 });
  expect(sheetOf({ labs, worth, lateness, adjustments })).toMatchObject({ earned: 192.2, points: 250 });
});

test("a total that the instructor sets isn't reduced for lateness", () => {
  const set = [{ kind: "total" as const, points: 70, reason: "" }];
  expect(sheetOf({ labs: [part("2a", 50)], lateness, adjustments: set }).earned).toBe(70);
});

test("points are rounded to the nearest hundredth", () => {
  expect([roundPoints(1 / 3), roundPoints(2 / 3)]).toEqual([0.33, 0.67]);
  expect(sheetOf({ labs: [part("2a", 50)], worth: { "2a": 100 / 3 } })).toMatchObject({ earned: 16.67, points: 33.33 });
});

test("only the doubts about rows may name other students", () => {
  const doubts = ["row", "time", "adjustment row"].map((about) => ({ about }) as Doubt);
  expect(rowProblemsOf({ doubts })).toEqual([doubts[0], doubts[2]]);
});

test("one fault or one undecided test withholds the grade, but a failure doesn't", () => {
  expect(isGraded(MIXED_GRADE)).toBe(true);
  expect(isGraded({ labs: [part("2a", 100), FAULT_LAB] })).toBe(false);
  expect(isGraded({ labs: [labWith([testWith(), UNKNOWN_TEST])] })).toBe(false);
});

test("full points need a grade", () => {
  expect([100, 99.99].map((earned) => hasAllPoints({ labs: [part("2a", earned)] }))).toEqual([true, false]);
  expect(hasAllPoints({ labs: [part("2a", 100)], adjustments })).toBe(true);
  expect(hasAllPoints({ labs: [{ ...FAULT_LAB, points: 0 }] })).toBe(false);
  expect(hasAllPoints({ labs: [{ ...FAULT_LAB, status: "rejected", points: 0 }] })).toBe(false);
});

test("a missing grade says whether grading again can help", () => {
  const labs = [part("2a", 100), { ...FAULT_LAB, isUnsupported: true as const }];
  expect([untaken({ labs }), noGradeWords({ labs })]).toEqual([["2C"], "no grade"]);
  expect(noGradeWords({ labs: [FAULT_LAB] })).toBe("no grade yet");
});

test("only an open lab part gives the instructor something to settle", () => {
  const open = { ...FAULT_LAB, isOpen: true as const, because: "Choose an attempt." };
  expect(whyOpen({ labs: [FAULT_LAB] })).toBeUndefined();
  expect(whyOpen({ labs: [FAULT_LAB, open] })).toBe("Choose an attempt.");
  expect(whyOpen({ labs: [{ ...open, because: undefined }] })).toBe("");
});

test("only what changes the total is listed as a correction", () => {
  expect(sheetOf({ labs: [] }).corrections).toEqual([]);
  expect(sheetOf({ labs: [], lateness: { days: 1, percent: 0 } }).corrections).toEqual([]);
  expect(sheetOf({ labs: [], lateness, adjustments }).corrections.map(({ reason }) => reason)).toEqual([
    "The submission was 1 day late, which costs 10% of its points.",
    "The instructor added 5 points.",
  ]);
});

const cost = { cpuMs: 1, wallMs: 1, attempts: 1 };

test("a stored grade is read back with every field", () => {
  const tests = [
    testWith({
      hidden: true,
      isUnrepeatable: true,
      warnings: [{ file: "a.go", line: 1, text: "x", token: "t" }],
      openSeeds: { planned: 2, passed: 2 },
    }),
    { ...FAILED_TEST, cappedBy: { token: "t", because: "safety" as const } },
    testWith({ scenario: "audited", verdict: "fail", cappedBy: { token: "t", because: "follow-up" } }),
    ...(["not-started", "not-run", "unknown"] as const).map((verdict) => ({
      ...LOST_TEST,
      scenario: verdict,
      verdict,
    })),
  ];
  const fault = { ...FAULT_LAB, hasHiddenTests: true, isUnsupported: true, isOpen: true } as const;
  const labs = [labWith(tests, { cap: 30, earned: 30 }), fault];
  const grades = [MIXED_GRADE, gradeWith(labs, { lateness, adjustments, worth: { "2a": 50 } })];
  const absent = [{ name: "Bob", id: "2", login: "bob", section: "", open: "Confirm the match." }];
  const file = { format: "raftlab/grades/1", grades, absent };
  expect(gradesFileSchema.parse(file)).toEqual(file);
  const program = { compiled: "c", sources: "s", logsLines: true };
  const line = { result: labs[0], cost, program, submission: "ada", submissionHash: "a", groundHash: "g" };
  expect(unitSchema.parse(line)).toEqual(line);
});

const NOT_PASSED = "result.tests.0: it is marked as passed, but didn't earn all its points or pass all its seeds";

test.each<[LabGrade, string]>([
  [labWith([testWith({ earned: 21 })]), "it earns 21 points, but the maximum is 20"],
  [labWith([testWith({ seedsRun: 99 })]), "100 passed, 99 run, 100 planned"],
  [labWith([testWith({ seedsRun: 101 })]), "100 passed, 101 run, 100 planned"],
  [labWith([testWith({ seedsPlanned: 0, seedsRun: 0, seedsPassed: 0 })]), "passed, but has no runs"],
  [labWith([testWith({ earned: 19 })]), NOT_PASSED],
  [labWith([testWith({ seedsPassed: 99 })]), NOT_PASSED],
  [labWith([{ ...LOST_TEST, earned: 1.21 }]), "more points than its seeds earned"],
  [{ ...FAULT_LAB, earned: 1 }, "its status is fault, but it has points or tests"],
  [{ ...FAULT_LAB, tests: [LOST_TEST] }, "its status is fault, but it has points or tests"],
  [labWith([testWith(), testWith()]), "a test is listed twice"],
  [labWith([testWith()], { points: 21 }), "its maximum of 21 points doesn't match"],
  [labWith([testWith()], { earned: 19 }), "its 19 points don't match"],
  [labWith([testWith()], { cap: 16 }), "its 20 points don't match"],
])("inconsistent stored result %# is refused", (result, words) => {
  const error = doneSchema.safeParse({ result, cost }).error!;
  expect(describeZodError(error)).toContain(words);
  expect(error.issues[0].code).toBe("custom");
});

test("an error about the whole value names no field", () => {
  expect(describeZodError(doneSchema.safeParse(7).error!)).toMatch(/^Invalid input/);
});
