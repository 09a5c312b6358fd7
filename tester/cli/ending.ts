/** Finishes a command: turns any error into a short message and an exit code, and exits the process. */
import { CommanderError } from "commander";
import { isUsageError } from "../base/usage-error";
import { KitGap } from "../base/fault";
import { line, shown, type Shown } from "../base/text/shown";
import { describeMachineError, systemCode } from "../base/machine-error";
import { isHelpOrVersion } from "../build/installed/delegate";
import { faultLine } from "../report/terminal/fault-text";
import { fitToWidth, terminalWidthOf } from "../report/terminal/wrap";
import { EXIT } from "../run/outcome";
import { sayToStderr, whenPrinted } from "./say";

/** Prints an error as a short message, and returns the exit code for it. */
export function reportError(error: unknown): number {
  // Commander has already printed its message. For --help and --version, the exit code is 0.
  if (error instanceof CommanderError) return error.exitCode;
  if (isUsageError(error)) {
    sayToStderr(line`raftlab: ${shown(error.message)}`);
    return EXIT.fail;
  }
  const sentence = describeMachineError(error);
  if (error instanceof KitGap)
    sayToStderr(fitToWidth(faultLine(error.message, "gap"), terminalWidthOf(process.stderr, process.env)));
  else sayToStderr(sentence === undefined ? faultLine(describeError(error)) : line`raftlab: ${shown(sentence)}`);
  return EXIT.testerError;
}

/**
 * Returns the stack, or only the message for a KitError. Compares names because each bundle has its own copy of that
 * class.
 */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.name === "KitError" ? error.message : (error.stack ?? error.message);
}

/** Error codes for writing to a pipe or terminal that has no reader left. */
const CLOSED_OUTPUT: ReadonlySet<string> = new Set(["EPIPE", "EIO", "ECONNRESET"]);

/**
 * Whether the command only prints information and has no verdict. Such a command exits silently when piped to `head`.
 */
function isInformational([command = "help", ...rest]: readonly string[]): boolean {
  return isHelpOrVersion([command, ...rest]) || ["help", "list", "progress"].includes(command);
}

/**
 * Handles a closed standard output (`| head`). The command exits, unless `shouldContinue` says that it has files to
 * write.
 */
export function watchOutput(shouldContinue: () => boolean): void {
  // If standard error is closed, there is nowhere to report that.
  process.stderr.on("error", () => undefined);
  process.stdout.on("error", (error) => {
    if (!CLOSED_OUTPUT.has(systemCode(error) ?? "")) process.exit(reportError(error));
    if (isInformational(process.argv.slice(2))) process.exit();
    if (shouldContinue()) return warnOnce(line`The output was closed. The command will continue and write its files.`);
    warnOnce(
      line`The output was closed, so the command stopped early. To get a valid exit code, read all output or send it to a file.`,
    );
    process.exit(EXIT.unknown);
  });
}

let hasWarned = false;

function warnOnce(sentence: Shown): void {
  if (!hasWarned) sayToStderr(line`raftlab: ${sentence}`);
  hasWarned = true;
}

/** Matches the options that run the submission in this process, for a debugger. */
const IN_PROCESS = /^--(in-process|break)(=|$)/;

/**
 * Exits once all output is flushed, even if handles are still open. Under a debugger the process is left to exit
 * naturally, because `process.exit` would wait for the debugger to disconnect.
 */
export function exitWhenFlushed(): void {
  if (process.argv.some((argument) => IN_PROCESS.test(argument))) return;
  // Write errors arrive a few ticks later, and may change the exit code.
  setImmediate(() => whenPrinted(() => process.exit()));
}
