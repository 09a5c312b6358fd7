/** Tests the explanation that a student gets when one replica blocks the others. */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { explain } from "../../../tester/explain/explain";
import { runOnce } from "../../../tester/run/run-once";
import { buildProgram } from "../build";
import { vr } from "./bank";

test.each([
  [
    "prepare-never-sent-again",
    "vr-1/operation-of-the-old-view",
    /^S\d sends operation \d+ for the last time, and never executes it$/,
  ],
  ["gaps-stay", "vr-1/concurrent-starts", /^S\d reports operations only up to \d+, but S\d has them up to \d+$/],
  ["commit-unheard", "vr-1/basic-agreement", /^S\d has operation 1, which S0 has committed, but doesn't execute it$/],
  ["one-view-change-only", "vr-1/next-primaries-down", /^S\d stays in view \d from this point on$/],
  [
    "waits-for-its-saved-view",
    "vr-2/view-outlives-a-crash",
    /^S1 restarts, is now in view 1, and keeps sending requests, although the others reply from view 0$/,
  ],
])("the diagnosis of %s in %s names the planted bug's rule", async (name, test, text) => {
  const mutant = vr.mutants.find((each) => each.name === name)!;
  const [lab, scenario] = test.split("/");
  const program = new LoadedProgram(await buildProgram(mutant, "raft"));
  const { outcome, trace } = await runOnce(program, findScenario(lab, scenario)!, 1, "");
  const { diagnosis, failure } = explain({ shown: outcome, trace: trace.jsonl() });
  expect(diagnosis?.broken[0]).toMatchObject({ rule: mutant.rule, what: expect.stringMatching(text) });
  expect(failure?.often).toBe("");
});
