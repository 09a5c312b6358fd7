/** Tests that the programs of Lab 6 compile, and run only in that lab. */
import { labsIn } from "../../../tester/course/choose-tests";
import { labsFrom, ownRunsOf } from "../../tools/bank/matrix/part";
import { allMutants, allVariants, electiveBank, electiveFakes, sourcesOf } from "../bank";
import { buildProgram } from "../build";
import { versionedBank } from "../versioned/bank";
import { membersBank, membersFakes } from "./bank";

const programs = [...membersBank.mutants, ...membersBank.variants, ...membersFakes];

test.each(programs)("$name compiles", async (program) => {
  expect((await buildProgram(program, "raft")).files).toEqual(["raft.ts"]);
});

test("no two programs have the same name or the same text", () => {
  const all = [...electiveBank.mutants, ...electiveBank.variants, ...electiveFakes, ...allMutants, ...allVariants];
  expect(all.map(({ name }) => name).filter((name, i, names) => names.indexOf(name) !== i)).toEqual([]);
  expect(new Set(programs.map((program) => sourcesOf(program)["raft.ts"])).size).toBe(programs.length);
});

test("a folder's Raft replaces the reference", () => {
  const design = { name: "design", folder: "variants/outbox", changes: [] };
  expect(sourcesOf({ ...design, elective: "members" })).toEqual({ "raft.ts": sourcesOf(design)["raft.ts"] });
});

test("only the programs of Lab 6 run in it", () => {
  expect(labsIn(ownRunsOf(membersBank.variants[0], 1))).toEqual(["6a", "6b"]);
  expect(labsIn(ownRunsOf(versionedBank.variants[0], 1))).not.toContain("6a");
  expect(["2c", "6a"].map(labsFrom)).toEqual([
    ["2c", "2d"],
    ["6a", "6b"],
  ]);
});
