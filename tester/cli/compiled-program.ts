import type { Program } from "../engine/runtime/program";
import { renderProblems } from "../report/problems";
import { compileIn } from "../run/gate/compile-in-child";
import { defaultConfinement } from "../run/sandbox/sandbox";
import { labPart } from "../course/registry";
import { paintOfOutput, say } from "./say";

/** Compiles the submission for a command. If it doesn't compile, prints the errors and returns undefined. */
export async function compileOrReport(lab: string, impl: string, protocol: string): Promise<Program | undefined> {
  const compiled = await compileIn(defaultConfinement().sandbox, impl, labPart(lab).role, { protocol });
  if (compiled.ok) return compiled.program;
  say(renderProblems(compiled.problems, impl, paintOfOutput()));
  return undefined;
}
