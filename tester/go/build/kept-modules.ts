/**
 * Caches the most recent modules built from the user's own code, so that a replay or the next lab part needs no
 * rebuild.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { projectRoot } from "../../base/kit-root";

const KEPT = 8;

function folder(): string {
  return join(projectRoot(), BUILT, "go", "modules");
}

/** Returns the cached module, if any. `key` is a hash of all inputs to the build. */
export function keptModule(key: string): Buffer | undefined {
  try {
    return readFileSync(join(folder(), `${key}.wasm`));
  } catch {
    return undefined;
  }
}

export function keepModule(key: string, module: Buffer): void {
  try {
    mkdirSync(folder(), { recursive: true });
    const draft = join(folder(), `${key}.${process.pid}`);
    writeFileSync(draft, module);
    renameSync(draft, join(folder(), `${key}.wasm`));
    const files = readdirSync(folder()).map((name) => join(folder(), name));
    for (const old of files.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs).slice(KEPT)) rmSync(old);
  } catch {
    // The folder may be read-only, or another command may be cleaning it. The next build then takes a second longer.
  }
}
