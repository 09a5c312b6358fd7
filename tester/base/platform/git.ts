/** Runs git, which may not be installed. */
import { spawnSync } from "node:child_process";

/** A hook of git sets these, and they would lead to its repository from any folder. */
export const HOOK_VARIABLES = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/** Returns the exit code, which is null without git, and the output without its last newline. */
export function git(cwd: string, ...args: string[]): { code: number | null; output: string; errors: string } {
  const options = { cwd, env: { ...process.env, ...HOOK_VARIABLES }, encoding: "utf8", maxBuffer: Infinity } as const;
  const { status, stdout, stderr } = spawnSync("git", args, options);
  if (status === null) return { code: null, output: "", errors: "" };
  return { code: status, output: stdout.replace(/\n$/, ""), errors: stderr };
}

/** Quotes the first paragraph of git's error as a clause, without a password that an address may have. */
export function gitsReason(errors: string): string {
  const [paragraph] = errors.trim().split(/\n\s*\n/);
  const words = paragraph.replace(/^(fatal|error|remote): |(?<=\/\/)[^/ ]*@|\.?\s*$/gm, "").replaceAll("\n", "; ");
  return `git says "${words.slice(0, 300)}"`;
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
