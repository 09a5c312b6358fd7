/** Runs git, which may not be installed. */
import { spawnSync } from "node:child_process";

/** A hook of git sets these, and they would lead to its repository from any folder. */
const HOOK_VARIABLES = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/** Returns the exit code, which is null without git, and the output without its last newline. */
export function git(cwd: string, ...args: string[]): { code: number | null; output: string } {
  const env = { ...process.env, ...HOOK_VARIABLES };
  const { status, stdout } = spawnSync("git", args, { cwd, env, encoding: "utf8", maxBuffer: Infinity });
  return { code: status, output: status === null ? "" : stdout.replace(/\n$/, "") };
}

/** Returns the untracked files that git would take from a folder, or with `--ignored` the other ones. */
export function listUntracked(folder: string, ...options: string[]): string[] {
  const { output } = git(folder, "ls-files", "-z", "--others", "--exclude-standard", ...options);
  return output.split("\0").filter((path) => path !== "");
}

/** Escapes a path for a pattern of git's. A pattern can't have a line break, so any character stands for one. */
export function escapeForGit(path: string): string {
  return path.replace(/[\\*?[]| $/g, "\\$&").replace(/[\r\n]/g, "?");
}
