/**
 * Runs the tools of one Go build (adapter, compiler, linker and vet). They share a `BuildSite`: the toolchain, a
 * scratch folder, and a runner that applies the sandbox and the limits.
 */
import { join } from "node:path";
import type { Problem } from "../../submission/compiler/problem";
import type { ToolRunner } from "../../submission/language";
import { TARGET, type Toolchain } from "./toolchain";

export interface BuildSite {
  go: Toolchain;
  /** The only folder that the tools write to. */
  scratch: string;
  runner: ToolRunner;
}

/** Returns where the compiler writes the package at this position of the plan. */
export function archiveOf({ scratch }: BuildSite, position: number): string {
  return join(scratch, `${position}.a`);
}

/** Returns the folder of the rewritten sources. */
export function sourceFolderOf({ scratch }: BuildSite): string {
  return join(scratch, "src");
}

/** The build has exceeded its limit on time or memory. */
export class OverLimit extends Error {
  constructor(readonly problem: Problem) {
    super(problem.text);
  }
}

/** The tools are short-lived, so they collect garbage only once they are large. */
const RUNTIME_SETTINGS = { GOMAXPROCS: "2", GOGC: "off", GOMEMLIMIT: "256MiB" };

/** Returns undefined if the tool succeeds, and its output if it fails. @throws OverLimit */
export async function runTool(site: BuildSite, program: string, args: readonly string[]): Promise<string | undefined> {
  const { go, scratch, runner } = site;
  const env = { ...TARGET, ...RUNTIME_SETTINGS };
  const end = await runner.run({ line: [program, ...args], env, reads: [go.tools, go.cache], scratch });
  if (end.kind === "excess") throw new OverLimit(end.problem);
  return end.kind === "done" ? undefined : end.printed;
}
