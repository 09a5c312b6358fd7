/** Tests that the buggy and correct Viewstamped Replication programs are all distinct and compile. */
import { buildProgram } from "../build";
import { testWholeBank } from "../whole-bank.fixture";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { findScenario } from "../../../tester/course/registry";
import { runOnce } from "../../../tester/run/run-once";
import { vr } from "./bank";

testWholeBank(vr);

test.each([
  ["view-forgotten", 20],
  ["log-cut-before-the-answer", 7],
])("a random schedule finds the paper's flaw in %s", async (name, seed) => {
  const program = await buildProgram(
    vr.mutants.find((mutant) => mutant.name === name)!,
    "raft",
  );
  const scenario = findScenario("vr-2", "majorities-at-random")!;
  const { outcome } = await runOnce(new LoadedProgram(program), scenario, seed, "");
  expect(outcome.verdict).toBe("fail");
});
