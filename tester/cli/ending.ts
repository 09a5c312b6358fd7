/** How a command ends: whatever goes wrong is one sentence and an exit code, and nothing of it stays behind. */
import { CommanderError } from "commander";
import { KitGap } from "../base/fault";
import { machineSentence, systemCode } from "../base/machine-error";
import { EXIT } from "../run/outcome";
import { line, shown, type Shown } from "../base/text/shown";
import { sayAside, whenPrinted } from "./say";
import { isUsageError } from "../base/usage-error";

/** Says what went wrong. @returns the exit code */
export function explain(error: unknown): number {
  // Commander has said it already; asking for help or the version is no error.
  if (error instanceof CommanderError) return error.exitCode;
  if (isUsageError(error)) {
    sayAside(line`raftlab: ${shown(error.message)}`);
    return EXIT.fail;
  }
  const sentence = error instanceof KitGap ? error.message : machineSentence(error);
  sayAside(
    sentence === undefined
      ? line`tester: an error in raftlab, not in your code: ${shown(textOf(error))}`
      : line`raftlab: ${shown(sentence)}`,
  );
  return EXIT.testerError;
}

/** With its stack, unless it is a message of ours. By its name, as each bundle has a class of its own. */
function textOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.name === "KitFault" ? error.message : (error.stack ?? error.message);
}

/** Answers of a pipe or a terminal that nobody reads from any more. */
const UNREAD: ReadonlySet<string> = new Set(["EPIPE", "EIO", "ECONNRESET"]);

/** Whether a command has no verdict that a reader could miss. It ends without a word, as other programs do before `| head`. */
function onlyLists([command = "help", ...rest]: readonly string[]): boolean {
  const isAboutItself = [command, ...rest].some((word) => /^(-[hV]|--help|--version)$/.test(word));
  return isAboutItself || ["help", "list", "progress"].includes(command);
}

/**
 * The reader of the output may stop reading (`| head`). Then a command whose answer is its output ends, and one that writes its
 * answer into files goes on and prints nothing more.
 */
export function watchOutput(goesOn: () => boolean): void {
  // Nobody can be told when nobody reads that.
  process.stderr.on("error", () => undefined);
  process.stdout.on("error", (error) => {
    if (!UNREAD.has(systemCode(error) ?? "")) process.exit(explain(error));
    if (onlyLists(process.argv.slice(2))) process.exit();
    if (goesOn()) return tellOnce(line`Nothing reads the output any more. The command goes on, and writes its files.`);
    tellOnce(
      line`Nothing reads the output any more, so the command ended early. To get a valid exit code, read all output or send it to a file.`,
    );
    process.exit(EXIT.unknown);
  });
}

let isTold = false;

function tellOnce(sentence: Shown): void {
  if (!isTold) sayAside(line`raftlab: ${sentence}`);
  isTold = true;
}

/** An argument with which the submission runs in this very process, for a debugger. */
const IN_PROCESS = /^--(in-process|break)(=|$)/;

/**
 * Ends this process once all that it printed is out: nothing that is still open keeps it. With a debugger it ends by itself,
 * as `exit` would wait for that one to go.
 */
export function end(): void {
  if (process.argv.some((argument) => IN_PROCESS.test(argument))) return;
  // What a write came to is told a few ticks later, and may change the exit code.
  setImmediate(() => whenPrinted(() => process.exit()));
}
