/** A graded submission is somebody else's code, on a machine that has the salt and the class's grades. */
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Command } from "commander";
import { chooseConfinement } from "../run/sandbox/choose-confinement";
import { confineByDefault } from "../run/sandbox/sandbox";

/**
 * Gives the command the sandbox that `grade` would choose, if `--grades` or `--impl` names a submission in a graded
 * folder, and unless `--sandbox` names another.
 */
export function confineGradedRun(command: Command): void {
  const { grades, impl = "" } = command.opts<{ grades?: string[]; impl?: string }>();
  if (grades === undefined && !isGradedCopy(resolve(impl))) return;
  if (command.getOptionValueSource("sandbox") === "default") command.setOptionValue("sandbox", "auto");
  confineByDefault(chooseConfinement(command.opts<{ sandbox?: string }>().sandbox ?? "auto").confinement);
}

function isGradedCopy(folder: string): boolean {
  return basename(dirname(folder)) === "submissions" && existsSync(join(folder, "..", "..", "grades.json"));
}
