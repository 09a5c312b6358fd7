/**
 * Caches on disk the most recent WebAssembly modules built from the user's own Go code, so that a replay or the next
 * lab part needs no rebuild.
 */
import { readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { projectRoot } from "../../base/kit-root";
import { writeWholeFile } from "../../base/whole-file";
import type { Problem } from "../../submission/compiler/problem";

export interface BuiltModule {
  bytes: Buffer;
  /**
   * The findings of `go vet` in the module's sources. Undefined if the tool was stopped, in which case the module isn't
   * cached.
   */
  lint: Problem[] | undefined;
}

const MODULES_MAX = 8;

function folder(): string {
  return join(projectRoot(), BUILT, "go", "modules");
}

/** A cache file has the findings of `go vet` as one line of JSON, and then the module's bytes. */
function fileOf(key: string): string {
  return join(folder(), `${key}.built`);
}

/** Returns the cached module, if any. `key` is a hash of all inputs to the build. */
export function readCachedModule(key: string): BuiltModule | undefined {
  try {
    const file = readFileSync(fileOf(key));
    const end = file.indexOf("\n");
    return { lint: JSON.parse(file.toString("utf8", 0, end)) as Problem[], bytes: file.subarray(end + 1) };
  } catch {
    return undefined;
  }
}

export function cacheModule(key: string, { bytes, lint }: BuiltModule): void {
  if (lint === undefined) return;
  try {
    writeWholeFile(fileOf(key), Buffer.concat([Buffer.from(`${JSON.stringify(lint)}\n`), bytes]));
    const files = readdirSync(folder()).map((name) => join(folder(), name));
    for (const old of files.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs).slice(MODULES_MAX)) rmSync(old);
  } catch {
    // The folder may be read-only, or another command may be cleaning it. The next build then takes a second longer.
  }
}
