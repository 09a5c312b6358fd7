/** A submission may be somebody else's code, on a machine that has the salt and the class's grades. */
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Command } from "commander";
import { closeToOthers } from "../base/close-to-others";
import { isFile } from "../base/disk";
import { courseFolder } from "../base/kit-root";
import { keepOutOfGit, keepSubmissionOutOfGit } from "../base/private-files";
import { line, shownLine } from "../base/text/shown";
import { UsageError } from "../base/usage-error";
import { isMergedRecord } from "../live/record/record";
import { DEFAULT_IMPL } from "../report/run-commands";
import { chooseConfinement } from "../run/sandbox/choose-confinement";
import { confineByDefault } from "../run/sandbox/sandbox";
import { confirm } from "./confirm";
import { failuresFolder } from "./saved-failure";
import { sayToStderr } from "./say";

/** The options that name a file which a command writes about the submission. */
const OUTPUTS = ["out", "json", "html", "trace", "lcov"] as const;

interface RunOptions extends Partial<Record<(typeof OUTPUTS)[number], string>> {
  impl?: string;
  grades?: string[];
  sandbox?: string;
  inProcess?: boolean;
  break?: string;
}

/**
 * Gives an instructor's command the sandbox that `grade` would choose, unless `--sandbox` names another. In a course,
 * that holds for any submission. A clone is also where people solve the labs, so there it holds for graded ones. The
 * submission is private, and so is what the command writes about it.
 *
 * @throws UsageError if no sandbox can hold the run, and the user doesn't agree to that
 */
export async function confineGradedRun(command: Command): Promise<void> {
  const options = command.opts<RunOptions>();
  const { grades, impl = DEFAULT_IMPL } = options;
  if (courseFolder() === undefined && grades === undefined && !isGradedCopy(resolve(impl))) return;
  // Without --impl, live runs the course's own starter, or controls a cluster that runs already.
  if (command.name() === "live" && impl === DEFAULT_IMPL) return;
  keepPrivate(impl, options);
  const typed = command.getOptionValueSource("sandbox") === "default" ? undefined : options.sandbox;
  if (escapesSandbox(command)) return typed === "none" ? undefined : askToRunUnconfined();
  if (options.sandbox !== undefined) command.setOptionValue("sandbox", typed ?? "auto");
  confineByDefault(chooseConfinement(typed ?? "auto").confinement);
}

/** A debugger needs the code in this process, and a live cluster's processes, also in a replay, use the disk. */
function escapesSandbox(command: Command): boolean {
  const { inProcess, break: event } = command.opts<RunOptions>();
  const [first = ""] = command.args;
  const isRecording = command.name() === "replay" && isFile(first) && isMergedRecord(first);
  return command.name() === "live" || isRecording || inProcess === true || event !== undefined;
}

async function askToRunUnconfined(): Promise<void> {
  sayToStderr(line`This run can't have the sandbox, which guards your salt and grades.`);
  if (!(await confirm("Do you trust its code?")))
    throw new UsageError("Nothing ran. Read the code first, then answer yes.");
}

function keepPrivate(impl: string, options: RunOptions): void {
  if (keepSubmissionOutOfGit(impl))
    sayToStderr(line`Added ${shownLine(impl)} to .gitignore, as it may be a student's work.`);
  const files = OUTPUTS.flatMap((name) => options[name] ?? []).filter((file) => file !== "-");
  files.forEach(keepOutOfGit);
  process.once("exit", () => [...files, failuresFolder()].forEach(closeToOthers));
}

function isGradedCopy(folder: string): boolean {
  return basename(dirname(folder)) === "submissions" && existsSync(join(folder, "..", "..", "grades.json"));
}
