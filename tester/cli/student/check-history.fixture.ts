/** Writes histories to a folder that lasts until the suite ends, and checks them. */
import { builtPath } from "../../base/outputs";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";

export const scratch = mkdtempSync(join(tmpdir(), "check-history-"));
afterAll(() => rmSync(scratch, { recursive: true }));

let files = 0;
export function file(lines: readonly string[]): string {
  const name = join(scratch, `${files++}.txt`);
  writeFileSync(name, lines.join("\n"));
  return name;
}

/** Checks a file with a memory limit that is too small to hold most of it. */
export function judgedWithin(
  megabytes: number,
  name: string,
): { status: number | null; stdout: string; stderr: string } {
  const command = [`--max-old-space-size=${megabytes}`, join(kitRoot(), builtPath("cli.js")), "check-history", name];
  return spawnSync(process.execPath, command, { encoding: "utf8" });
}
