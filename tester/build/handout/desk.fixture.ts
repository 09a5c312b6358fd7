/** For tests: runs what people type, with git on its default settings. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import { folderWith } from "../course-sources/course.fixture";

/** npm and make pass their own settings to the tests, and those must not reach a student's commands. */
const OUTER = /^(npm_|MAKE|MFLAGS|GIT_|JEST_|CI$|FORCE_COLOR)/;

const ENV = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !OUTER.test(name))),
  NO_COLOR: "1",
  // npm may warn about the machine's own settings, which it needs to reach its registry.
  npm_config_loglevel: "error",
  GIT_CONFIG_GLOBAL: devNull,
  GIT_CONFIG_NOSYSTEM: "1",
};

/** Runs a shell command, and returns its exit code and all that it prints. */
export function attempt(cwd: string, command: string): { status: number | null; text: string } {
  const { status, stdout, stderr } = spawnSync(command, { cwd, env: ENV, shell: true, encoding: "utf8" });
  return { status, text: stdout + stderr };
}

/** Runs a shell command that must succeed, and returns all that it prints. */
export function type(cwd: string, command: string): string {
  const { status, text } = attempt(cwd, command);
  if (status !== 0) throw new Error(`${command} failed:\n${text}`);
  return text;
}

/** Commits everything, in a new repository if the folder isn't one. */
export function commit(folder: string): string {
  type(folder, "git init -q && git add -A && git -c user.name=A -c user.email=a@example.com commit -qm work");
  return folder;
}

export function cloneOf(repository: string): string {
  const clone = folderWith({});
  type(clone, `git clone -q "${repository}" .`);
  return clone;
}

export function read(folder: string, path: string): string {
  return readFileSync(join(folder, path), "utf8");
}

/** Returns the first block of commands below a heading of a page. */
export function commandsBelow(heading: string, page: string): string {
  return /```sh\n([^]*?)```/.exec(page.split(`## ${heading}\n`)[1])![1];
}
