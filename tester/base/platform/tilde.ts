/**
 * Expands `~` in paths. Shells leave it alone in quotes and in `--impl=~/x`, and dash and zsh also in `make IMPL=~/x`.
 */
import { existsSync } from "node:fs";
import { homedir } from "node:os";

/** The options whose values must arrive exactly as typed, because they affect a run. */
const VERBATIM = /^--(salt|env)$/;

/** Replaces a leading `~` with the home folder, unless the path exists as it is written. */
export function expandTilde(path: string): string {
  return /^~($|[/\\])/.test(path) && !existsSync(path) ? homedir() + path.slice(1) : path;
}

/** Expands the paths in a command line: `~/x`, `--impl=~/x` and `--write junit=~/x`. */
export function expandTildes(args: readonly string[]): string[] {
  return args.map((arg, i) => {
    if (VERBATIM.test(arg.split("=")[0]) || VERBATIM.test(args[i - 1] ?? "")) return arg;
    return arg.replace(/(?<=^(?:[\w-]+=)*)~.*/s, expandTilde);
  });
}
