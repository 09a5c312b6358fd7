/**
 * Follows docs/instructors/start.md from an empty folder, for a class of two in which one student submitted a copy of
 * the handout. Then runs the commands of the other instructors' pages in that course.
 *
 * Building a course and its handout takes half a minute, so the short form starts at the submissions, and uses this
 * checkout as the course. tester/build/installed/course-folder.slow.test.ts has those two steps too.
 */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { extraTest, IS_LONG } from "../sample.fixture";
import { matchesShownOutput, type ShellBlock, parseShellBlocks } from "./shell-block";
import { badSubmission } from "../../run/bad-submissions.fixture";

const WORDS_MOST = 2000;
const BUG = "RangeError: three ticks are enough";

const scratch = mkdtempSync(join(tmpdir(), "class-"));
const course = join(scratch, "course");
afterAll(() => rmSync(scratch, { recursive: true }));

const read = (page: string): string => readFileSync(join(kitRoot(), "docs", "instructors", page), "utf8");
const readInCourse = (path: string): string => readFileSync(join(course, path), "utf8");
const tablesOf = (page: string): string[] => [...read(page).matchAll(/^```csv\n([^`]+)/gm)].map(([, table]) => table);
const blocksOf = (page: string): ShellBlock[] =>
  parseShellBlocks(read(page)).filter(({ notRun }) => notRun === "tester/dev/docs/class.e2e.test.ts tests it");

/** Stand-ins that link to this checkout, because npm takes minutes to install raftlab. */
const NPM = `
npx() {
  if [ "$1" = raftlab ]; then shift; node "${IS_LONG ? "node_modules/raftlab" : "$KIT"}/$CLI" "$@"; return; fi
  while [ "$1" != raftlab ]; do if [ "$1" = --package ]; then source=$2; fi; shift; done
  shift; node "$KIT/$CLI" "$@" --kit "$source"
}
npm() { [ "$*" = install ] && mkdir node_modules && ln -s "$KIT" node_modules/raftlab; }`;

/** The page's placeholders, and the salt, which the other pages expect in the environment. */
const reader = { SOURCE: `git+file://${kitRoot()}`, TOKEN: "", salt: "" };

/**
 * Runs a block until a command fails, and checks its exit code and its output. For speed, one test stands in for Lab
 * 2A.
 */
function run({ commands, output }: ShellBlock, code = 0, cwd = course): string {
  const script = commands
    .join("\n")
    .replace(/\b(SOURCE|TOKEN)\b/g, (name) => reader[name as keyof typeof reader])
    .replace(/( grade .*--labs 2a)/g, "$1/re-election --seeds 1 --sandbox none");
  const { status, stdout, stderr } = spawnSync("bash", ["-ec", `${NPM}\n${script}`], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1", RAFTLAB_SALT: reader.salt, KIT: kitRoot(), CLI: builtPath("cli.js") },
  });
  expect(status === code || stderr).toBe(true);
  if (output !== undefined && !matchesShownOutput(output, stdout)) expect(stdout).toBe(output);
  return stdout;
}

describe("start.md", () => {
  const [create, handOut, regrade, grade] = blocksOf("start.md");
  const [adjustments, gradebook] = tablesOf("start.md");
  const importedRows = (): string[] => readInCourse("grades/gradebook.csv").trim().split(/\r?\n/).slice(2);

  test(`has at most ${WORDS_MOST} words, and no commands but those that a test runs`, () => {
    expect(read("start.md").split(/\s+/).length).toBeLessThanOrEqual(WORDS_MOST);
    const blocks = parseShellBlocks(read("start.md")).filter(
      ({ notRun }) => !/lms\.slow\.test|steps 3 to 5/.test(notRun ?? ""),
    );
    expect(blocks).toEqual([create, handOut, regrade, grade]);
  });

  extraTest("an empty folder gets a course and a handout", () => {
    run(create, 0, scratch);
    run(handOut);
    expect(readInCourse(".gitignore")).toContain("/salt.txt");
    expect(existsSync(join(scratch, "raft-labs/labs/2a/scenarios/leader-away-twice.ts"))).toBe(true);
  });

  test("the gradebook is filled in", () => {
    const handedIn = join(course, "class/grace/starter");
    cpSync(join(kitRoot(), "starter"), handedIn, { recursive: true });
    cpSync(join(badSubmission("throw-in-timer"), "raft.ts"), join(handedIn, "raft.ts"));
    cpSync(handedIn, join(course, "class/ada"), { recursive: true });
    writeFileSync(join(course, "export.csv"), gradebook);
    run(grade);
    reader.salt = readInCourse("salt.txt").trim();
    expect(importedRows()).toEqual(['"Lovelace, Ada",5012,ada,Monday,0', '"Hopper, Grace",5013,grace,Monday,0']);
  });

  test("an adjustment reaches the gradebook and the student's page", () => {
    writeFileSync(join(course, "grades/adjustments.csv"), adjustments);
    run(regrade);
    expect(importedRows().map((row) => Number(row.split(",").at(-1)) > 0)).toEqual([false, true]);
    expect(readInCourse("grades/students/grace/index.html")).toContain("Found a mistake in the handout");
  });
});

describe("tas.md", () => {
  const [replay, replayCopy, fixed] = blocksOf("tas.md");

  test("a token on the instructor's page replays the student's failure", () => {
    [reader.TOKEN] = /2a\/re-election\/\d{3,}/.exec(readInCourse("grades/instructor/grace/index.html"))!;
    expect(run(replay, 1)).toContain(BUG);
    expect(readInCourse("grades/students/grace/index.html")).not.toContain(reader.TOKEN);
  });

  extraTest("a verbose replay shows the hash that was graded", () => {
    const printed = run({ ...replay, commands: [`${replay.commands[0]} --verbose`] }, 1);
    const [, hash] = /^submission +(\w{12})/m.exec(printed)!;
    expect(readInCourse("grades/grades.csv")).toContain(hash);
  });

  extraTest("a fix is compared with the graded files", () => {
    expect(run(replayCopy, 1)).toContain(BUG);
    cpSync(join(kitRoot(), "solutions-private/reference/raft.ts"), join(course, "check-grace/raft.ts"));
    expect(run(fixed)).toContain("Fixed.");
  });
});

const OTHER_PAGES = ["rosters.md", "dialects-and-hunts.md", "platforms.md", "grading.md", "complaints-and-upgrades.md"];
const others = OTHER_PAGES.flatMap(blocksOf);

extraTest.each(others)("$commands", (block) => {
  writeFileSync(join(course, "class.csv"), tablesOf("rosters.md")[0]);
  run(block);
});
