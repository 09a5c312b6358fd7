/**
 * Runs the commands of the instructors' pages in one course, for a class of two. One student hands in the whole
 * handout.
 */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { matchesShownOutput, type ShellBlock, parseShellBlocks } from "./shell-block";
import { badSubmission } from "../../run/bad-submissions.fixture";

const WORDS_MOST = 2000;
const BUG = "RangeError: three ticks are enough";

const scratch = mkdtempSync(join(tmpdir(), "class-"));
export const course = join(scratch, "course");
afterAll(() => rmSync(scratch, { recursive: true }));

const read = (page: string): string => readFileSync(join(kitRoot(), "docs", "instructors", page), "utf8");
export const readInCourse = (path: string): string => readFileSync(join(course, path), "utf8");
export const tablesOf = (page: string): string[] =>
  [...read(page).matchAll(/^```csv\n([^`]+)/gm)].map(([, table]) => table);
export const blocksOf = (page: string, suite: string): ShellBlock[] =>
  parseShellBlocks(read(page)).filter(({ notRun }) => notRun === `tester/dev/docs/${suite} tests it`);

/** Stand-ins that link to this checkout, because npm takes minutes to install raftlab. */
const NPM = `
npx() {
  if [ "$1" = raftlab ]; then shift; node "node_modules/raftlab/$CLI" "$@"; return; fi
  while [ "$1" != raftlab ]; do if [ "$1" = --package ]; then source=$2; fi; shift; done
  shift; node "$KIT/$CLI" "$@" --kit "$source"
}
npm() { [ "$*" = install ] && mkdir node_modules && ln -s "$KIT" node_modules/raftlab; }`;

/** The page's placeholders. */
const reader = { SOURCE: `git+file://${kitRoot()}`, TOKEN: "" };

/**
 * Runs a block until a command fails, and checks its exit code and its output. For speed, one test stands in for Lab
 * 2A.
 */
export function run({ commands, output }: ShellBlock, code = 0, cwd = course): string {
  const script = commands
    .join("\n")
    .replace(/\b(SOURCE|TOKEN)\b/g, (name) => reader[name as keyof typeof reader])
    .replace(/( grade .*--labs 2a)/g, "$1/re-election --seeds 1 --sandbox none");
  const { status, stdout, stderr } = spawnSync("bash", ["-ec", `${NPM}\n${script}`], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1", RAFTLAB_SALT: undefined, KIT: kitRoot(), CLI: builtPath("cli.js") },
  });
  expect(status === code || stderr).toBe(true);
  if (output !== undefined && !matchesShownOutput(output, stdout)) expect(stdout).toBe(output);
  return stdout;
}

/** Declares the tests that follow start.md, in order. They leave a course that has graded a class. */
export function describeStartPage(): void {
  describe("start.md", () => {
    const [create, handOut, regrade, grade] = blocksOf("start.md", "class.e2e.test.ts");
    const [replay] = blocksOf("tas.md", "class.e2e.test.ts");
    const [adjustments, , gradebook] = tablesOf("start.md");
    const importedRows = (): string[] => readInCourse("grades/gradebook.csv").trim().split(/\r?\n/).slice(2);

    test(`has at most ${WORDS_MOST} words, and no commands but those that a test runs`, () => {
      expect(read("start.md").split(/\s+/).length).toBeLessThanOrEqual(WORDS_MOST);
      const blocks = parseShellBlocks(read("start.md")).filter(
        ({ notRun }) => !/(lms|download)\.slow\.test|steps 3 to 5/.test(notRun ?? ""),
      );
      expect(blocks).toEqual([create, handOut, regrade, grade]);
    });

    test("an empty folder gets a course and a handout", () => {
      run(create, 0, scratch);
      run(handOut);
      expect(existsSync(join(scratch, "raft-labs/labs/2a/scenarios/leader-away-twice.ts"))).toBe(true);
    });

    test("the gradebook is filled in", () => {
      const handedIn = join(course, "class/grace/starter");
      cpSync(join(kitRoot(), "starter"), handedIn, { recursive: true });
      cpSync(join(badSubmission("throw-in-timer"), "raft.ts"), join(handedIn, "raft.ts"));
      cpSync(handedIn, join(course, "class/ada"), { recursive: true });
      writeFileSync(join(course, "export.csv"), gradebook);
      run(grade);
      expect(importedRows()).toEqual(['"Lovelace, Ada",5012,ada,Monday,0', '"Hopper, Grace",5013,grace,Monday,0']);
    });

    test("a token that both pages show replays the student's failure", () => {
      [reader.TOKEN] = /2a\/re-election\/\d{3,}/.exec(readInCourse("grades/instructor/grace/index.html"))!;
      expect(run(replay, 1)).toContain(BUG);
      expect(readInCourse("grades/students/grace/index.html")).toContain(reader.TOKEN);
    });

    test("git takes the salt's fingerprint, but not the salt or anything about the students", () => {
      const taken = run({ commands: ["git init -q", "git add --all --dry-run"] });
      expect(taken).toContain("salt.fingerprint");
      expect(taken).not.toMatch(/salt\.txt|class|grades|csv/);
    });

    test("an adjustment reaches the gradebook and the student's page", () => {
      writeFileSync(join(course, "grades/adjustments.csv"), adjustments);
      run(regrade);
      expect(importedRows().map((row) => Number(row.split(",").at(-1)) > 0)).toEqual([false, true]);
      expect(readInCourse("grades/students/grace/index.html")).toContain("Found a mistake in the handout");
    });
  });
}
