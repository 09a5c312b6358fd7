/** For tests: sample grades. */
import { runReportOf } from "../explain/wording/failure";
import { FAILED, VIOLATION } from "../run/result.fixture";
import { renderFailure } from "../report/failure";
import { createPaint } from "../report/terminal/paint";
import type { Provenance } from "./provenance";
import type { Grade, LabGrade, TestGrade } from "./result";

/** Returns a passed test, with `changes` applied. */
export function testWith(changes: Partial<TestGrade> = {}): TestGrade {
  return {
    scenario: "initial-election",
    title: "initial election",
    points: 20,
    earned: 20,
    verdict: "pass",
    seedsPlanned: 100,
    seedsRun: 100,
    seedsPassed: 100,
    hash: "ab12",
    ...changes,
  };
}

const MESSAGE = renderFailure(runReportOf(FAILED), { impl: "starter", paint: createPaint(false) }).trim();

export const FAILED_TEST = testWith({
  scenario: "re-election",
  title: "re-election",
  points: 30,
  earned: 0,
  verdict: "fail",
  seedsRun: 7,
  seedsPassed: 6,
  failure: {
    token: "2a/re-election/7",
    violation: VIOLATION,
    message: MESSAGE,
    cause: VIOLATION.title,
    outline: "",
    clarity: "clue",
  },
});

export const THREW_TEST = testWith({
  scenario: "lone-server",
  title: "a cluster of one",
  points: 10,
  earned: 0,
  verdict: "fail",
  seedsRun: 1,
  seedsPassed: 0,
  failure: {
    token: "2a/lone-server/3000000000",
    violation: {
      ...VIOLATION,
      law: "submission",
      title: "Your code threw an error",
      frames: ["at Raft.start (raft.ts:12:5)"],
    },

    message: "Your code threw an error\n  TypeError: 100 % wrong, at raft.ts:12:5",
    cause: "Your code threw an error",
    outline: "",
    clarity: "cause",
  },
});

export const UNKNOWN_TEST = testWith({
  scenario: "churn",
  title: "leaders come and go",
  points: 40,
  earned: 0,
  verdict: "unknown",
  seedsRun: 3,
  seedsPassed: 3,
  reason: "grading ran out of time",
});

/** Returns Lab 2A with these tests. */
export function labWith(tests: TestGrade[], changes: Partial<LabGrade> = {}): LabGrade {
  const sum = (of: "points" | "earned"): number => tests.reduce((total, test) => total + test[of], 0);
  return { lab: "2a", status: "graded", points: sum("points"), earned: sum("earned"), problems: [], tests, ...changes };
}

const NOT_RUN_LAB = labWith([], {
  lab: "2b",
  status: "not-run",
  points: 100,
  because: "Lab 2A failed, and this lab part depends on it.",
});

export const REJECTED_LAB = labWith([], {
  lab: "3a",
  status: "rejected",
  points: 100,
  because: "The code has errors, so no test was run.",
  problems: [
    { file: "server.ts", line: 3, column: 7, text: "error TS2322: Type 'string' is not assignable to type 'number'." },
    { text: "There is no client.ts in the submission's folder." },
  ],
});

export const FAULT_LAB = labWith([], {
  lab: "2c",
  status: "fault",
  points: 100,
  because: "its process ended twice without an answer (SIGKILL)",
});

export function gradeWith(labs: LabGrade[], changes: Partial<Grade> = {}): Grade {
  return { submission: "ada", submissionHash: "c0ffee", notes: [], labs, ...changes };
}

/** Returns a grade for this submission. It has full points by default. */
export function gradeOf(submission: string, labs: LabGrade[] = [labWith([testWith()])]): Grade {
  return gradeWith(labs, { submission });
}

/** Like {@link FAILED_TEST}, but without the failure's details. */
export const LOST_TEST = testWith({
  scenario: "re-election",
  title: "re-election",
  earned: 0,
  verdict: "fail",
  seedsRun: 7,
  seedsPassed: 6,
});

/** A grade with passed and failed tests, a lab part that wasn't run, and a rejected one. */
export const MIXED_GRADE = gradeWith([labWith([testWith(), FAILED_TEST, THREW_TEST]), NOT_RUN_LAB, REJECTED_LAB], {
  notes: ["notes.md isn't taken: it is no .ts file."],
});

/** Returns the provenance of a class with these submissions, graded on Lab 2A without shards. */
export function provenanceWith(names: readonly string[], changes: Partial<Provenance> = {}): Provenance {
  return {
    kit: { version: "1", hash: "k1", nodeMajor: 20, labs: { "2a": "k1" }, explanations: "" },
    runsAll: false,
    salt: "5a17",
    labs: [{ lab: "2a", points: 20, tests: 1, seeds: 100, hash: "ab" }],
    submissions: names.map((name) => ({ name, hash: "c0ffee" })),
    ...changes,
  };
}

/** A grade with full points. */
export const FULL_GRADE = gradeWith([labWith([testWith()])], { submission: "grace" });

/** A submission that must be graded again. */
export const UNJUDGED_GRADE = gradeWith([labWith([testWith(), UNKNOWN_TEST]), FAULT_LAB], { submission: "alan" });
