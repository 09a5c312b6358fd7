/**
 * Installs the remaining packages in a checkout where `make` has installed only those that the labs need (see
 * install.cjs).
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";

/** If this environment variable is set, nothing is installed. The demo sets it, because it needs no other packages. */
export const NEEDS_NO_MORE = "RAFTLAB_NEEDS_NO_MORE";

/**
 * Installs the remaining packages. Call it before loading one of them. If npm fails, it prints the error and returns.
 */
export function installRest(): void {
  const script = join(kitRoot(), "tester", "build", "install.cjs");
  const isPartial = existsSync(join(kitRoot(), "node_modules", ".raftlab-first")) && existsSync(script);
  if (isPartial && process.env[NEEDS_NO_MORE] === undefined)
    spawnSync(process.execPath, [script, "rest"], { stdio: ["ignore", "ignore", "inherit"] });
}
