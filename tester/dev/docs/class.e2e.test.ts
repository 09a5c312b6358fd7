/**
 * Runs the commands on the instructors' pages for a class of two, in which one student submitted a copy of the handout.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { sampleOf } from "../sample.fixture";
import { isShown, shellBlocksOf } from "./shell-block";
import { badSubmission } from "../../run/bad-submissions.fixture";

jest.setTimeout(300_000);

const scratch = mkdtempSync(join(tmpdir(), "class-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const read = (page: string): string => readFileSync(join(kitRoot(), "docs", "instructors", page), "utf8");
const blocksOf = (page: string) =>
  shellBlocksOf(read(page)).filter(({ notRun }) => notRun === "tester/dev/docs/class.e2e.test.ts tests it");
const tableOf = (page: string): string => /^```csv\n([^`]+)/m.exec(read(page))![1];

const [grading, ...restOfGrading] = blocksOf("grading.md");
const [complaint, ...upgrade] = blocksOf("complaints-and-upgrades.md");
const others = [
  ...["rosters.md", "dialects-and-hunts.md", "platforms.md"].flatMap(blocksOf),
  ...restOfGrading,
  ...upgrade,
];

let salt = "";

/** Runs commands until one fails. For speed, a single test with one seed stands in for all of Lab 2A. */
function run(commands: readonly string[]) {
  const script = commands.join("\n").replaceAll("--labs 2a", "--labs 2a/re-election --seeds 1 --sandbox none");
  return spawnSync("bash", ["-ec", `npx() { shift; node "$CLI" "$@"; }\n${script}`], {
    cwd: join(scratch, "course"),
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1", RAFTLAB_SALT: salt, CLI: join(kitRoot(), builtPath("cli.js")) },
  });
}

beforeAll(() => {
  mkdirSync(join(scratch, "course"));
  const handedIn = join(scratch, "class", "grace", "starter");
  cpSync(join(kitRoot(), "starter"), handedIn, { recursive: true });
  cpSync(join(badSubmission("throw-in-timer"), "raft.ts"), join(handedIn, "raft.ts"));
  cpSync(handedIn, join(scratch, "class", "ada"), { recursive: true });
  writeFileSync(join(scratch, "class.csv"), tableOf("rosters.md"));
});

test("the class is graded, as the page shows", () => {
  const { status, stdout, stderr } = run([...grading.commands, `printf %s "$RAFTLAB_SALT" > ../salt`]);
  expect(status === 0 || stderr).toBe(true);
  if (!isShown(grading.output!, stdout)) expect(stdout).toBe(grading.output);
  salt = readFileSync(join(scratch, "salt"), "utf8");
});

test.each(sampleOf([...complaint.commands].reverse(), 3))("%s", (command) => {
  const { status, stdout, stderr } = run([command]);
  expect({ status, stderr }).toEqual({
    status: 1,
    stderr: expect.not.stringMatching(/raftlab: (?!In the grading, \S+ failed)/),
  });
  expect(stdout).toContain("RangeError: three ticks are enough");
  if (!command.includes("--verbose")) return;
  const [, hash] = /^submission +(\w{12})/m.exec(stdout)!;
  expect(readFileSync(join(scratch, "grades", "grades.csv"), "utf8")).toContain(hash);
});

test.each(sampleOf(others, others.length))("$commands", ({ commands }) => {
  writeFileSync(join(scratch, "grades", "adjustments.csv"), tableOf("complaints-and-upgrades.md"));
  const { status, stderr } = run(commands);
  expect(status === 0 || stderr).toBe(true);
});
