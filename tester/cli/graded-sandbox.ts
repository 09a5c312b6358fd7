/** A submission may be somebody else's code, on a machine that has the salt and the class's grades. */
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Command } from "commander";
import { closeToOthers } from "../base/close-to-others";
import { courseFolder } from "../base/kit-root";
import { keepOutOfGit } from "../base/private-files";
import { chooseConfinement } from "../run/sandbox/choose-confinement";
import { confineByDefault } from "../run/sandbox/sandbox";
import { failuresFolder } from "./saved-failure";

/**
 * Gives an instructor's command the sandbox that `grade` would choose, unless `--sandbox` names another. In a course,
 * that holds for any submission. A clone is also where people solve the labs, so there it holds for graded ones. What
 * the command writes about the submission is private.
 */
export function confineGradedRun(command: Command): void {
  const { grades, impl = "" } = command.opts<{ grades?: string[]; impl?: string }>();
  if (courseFolder() === undefined && grades === undefined && !isGradedCopy(resolve(impl))) return;
  keepResultsPrivate(command.opts());
  if (command.getOptionValueSource("sandbox") === "default") command.setOptionValue("sandbox", "auto");
  confineByDefault(chooseConfinement(command.opts<{ sandbox?: string }>().sandbox ?? "auto").confinement);
}

function keepResultsPrivate({ out, json }: { out?: string; json?: string }): void {
  const files = [out, json].filter((file) => file !== undefined).filter((file) => file !== "-");
  files.forEach(keepOutOfGit);
  process.once("exit", () => [...files, failuresFolder()].forEach(closeToOthers));
}

function isGradedCopy(folder: string): boolean {
  return basename(dirname(folder)) === "submissions" && existsSync(join(folder, "..", "..", "grades.json"));
}
