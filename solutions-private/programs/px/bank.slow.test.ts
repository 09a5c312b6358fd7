/** Tests the buggy and correct Multi-Paxos programs, and reruns runs that a correct one once failed. */
import { buildProgram } from "../build";
import { testWholeBank } from "../whole-bank.fixture";
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { runOnce } from "../../../tester/run/run-once";
import { px } from "./bank";

testWholeBank(px);

test.each([
  // A restarted server received decisions, but lacked the decision before them.
  ["promises-again", "px-2", "random-faults-with-snapshots", 5],
  // The second leader was replaced immediately, and its successor's heartbeats were mistaken for a former leader's.
  ["reference", "px-1", "stale-leaders", 539],
] as const)("%s passes %s/%s/%i (regression)", async (name, lab, scenarioName, seed) => {
  const program = await buildProgram(
    px.variants.find((each) => each.name === name)!,
    "raft",
  );
  const { outcome } = await runOnce(new LoadedProgram(program), findScenario(lab, scenarioName)!, seed, "");
  expect(outcome.violation).toBeUndefined();
});
