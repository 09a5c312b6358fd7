/**
 * Pastes the docs' commands into bash and into an interactive zsh, the shell of macOS. No program runs: each only
 * prints its arguments. That zsh takes `#` as a word, expands `!`, and refuses a pattern that matches no file.
 */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "../../grade/folder/files.fixture";
import { testIf } from "../skip.fixture";
import { pagesOf } from "./links.fixture";
import { parseShellBlocks } from "./shell-block";

/** The READMEs of a handout and of a new course. */
const TEMPLATES = ["tester/build/handout/README.md", "tester/build/installed/template/README.txt"];
const NEXT = "-- next --";
const STAND_INS = `exec 3>&1 2>&1
PATH=/nowhere
command_not_found_handle() { printf '%s\\n' "$(printf '[%s]' "$@")" >&3; }
command_not_found_handler() { command_not_found_handle "$@"; }
cd() { :; }
read() { :; }`;

const pages = [...pagesOf(kitRoot()), ...TEMPLATES].map((page) => readFileSync(join(kitRoot(), page), "utf8"));
const blocks = pages.flatMap(parseShellBlocks).map(({ commands }) => commands.join("\n"));
const inProse = pages.flatMap((page) => page.match(/(?<=`)(?:npx|npm|make|node|git|curl|raftlab) [^`\n]+(?=`)/g) ?? []);
const withZsh = testIf(spawnSync("zsh", ["--version"]).status === 0, "no zsh");

/** Returns what a shell prints for each text. The lines are sorted, because the programs of a pipeline race. */
function paste([shell, ...options]: readonly string[], texts: readonly string[]): string[][] {
  const { stdout } = spawnSync(shell, options, {
    // The patterns in the docs match these files.
    cwd: folderWith({ ".raftlab/test-results.json": "" }),
    input: `${[STAND_INS, ...texts].join(`\necho ${NEXT}\n`)}\n`,
    env: { PATH: process.env.PATH, PS1: "", PS2: "" },
    encoding: "utf8",
  });
  const [, ...printed] = stdout.split(`${NEXT}\n`);
  return printed.map((text) => text.trim().split("\n").sort());
}

/** Returns the texts that a shell refuses, or that the two shells read differently. */
function findUnpasteable(texts: readonly string[]): string[] {
  const inBash = paste(["bash"], texts);
  const inZsh = paste(["zsh", "--no-rcs", "--interactive", "--no-zle", "--no-monitor", "--no-prompt-sp"], texts);
  const isSame = (i: number): boolean => i in inZsh && inBash[i]?.join() === inZsh[i].join();
  return texts.filter((_, i) => !isSame(i));
}

withZsh("bash and zsh read each command alike", () => {
  const withSpecialCharacters = inProse.filter((command) => /[^\w ./:=,…-]/.test(command));
  expect(findUnpasteable([...new Set([...blocks, ...withSpecialCharacters])])).toEqual([]);
});

withZsh("a comment, a pattern, an exclamation mark and a placeholder in brackets can't be pasted", () => {
  const wrong = ["cp a b # a copy", "curl localhost/x?wait", 'git commit -m "done!now"', "make test TEST=<name>"];
  expect(findUnpasteable(["curl 'localhost/x?wait'", ...wrong])).toEqual(wrong);
});

test("no line follows a command that asks for a secret, which would take that line as the answer", () => {
  expect(blocks.filter((block) => /\b(read|sudo) .*(?<!&&)\n/.test(block))).toEqual([]);
});
