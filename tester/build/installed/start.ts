/** What the launcher loads first. It is small, because a course runs the commands of its own kit. */
import { existsSync, globSync } from "node:fs";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { WarmChecker } from "../../run/gate/warm-checker";
import { checksFolder } from "../../submission/type-check/checks-folder";
import { startCommand as delegate, type Cli } from "./delegate";

/**
 * No result is shown before the type check ends, so the checker loads on another core while the command does. That
 * would be wasted on another language: in a folder without earlier checks, or on an `--impl` without TypeScript.
 */
function startChecker(): WarmChecker | undefined {
  const isUseful = process.argv[2] === "test" && availableParallelism() > 1 && existsSync(checksFolder());
  if (!isUseful) return undefined;
  const { impl } = parseArgs({ options: { impl: { type: "string" } }, strict: false }).values;
  return typeof impl !== "string" || globSync("*.{ts,js}", { cwd: impl }).length > 0
    ? new WarmChecker().start()
    : undefined;
}

export function startCommand(loadOwn: () => Cli): void {
  delegate(loadOwn, startChecker);
}
