/** Runs the commands on all pages in a fresh copy of the kit, like the one that students and instructors start with. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { KitCopy } from "./kit-copy";
import { pagesOf } from "./links.fixture";
import { IS_LONG, sampleOf } from "../sample.fixture";
import { matchesShownOutput, parseShellBlocks } from "./shell-block";

const copy = new KitCopy();
beforeAll(() => {
  copy.copyBuild();
  // docs/students/running-tests.md uses this folder name for another submission.
  cpSync(join(copy.root, "starter"), join(copy.root, "other-folder"), { recursive: true });
});
afterAll(() => copy.remove());

/** Caches the output of each command. */
const printed = new Map<string, string>();

/**
 * Commands that take seconds to start, each with a faster equivalent. The slow form runs once, and the fast form after
 * that.
 */
const DETOURS: [RegExp, string][] = [
  [/^npx raftlab /, "node .raftlab/cli.js "],
  // make only starts the command, which reads the same variables.
  [/^make test-(\w+(?:-\d)?) (.*=.*)$/, "$2 node .raftlab/cli.js test $1 --variables"],
];
// npx is slow to start, so only `make test-long` runs it.
const gone = new Set(IS_LONG ? [] : [DETOURS[0][1]]);

function withoutDetour(command: string): string {
  const detour = DETOURS.find(([pattern]) => pattern.test(command));
  if (detour === undefined) return command;
  const [pattern, short] = detour;
  if (gone.has(short)) return command.replace(pattern, short);
  gone.add(short);
  return command;
}

/**
 * Runs a command only once, even if several pages have it. `make test-…` runs once for all lab parts, unless it names a
 * test.
 */
function run(command: string): string {
  const form = command.includes("TEST=") ? command : command.replace(/\btest-\w+/, "test");
  const known = printed.get(form);
  if (known !== undefined) return known;
  const env = { ...process.env, NO_COLOR: "1", SHRINK: "0", MAKEFLAGS: "" };
  const { stdout, stderr, status } = spawnSync("bash", ["-c", withoutDetour(command)], {
    cwd: copy.root,
    encoding: "utf8",
    env,
  });
  // Exit code 1 is expected for a failed lab or a history that isn't linearizable. A message that starts with
  // "raftlab:" is an error.
  const isWrong = status === null || status > 2 || /^(raftlab|bash): |No rule to make/m.test(stderr);
  if (isWrong) throw new Error(`${command} ended with ${status}:\n${stderr}`);
  printed.set(form, stdout);
  return stdout;
}

const blocks = pagesOf(kitRoot()).flatMap((page) =>
  parseShellBlocks(readFileSync(join(kitRoot(), page), "utf8"))
    .filter(({ notRun }) => notRun === undefined)
    .map((block) => ({ page, ...block })),
);

const shown = blocks.flatMap(({ page, commands, output }) => (output === undefined ? [] : { page, commands, output }));

test.each(shown)("$page shows what $commands prints", ({ commands, output }) => {
  const text = commands.map(run).join("");
  expect(matchesShownOutput(output, text) ? output : text).toBe(output);
});

// mentions.test.ts checks the names and options of all commands.
const others = new Set(blocks.flatMap(({ commands, output }) => (output === undefined ? commands : [])));

test.each(sampleOf([...others], 6))("%s", (command) => expect(() => run(command)).not.toThrow());
