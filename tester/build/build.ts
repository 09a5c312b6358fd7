/**
 * The build script: `ts-node --transpile-only tester/build/build.ts WHAT...`. WHAT is a distribution (`kit`, `package`
 * or `gradescope`) or one output file of base/outputs.ts.
 *
 * It isn't type-checked here, so that it starts quickly.
 */
import { join } from "node:path";
import { buildOutputs } from "./bundling";
import { notesOnLabs } from "./course-sources/lab-files";
import { markBuilt, sourceState } from "./build-stamp.cjs";
import { keepUnpacked } from "./installed/unpacked";
import { OUTPUTS, outputsOf, type OutputName, type Distribution } from "../base/outputs";

const PLACES: readonly string[] = ["kit", "package", "gradescope"] satisfies Distribution[];

function namesFor(word: string): OutputName[] {
  if (PLACES.includes(word)) return outputsOf(word as Distribution);
  if (word in OUTPUTS) return [word as OutputName];
  throw new Error(`tester/base/outputs.ts has no output "${word}"`);
}

async function build(kit: string, words: readonly string[]): Promise<void> {
  // Read the state of the sources first, so that an edit during the build leaves the build stale.
  const state = sourceState(kit);
  await buildOutputs(kit, words.flatMap(namesFor), { sourcemap: "linked", sourcesContent: false });
  if (!words.includes("kit")) return;
  keepUnpacked(kit);
  markBuilt(kit, state);
  for (const note of notesOnLabs(kit)) process.stderr.write(`Note: ${note}\n`);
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
