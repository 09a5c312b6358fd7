/** Builds a modified version of the reference, and runs it in this process. */
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { findScenario, labPart } from "../../../tester/course/registry";
import { compileIn } from "../../../tester/run/gate/compile-in-child";
import type { RunOutcome } from "../../../tester/run/outcome";
import { runOnce } from "../../../tester/run/run-once";
import { loadProgram } from "../../../tester/submission/load";
import type { GoChange } from "../wrong-forms";
import { writeRepository, type Year } from "./forms.fixture";

/** @param token names a test and a seed, such as `5a/join/1`, and may have edits */
export function outcomeOf(year: Year, token: string, changes: readonly GoChange[] = []): Promise<RunOutcome> {
  const [run, edits = ""] = token.split("+");
  const [lab, name, seed] = run.split("/");
  return inScratchFolder(async (folder) => {
    const compiled = await compileIn({ kind: "none" }, writeRepository(year, folder, changes), labPart(lab).role);
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
    return (await runOnce(loadProgram(compiled.program), findScenario(lab, name)!, Number(seed), edits)).outcome;
  });
}
