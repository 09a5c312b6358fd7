/**
 * Builds the shell commands that a report suggests, such as the one that replays a failed run from its token (the text
 * that identifies the run). Most have two spellings, `make replay …` and `npx raftlab replay …`. `impl` is the
 * submission's folder.
 */
import { BUILT } from "../base/outputs";
import { fnv1a } from "../base/fnv1a";
import { joinShown, line, shownLine, type Shown } from "../base/text/shown";
import { OWN_PREFIX } from "../submission/file-name";

export const DEFAULT_IMPL = "starter";

let isForMake = false;

/**
 * Chooses how commands are spelled. A handout's Makefile sets `RAFTLAB_MAKE`, so a student who has typed `make` sees
 * make targets. Everybody else sees `npx raftlab`, which needs no make.
 */
export function chooseSpelling({ RAFTLAB_MAKE }: Readonly<Record<string, string | undefined>>): void {
  isForMake = RAFTLAB_MAKE === "1";
}

/** Whether `impl` is a folder that commands use by default: `starter`, or another protocol's starter inside it. */
function isStarter(impl: string): boolean {
  return /(^|\.raftlab\/kits\/\w+\/)starter(\/[a-z]+)?$/.test(impl);
}

/** Quotes a command-line argument if necessary, in a way that works in every shell, including on Windows. */
export function quoteArgument(word: string): Shown {
  return /^[\w./\\:@+,=-]+$/.test(word) ? shownLine(word) : line`"${shownLine(word)}"`;
}

/**
 * Rewrites the commands in a text that may be read where the kit isn't installed. There, a plain npx would offer to
 * fetch whichever package has the kit's name.
 */
export function withoutFetching<Text extends string>(text: Text): Text {
  return text.replace(/\bnpx(?=\s+raftlab\b)/g, "npx --no-install") as Text;
}

/** The instructions that are printed beside commands rewritten by `withoutFetching`. */
export const WHERE_TO_RUN =
  "raftlab isn't on npm: get your instructor's handout, run npm ci in it, and run raftlab there. If your code is elsewhere, end the command with --impl and your code's path.";

/** Stands before a graded run's command. */
export const REPLAY_FIRST = "Replay it before you edit your code, because any edit can change the run.";

/** The folder for the files of failed runs, relative to the kit's folder. */
export const FAILURES_DIR = `${BUILT}/failures`;
/** The maximum length of a token that is printed in a command. A longer one is stored in a file. */
const TOKEN_MAX = 120;
export const TOKEN_FILE_SUFFIX = ".token";

/**
 * Returns the path of the file that stores a long token, relative to the kit's folder, or undefined for a short token.
 */
export function tokenFile(token: string): string | undefined {
  if (token.length <= TOKEN_MAX) return undefined;
  const run = token.split("+")[0].replace(/[^\w-]/g, "-");
  return `${FAILURES_DIR}/${run}-${fnv1a(token).toString(16).padStart(8, "0")}${TOKEN_FILE_SUFFIX}`;
}

/**
 * Returns a token for use in a sentence or a heading. In a long token, the counterexample's steps (the `+y` part) are
 * replaced by an ellipsis.
 */
export function shortToken(token: string): Shown {
  return shownLine(token.length <= TOKEN_MAX ? token : token.replace(/\+y.*/, "+y…"));
}

export function ownTestCommand(token: string, impl: string): Shown {
  return line`${runCommand("export", token, impl)} --to test`;
}

export function replayCommand(token: string, impl: string): Shown {
  return isForMake ? makeReplayCommand(tokenFile(token) ?? token, impl) : npxReplayCommand(token, impl);
}

export function makeReplayCommand(token: string, impl: string): Shown {
  return line`make replay${variable("TOKEN", token)}${implVariable(impl)}`;
}

/** Use this spelling on a page, which may be read without make, and before further options. */
export function npxReplayCommand(token: string, impl: string): Shown {
  return runCommand("replay", token, impl);
}

/** The run must be the last failure shown, because make's spelling doesn't name it. */
export function shrinkCommand(token: string, impl: string): Shown {
  return isForMake ? line`make shrink` : runCommand("shrink", token, impl);
}

export function hintCommand(): Shown {
  return isForMake ? line`make hint` : line`npx raftlab hint`;
}

export function fixedCommand(): Shown {
  return isForMake ? line`make fixed` : line`npx raftlab fixed`;
}

export function linkCommand(token: string, impl: string): Shown {
  return runCommand("link", token, impl);
}

/** For a page of a graded folder. Its reader has no file with a long token, so the command has the whole token. */
export function gradedPageCommand(name: "replay" | "link" | "fixed", token: string, impl: string): Shown {
  return line`npx raftlab ${name} ${quoteArgument(token)}${implOption(impl)}`;
}

export function exportCommand(token: string, impl: string): Shown {
  return line`${runCommand("export", token, impl)} --to log --out run.log`;
}

/**
 * Returns the command that runs only this run's test: `npx raftlab test 2a/initial-election`. It adds any seed but the
 * first.
 */
export function testCommand(token: string, impl: string): Shown {
  const [, protocol, lab, name, number] = /^(?:([\w-]+):)?([\w-]+)\/([\w-]+)\/(\d+)/.exec(token)!;
  const seed = number === "1" ? undefined : number;
  // A lab part's target doesn't include the student's own tests.
  if (!isForMake || name.startsWith(OWN_PREFIX))
    return line`${runCommand("test", `${lab}/${name}`, impl)}${option("seed", seed)}${option("protocol", protocol)}`;
  const run = line`${variable("TEST", name)}${variable("SEED", seed)}`;
  return line`make test-${shownLine(lab)}${run}${implVariable(impl)}${variable("PROTOCOL", protocol)}`;
}

export function rehearseCommand(labs: readonly string[], impl: string, protocol?: string): Shown {
  if (!isForMake)
    return line`npx raftlab rehearse ${shownLine(labs.join(" "))}${implOption(impl)}${option("protocol", protocol)}`;
  const targets = labs.map((lab) => line`rehearse-${shownLine(lab)}`);
  return line`make ${joinShown(targets, " ")}${implVariable(impl)}${variable("PROTOCOL", protocol)}`;
}

/** @param labs the lab parts to name, unless the command checks them by default */
export function submitCheckCommand(labs: readonly string[], impl: string): Shown {
  if (isForMake && labs.length === 0) return line`make submit-check${implVariable(impl)}`;
  return line`npx raftlab ${shownLine(["submit-check", ...labs].join(" "))}${implOption(impl)}`;
}

function runCommand(name: "replay" | "shrink" | "link" | "export" | "test", argument: string, impl: string): Shown {
  return line`npx raftlab ${name} ${quoteArgument(tokenFile(argument) ?? argument)}${implOption(impl)}`;
}

export function implOption(impl: string): Shown {
  return isStarter(impl) ? line`` : option("impl", impl);
}

function implVariable(impl: string): Shown {
  return isStarter(impl) ? line`` : variable("IMPL", impl);
}

function option(name: string, value: string | undefined): Shown {
  return value === undefined ? line`` : line` --${shownLine(name)} ${quoteArgument(value)}`;
}

function variable(name: string, value: string | undefined): Shown {
  return value === undefined ? line`` : line` ${shownLine(name)}=${quoteArgument(value)}`;
}
