import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../../tester/cli/command.fixture";
import { allVariants } from "../../programs/bank";
import { allStyles } from "../../programs/styles/styles";
import { findingsIn } from "./bank-programs.fixture";

const folder = mkdtempSync(join(tmpdir(), "diagnose-"));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([...allVariants, ...allStyles])("the detectors find nothing in runs of $name", async (variant) => {
  expect(await findingsIn(variant, 1)).toEqual([]);
});

test("the reference passes in every style", async () => {
  // This test has elections, a log, crashes and snapshots.
  const { stdout } = await raftlab(["mutants", "--styles", "--scenario", "2d/random-faults", "--seeds", "1"]);
  expect(stdout).toMatch(/ correct programs: 0 false alarms in \d+ runs\./);
});

test("--diagnose mutates a style, and checks its passing runs", async () => {
  const file = join(folder, "page.md");
  const few = ["--styles", "tuples", "--scenario", "2a/re-election", "--sample", "2", "--listen", "2"];
  const { stdout } = await raftlab(["mutants", "--diagnose", "all", ...few, "--write-page", file]);
  expect(stdout).toMatch(/^tuples: Tried \d+ of \d+ mutants:\n {2}2 failed/);
  expect(readFileSync(file, "utf8")).toContain("\n0 broken rules found");
});

test("--diagnose-folder runs programs in their lab parts, and prints their diagnoses", async () => {
  await raftlab(["mutants", "reference", "two-votes-a-term", "--write", folder]);
  writeFileSync(join(folder, "labs.txt"), "reference 2b\ntwo-votes-a-term 2a\n");
  const tests = "2a,2b/basic-agreement";
  const { stdout } = await raftlab(["mutants", "--diagnose-folder", folder, "--scenario", tests, "--seeds", "2"]);
  expect(stdout).toMatch(/^reference, 2b: 2 runs pass\ntwo-votes-a-term, 2a: 2a\/.*\n {2}Certain one-vote-a-term: S\d/);
});
