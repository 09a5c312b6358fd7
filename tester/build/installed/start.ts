/** What the launcher loads first. It is small, because a course runs the commands of its own kit. */
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { WarmChecker } from "../../run/gate/warm-checker";
import { checksFolder } from "../../submission/type-check/checks-folder";
import { startCommand as delegate, type Cli } from "./delegate";

/**
 * No result is shown before the type check ends, so the checker loads on another core while the command does. That
 * would be wasted on a student of another language, who has no earlier checks.
 */
function startChecker(): WarmChecker | undefined {
  const isUseful = process.argv[2] === "test" && availableParallelism() > 1 && existsSync(checksFolder());
  return isUseful ? new WarmChecker().start() : undefined;
}

export function startCommand(loadOwn: () => Cli): void {
  delegate(loadOwn, startChecker);
}
