/** Regression tests for runs in which a test once wrongly failed a correct program. */
import { findScenario, labPart } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { runOnce } from "../../../tester/run/run-once";
import { allVariants } from "../../programs/bank";
import { buildProgram } from "../../programs/build";

test.each([
  // This Raft starts an election as soon as it is deposed, so the leader may not be the server that the scenario chose.
  ["nobody has to keep a lead that it has lost for a good reason", "deadlines", "2d/stale-snapshots", 3],
  // A service on a slow Raft, whose last leader has to backtrack through a long log.
  ["the limit for the longest wait doesn't hold while a leader stays away", "unhurried", "3a/longest-wait", 900_002],
  [
    "the last leader backs up over a reliable network",
    "unhurried",
    "3a/persist-partition-unreliable-linearizable",
    900_002,
  ],
])("%s", async (_, variant, test, seed) => {
  const [lab, name] = test.split("/");
  const program = await buildProgram(
    allVariants.find((each) => each.name === variant)!,
    labPart(lab).role,
  );
  const { outcome } = await runOnce(new LoadedProgram(program), findScenario(lab, name)!, seed, "");
  expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
});
