/** Tests when a folder's options and adjustments may pass to other lab parts. */
import { gradeOf, gradeWith, labWith, provenanceWith } from "../grade.fixture";
import type { GradesFile } from "../result";
import type { Choices } from "../options";
import { AssignmentCheck, partsIn, describeParts, partsOf } from "./one-assignment";
import type { Adjustment } from "../../score/corrections";

const BONUS: Adjustment = { kind: "add", points: 15, reason: "Oral exam" };

const labsOf = (parts: string) => parts.split(",").map((lab) => labWith([], { lab }));

/** Returns the check for a folder that began with the parts `first`, and has grades for the parts `old`. */
function checkOf(first: string, old: string, now: string): AssignmentCheck {
  const grades = [gradeOf("bob", labsOf(old)), gradeWith(labsOf(old))];
  const before: GradesFile | undefined = old ? { format: "raftlab/grades/1", grades } : undefined;
  const memory = first ? { choices: {}, sources: {}, firstParts: first.split(",") } : undefined;
  return new AssignmentCheck("out", { before, memory }, now.split(","));
}

test("a folder's parts come from its provenance, or else from its grades", () => {
  const grades = [gradeWith(labsOf("2c,2b"))];
  expect(partsIn({ grades })).toEqual(["2b", "2c"]);
  expect(partsIn({ grades: [] })).toHaveLength(0);
  expect(() => describeParts([])).not.toThrow();
  expect(partsIn({ grades, provenance: provenanceWith([], { hunt: "key" }) })).toEqual(["hunt:2a"]);
  expect(describeParts(partsOf(labsOf("2b,2a,2b"), "key"))).toBe("the bug hunt in Lab 2A, 2B");
});

test.each([
  ["", "", "2b", "2b"],
  ["", "2a", "2a,2b", "2a"],
  ["2a", "2a,2b", "2a", "2a"],
  ["2a,2b", "2a,2b", "2b", "2a,2b"],
])("the parts [%s], then [%s], then [%s] are one assignment", (first, old, now, firstParts) => {
  const check = checkOf(first, old, now);
  expect(check.firstParts.join()).toBe(firstParts);
  expect(() => check.checkOptions({ latePenalty: 10 }, undefined)).not.toThrow();
  expect(() => check.checkAdjustments(new Map([["ada", [BONUS]]]), "")).not.toThrow();
});

test.each([
  ["2a", "", "2b"],
  ["", "2a", "2b"],
  ["2a", "2a,2b", "2b"],
  ["2a", "2a,2b", "2a,2c"],
])("after the parts [%s] and [%s], [%s] is another assignment", (first, old, now) => {
  const check = checkOf(first, old, now);
  expect(check.firstParts.join()).toBe(now);
  expect(() => check.checkOptions({ latePenalty: 10 }, undefined)).toThrow("pass that option again");
  expect(() => check.checkAdjustments(new Map([["ada", [BONUS]]]), "drop them")).toThrow(/its adjustments.*drop them/);
  expect(() => check.checkAdjustments(new Map(), "")).not.toThrow();
});

test.each<Choices>([
  { replica: "raft.ts" },
  { hunt: "key.json" },
  { match: ["x=ada"] },
  { due: "2026-12-07" },
  { gradebook: "book.csv" },
  { gradebookColumn: "Lab 2A" },
])("another assignment doesn't get %j", (reused) => {
  expect(() => checkOf("", "2a", "2b").checkOptions(reused, undefined)).toThrow("--forget");
});

test("another assignment gets the course's options, and a roster unless its times name no lab part", () => {
  const check = checkOf("", "2a", "2b");
  const reused = { seeds: 5, latePenalty: 0, roster: "class.csv" };
  for (const roster of [undefined, { hasGeneralTimes: false }])
    expect(() => check.checkOptions(reused, roster)).not.toThrow();
  expect(() => check.checkOptions({ ...reused, due: "2026-12-07" }, { hasGeneralTimes: true })).toThrow(
    "out is the folder of Lab 2A, so its --roster, --due may not be meant for Lab 2B: grade into a new folder, pass those options again, or add --forget roster,due.",
  );
});
