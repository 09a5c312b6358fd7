/** Writes and compiles programs of the bank. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import type { Role } from "../../tester/submission/compiler/compile";
import type { Program } from "../../tester/engine/runtime/program";
import { compile } from "../../tester/run/gate/compile";
import { formatProblem } from "../../tester/submission/compiler/problem";
import { sourcesOf } from "./bank";
import type { Changed } from "./change";

/** Writes a bank program to a folder that can be passed to `--impl`. */
export function writeProgram(folder: string, changed: Changed): void {
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries(sourcesOf(changed))) {
    if (file.includes("/")) mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
}

/**
 * Compiles a bank program without a type check.
 *
 * @throws Error with the program's name if a change doesn't apply or the text doesn't compile
 */
export function buildProgram(changed: Changed, role: Role): Promise<Program> {
  return inScratchFolder(async (folder) => {
    writeProgram(folder, changed);
    const compiled = await compile(folder, role, changed.protocol);
    if (compiled.ok) return compiled.program;
    throw new Error(`${changed.name} doesn't compile: ${compiled.problems.map(formatProblem).join("; ")}`);
  });
}
