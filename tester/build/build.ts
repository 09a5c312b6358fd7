/**
 * The build script: `ts-node --transpile-only tester/build/build.ts WHAT...`. WHAT is `kit`, or one output
 * file of base/outputs.ts.
 *
 * It isn't type-checked here, so that it starts quickly.
 */
import { join } from "node:path";
import { buildOutputs } from "./bundling";
import { describeUnusedFiles } from "./course-sources/lab-files";
import { markBuilt, sourceState } from "./build-stamp.cjs";
import { saveOmittedFiles } from "./installed/unpacked";
import { savePrecomputed } from "./precomputed";
import { OUTPUTS, outputsOf, type OutputName } from "../base/outputs";

function outputsForTarget(target: string): OutputName[] {
  if (target === "kit") return outputsOf(target);
  if (target in OUTPUTS) return [target as OutputName];
  throw new Error(`tester/base/outputs.ts has no output "${target}"`);
}

async function build(kit: string, targets: readonly string[]): Promise<void> {
  // Read the state of the sources first, so that an edit during the build leaves the build stale.
  const state = sourceState(kit);
  await buildOutputs(kit, targets.flatMap(outputsForTarget), { sourcemap: "linked", sourcesContent: false });
  if (!targets.includes("kit")) return;
  saveOmittedFiles(kit);
  savePrecomputed();
  markBuilt(kit, state);
  for (const note of describeUnusedFiles(kit)) process.stderr.write(`Note: ${note}\n`);
}

if (require.main === module) {
  // By default, esbuild spends a sixth of its time on garbage collection. Make it collect less often.
  process.env.GOGC ??= "400";

  build(join(__dirname, "..", ".."), process.argv.slice(2)).catch((error: Error) => {
    // Skip esbuild's errors, which it has already printed.
    if (!("errors" in error)) process.stderr.write(`raftlab: ${error.message}\n`);
    process.exitCode = 1;
  });
}
