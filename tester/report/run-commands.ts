import { BUILT } from "../base/outputs";
import { line, shownLine, type Shown } from "../base/text/shown";

/** The submission's folder when nobody says another. */
export const DEFAULT_IMPL = "starter";

/** Whether that is the folder that a command looks in by itself: the starter, or that of another protocol in it. */
function isStarter(impl: string): boolean {
  return /(^|\.raftlab\/kits\/\w+\/)starter(\/[a-z]+)?$/.test(impl);
}

/** A word of a command line, in any shell, Windows' too. */
export function quoted(word: string): Shown {
  return /^[\w./\\:@+,=-]+$/.test(word) ? shownLine(word) : line`"${shownLine(word)}"`;
}

/** Where the files of failed runs are, from the kit's folder. */
export const FAILURES = `${BUILT}/failures`;
/** Longest token that anybody wants to copy. */
const TOKEN_MAX = 120;
/** The ending of a file that holds a token. */
export const TOKEN_FILE = ".token";

/** The file in which a token is kept that is too long to be typed, from the kit's folder; `undefined` for a short one. */
export function tokenFile(token: string): string | undefined {
  if (token.length <= TOKEN_MAX) return undefined;
  const run = token.split("+")[0].replace(/[^\w-]/g, "-");
  return `${FAILURES}/${run}-${digestOf(token)}${TOKEN_FILE}`;
}

/** FNV-1a, hex: this runs in browsers too. */
function digestOf(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, "0");
}

/** What to type to see a run again. */
export function replayCommand(token: string, impl: string): Shown {
  return runCommand("replay", token, impl);
}

/** What to type for an address that shows a run in a browser. */
export function linkCommand(token: string, impl: string): Shown {
  return runCommand("link", token, impl);
}

/** What to type to have a run's log in a file. */
export function exportCommand(token: string, impl: string): Shown {
  return line`${runCommand("export", token, impl)} --to log --out run.log`;
}

/** What to type to run the test of a run alone: `npx raftlab test 2a/initial-election`. */
export function testCommand(token: string, impl: string): Shown {
  const [, protocol, test] = /^(?:([\w-]+):)?([\w-]+\/[\w-]+)/.exec(token)!;
  const command = runCommand("test", test, impl);
  return protocol === undefined ? command : line`${command} --protocol ${shownLine(protocol)}`;
}

function runCommand(name: "replay" | "link" | "export" | "test", what: string, impl: string): Shown {
  const command = line`npx raftlab ${name} ${quoted(tokenFile(what) ?? what)}`;
  return isStarter(impl) ? command : line`${command} --impl ${quoted(impl)}`;
}
