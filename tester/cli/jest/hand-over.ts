/**
 * Decides whether a call of `raftlab test` is really meant for jest, and hands it over if so. Up to version 0.5, `npm
 * run test-2a` passed its arguments to jest, so calls with jest's options must keep working.
 */
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Command } from "commander";
import { packageFolder } from "../../base/packages";
import { projectRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { EXIT } from "../../run/outcome";
import { VARIABLES } from "../make-variables";

/** No test's name has one of these characters, so a name with one is a regular expression. */
const PATTERN = /[|^$*\\[]/;

interface JestCli {
  yargsOptions: Record<string, { alias?: string | string[] }>;
}

/** Splits each `--option=value` into two words, so that a value always follows its option. */
function separateValues(words: readonly string[]): string[] {
  return words.flatMap((word) => /^(--[^=]+)=(.*)$/.exec(word)?.slice(1) ?? word);
}

/** Whether `raftlab test` understands an option, given the word that follows it. */
function isRaftlabOption(test: Command, flag: string, next: string | undefined): boolean {
  if (flag === "--json") return next !== undefined && !next.startsWith("-");
  if (flag === "-t" || flag === "--testNamePattern") return !PATTERN.test(next ?? "");
  return test.options.some(({ long }) => long === flag) || flag === "-h" || flag === "--help";
}

/**
 * Returns a predicate that says whether jest has an option. Like jest, it also accepts `--no-cache` and
 * `--output-file`.
 */
function createJestOptionCheck(jestFolder: string): (flag: string) => boolean {
  const { yargsOptions } = createRequire(join(jestFolder, "package.json"))("jest-cli") as JestCli;
  const normalize = (name: string): string => name.replace(/^--no-|-/g, "");
  const names = Object.entries(yargsOptions).flatMap(([name, { alias = [] }]) => [name, alias].flat());
  return (flag) => names.some((name) => name.toLowerCase() === normalize(flag).toLowerCase());
}

/**
 * Returns Node's arguments that start jest, if the call is meant for jest.
 *
 * @param words the arguments of `raftlab test`. An npm script puts the user's after `--variables`.
 * @throws UsageError if the call has an option of jest, but jest can't take the whole call
 */
export function buildJestCall(test: Command, words: readonly string[]): string[] | undefined {
  const args = separateValues(words).filter((word) => word !== VARIABLES);
  const flags = args.filter((word) => word.startsWith("-"));
  const nonRaftlabFlags = args.filter((word, i) => word.startsWith("-") && !isRaftlabOption(test, word, args[i + 1]));
  const jestFolder = nonRaftlabFlags.length === 0 ? undefined : packageFolder("jest", projectRoot());
  if (jestFolder === undefined) return undefined;
  const isJestOption = createJestOptionCheck(jestFolder);
  if (!nonRaftlabFlags.some(isJestOption)) return undefined;
  const [lab, marker, ...rest] = words;
  const hasRaftlabOnlyFlag = flags.some((flag) => !nonRaftlabFlags.includes(flag) && !isJestOption(flag));
  // Only the form that an npm script produces is handed over, such as `2a --variables --watch`: one lab part (not the
  // student's own tests), the placeholder for make's variables, and then options that jest knows.
  if (marker === VARIABLES && lab !== "mine" && !flags.includes(lab) && !hasRaftlabOnlyFlag)
    return [
      join(jestFolder, "bin", "jest.js"),
      "--selectProjects",
      "labs",
      "--testPathPatterns",
      `./labs/${lab}`,
      ...rest,
    ];
  // A bare `--json` has more likely lost its file, which the command reports itself.
  const option = nonRaftlabFlags.find((flag) => flag !== "--json" && isJestOption(flag));
  if (option === undefined) return undefined;
  throw new UsageError(
    `This use of ${option} is meant for jest. Run jest itself, as in npx jest labs/2a, and set raftlab's options as variables, such as IMPL=folder.`,
  );
}

/** Runs jest, and returns its exit code. */
export function runJest(call: readonly string[]): number {
  return spawnSync(process.execPath, call, { cwd: projectRoot(), stdio: "inherit" }).status ?? EXIT.unknown;
}
