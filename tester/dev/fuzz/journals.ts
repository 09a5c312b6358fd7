/**
 * Fuzzes the journals that let grading or a search resume, by truncating them, editing them or making them outdated.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { say } from "../../cli/say";
import { openSearchJournal } from "../../extra-runs/search/journal";
import { GradeJournal, type JournalExpectations } from "../../grade/execute/journal";
import { planLabs } from "../../grade/plan";
import type { Unit } from "../../grade/result";
import { FAILED_TEST, labWith, REJECTED_LAB, testWith } from "../../grade/grade.fixture";
import { line } from "../../base/text/shown";
import type { Boundary } from "./boundary";
import { anyEdits, mangle, type TextEdit } from "./mangle";

interface JournalCase {
  whose: "grade" | "explore";
  edits: TextEdit[];
}

/**
 * Returns an entry of the grading journal: one submission's result for one lab part. `groundHash` identifies what it
 * was graded with, so an unknown hash makes the entry outdated.
 */
function unitOf(submission: string, groundHash: string, result: Unit["result"]): Unit {
  const cost = { cpuMs: 12, wallMs: 30, attempts: 1 };
  return { submission, submissionHash: "s1", groundHash, result, cost };
}

const UNITS = [
  unitOf("ada", "g1", labWith([testWith()])),
  unitOf("bob", "of another kit", labWith([testWith({ scenario: "churn" }), FAILED_TEST])),
  unitOf("eve", "of another kit", REJECTED_LAB),
];
const [plan] = planLabs([{ lab: "2a", name: "initial-election", title: "", points: 20 }], { count: 100 });
const EXPECTATIONS: JournalExpectations = { plans: new Map([["g1", plan]]), labs: ["2a", "3a"] };

const SEARCH_HEADER = {
  lab: "2a",
  servers: 3,
  seed: 1,
  deviations: 2,
  within: 100,
  random: 0,
  depth: 3,
  kit: "k",
  submission: "s",
};
const LINES = {
  grade: UNITS,
  explore: [SEARCH_HEADER, { edits: "l0-1.3" }, { edits: "e0.1,h1-0.2" }],
};

/** Checks that a newly added record can be read back, no matter what the file contained before. */
function checkResumes(whose: JournalCase["whose"], file: string): void {
  if (whose === "grade") {
    const journal = new GradeJournal(file, EXPECTATIONS);
    journal.add(UNITS[0]);
    const { size } = new GradeJournal(file, EXPECTATIONS);
    if (size !== journal.size) throw new Error(`read ${size} of ${journal.size} units`);
    return say(line`${size}`);
  }
  openSearchJournal(file, SEARCH_HEADER).add({ edits: "x0.7" });
  const journal = openSearchJournal(file, SEARCH_HEADER);
  if (journal.get("x0.7") === undefined) throw new Error("the journal lost a search result");
  say(line`${journal.size}`);
}

export const journals: Boundary<JournalCase> = {
  name: "journals",
  weight: 14,
  cases: fc.record({ whose: fc.constantFrom("grade", "explore"), edits: anyEdits }),
  judge({ whose, edits }, folder) {
    const file = join(folder, "journal.jsonl");
    const whole = LINES[whose].map((each) => `${JSON.stringify(each)}\n`).join("");
    writeFileSync(file, mangle(whole, edits));
    checkResumes(whose, file);
  },
};
