/** Tests the scenarios that treat a program with its own messages differently. It uses TypeScript, so Go isn't needed. */
import { findScenario, labPart } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { RunOutcome } from "../../../tester/run/outcome";
import { runOnce } from "../../../tester/run/run-once";
import { buildProgram } from "../../programs/build";
import type { Change } from "../../programs/change";
import { versionedBank } from "../../programs/versioned/bank";
import { inFile } from "../../programs/versioned/program";

const changesOf = (name: string): readonly Change[] =>
  versionedBank.mutants.find((each) => each.name === name)!.changes;

/** Returns the changed reference's violation, or undefined if it passes. */
async function violationIn(
  test: string,
  changes: readonly Change[],
  hasOwnMessages?: true,
): Promise<RunOutcome["violation"]> {
  const [lab, name] = test.split("/");
  const program = await buildProgram({ name, elective: "versioned", changes }, labPart(lab).role);
  const { outcome } = await runOnce(new LoadedProgram({ ...program, hasOwnMessages }), findScenario(lab, name)!, 1, "");
  expect(outcome.verdict).toBe(outcome.violation === undefined ? "pass" : "fail");
  return outcome.violation;
}

test.each([
  ["publish under another key", "5a/join", inFile("shards.ts", 'CONFIG_KEY = "config"', 'CONFIG_KEY = "mine"')],
  ["take snapshots without a limit", "5a/shutdown", inFile("rsm.ts", "this.maxRaftState !== -1 && ", "")],
])("only a program with custom messages may %s", async (_, test, change) => {
  expect(await violationIn(test, [change])).toBeDefined();
  expect(await violationIn(test, [change], true)).toBeUndefined();
});

test("with custom messages, submit must still return on a deposed leader", async () => {
  const violation = await violationIn("4a/leader-partition", changesOf("submit-watches-only-its-index"), true);
  expect(violation?.title).toBe("Submits return when their leader is deposed");
});

test("a failure doesn't claim that a group deleted shards when it rejected the delete", async () => {
  const violation = await violationIn("5a/delete", changesOf("delete-is-stale"), true);
  expect(violation?.expected).toMatch(/because configuration 2 gives shards 1 to 6 to G2$/);
});
