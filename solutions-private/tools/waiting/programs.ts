/** The programs that the benchmark runs. Each gets a new folder and unique code, to defeat caches. */
import { appendFileSync, cpSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { allMutants } from "../../programs/bank";
import { writeProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";

export const PARTS = ["2a", "2b", "2c", "2d", "3a", "3b"];

export const WRONG = allMutants.filter(
  ({ lab, indistinguishable }) => PARTS.includes(lab) && indistinguishable === undefined,
);

let edits = 0;

/** Edits a file so that its compiled code changes. */
export function edit(impl: string, file = "raft.ts"): void {
  const declaration = file.endsWith(".go") ? "var" : "export const";
  appendFileSync(join(impl, file), `\n${declaration} edit${++edits} = "${Date.now()}";\n`);
}

/** Returns the path for a program's folder, which will be the only entry in its parent. */
export function newFolder(scratch: string): string {
  return join(mkdtempSync(join(scratch, "class-")), "program");
}

/** Writes a bank program or copies a folder. @returns the new folder */
export function written(scratch: string, program: Changed | string): string {
  const impl = newFolder(scratch);
  if (typeof program === "string") cpSync(program, impl, { recursive: true });
  else {
    writeProgram(impl, program);
    edit(impl);
  }
  return impl;
}
