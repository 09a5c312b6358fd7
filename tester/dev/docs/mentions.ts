/**
 * Extracts the repository paths, commands and options that a page of the docs mentions, so that tests can check that
 * they exist.
 */
import type { Command } from "commander";

/**
 * Matches a path relative to the repository's root. `pathsIn` cuts it off before a placeholder such as `PART` or
 * `NAME.ts`.
 */
const PATH = /(?<![\w./-])(?:tester|labs|docs|starter|solutions-private|\.ci|\.vscode)(?:\/[\w.-]+)+/g;

/** Whether the reader, not the kit, supplies this file: the page says to create it, or it is a course's hidden test. */
function isCreatedByReader(page: string, path: string): boolean {
  return page.includes(`Create \`${path}\``) || /\/hidden\b/.test(path);
}

/** Returns the paths in a page's prose. Skips code blocks, which may show files that the reader has yet to create. */
export function pathsIn(page: string): string[] {
  const prose = page.replace(/^```[\s\S]*?^```/gm, "").replace(/\]\([^)]*\)/g, "]");
  return [...prose.matchAll(PATH)]
    .map(([path]) => path.replace(/\/(?!README)[A-Z]{2,}.*|\.+$/, ""))
    .filter((path) => !isCreatedByReader(page, path));
}

/** Returns the source files that a page mentions by a partial path, such as `sim/random.ts`. */
export function shortPathsIn(page: string): string[] {
  return [...page.matchAll(/`(\w[\w-]*(?:\/[a-z\d.-]+)+\.ts)`/g)]
    .map(([, path]) => path)
    .filter((path) => !isCreatedByReader(page, path));
}

/** Returns the arguments of each `raftlab` command on a page, in both code blocks and prose. */
export function commandsIn(page: string): string[][] {
  const commands = page.matchAll(/(?:`|\$ |npx (?:--no-install )?)raftlab ([a-z][^`#|>)\n]*)/gm);
  return [...commands].map(([, words]) => words.trim().split(/ +/));
}

/** Checks a command line against the program. Returns its command if that is unknown, or else its unknown options. */
export function findUnknownArguments(program: Command, words: readonly string[]): string[] {
  const childOf = (parent: Command, word?: string): Command | undefined =>
    parent.commands.find((each) => each.name() === word);
  const command = childOf(program, words[0]);
  if (command === undefined) return [words[0]];
  const known = [...command.options, ...(childOf(command, words[1])?.options ?? [])].map(({ long }) => long);
  return words.filter((word) => word.startsWith("--") && word !== "--help" && !known.includes(word));
}
