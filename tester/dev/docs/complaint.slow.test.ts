/** Runs the recipe "Answer a complaint" of docs/instructors/grading.md, on a student who handed in a copy of the handout. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../cli/command.fixture";
import { kitRoot } from "../../base/kit-root";
import { shellBlocksOf } from "./shell-block";

jest.setTimeout(300_000);

const scratch = mkdtempSync(join(tmpdir(), "complaint-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const [, section] = readFileSync(join(kitRoot(), "docs", "instructors", "grading.md"), "utf8").split(
  "## Answer a complaint\n",
);
const commands = shellBlocksOf(section)[0].commands.map((command) => command.trim());

beforeAll(async () => {
  const handedIn = join(scratch, "class", "grace", "starter");
  cpSync(join(kitRoot(), "starter"), handedIn, { recursive: true });
  const bad = join(kitRoot(), "tester", "run", "bad-submissions", "throw-in-timer", "raft.ts");
  cpSync(bad, join(handedIn, "raft.ts"));
  const few = ["--labs", "2a/re-election", "--seeds", "1", "--timelines", "none", "--sandbox", "none"];
  await raftlab(["grade", join(scratch, "class"), "--out", join(scratch, "grades"), ...few]);
});

test("there are commands", () => expect(commands.length).toBeGreaterThan(3));

const hashes = new Set<string>();

test.each(commands)("%s", async (command) => {
  const [program, ...words] = command.split(" ");
  expect(program).toBe("raftlab");
  const args = words.map((word) => word.replace(/^\.\.\/|^(?=run\.html$)/, `${scratch}/`));
  const { code, stdout, stderr } = await raftlab(args);
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.not.stringContaining("raftlab: ") });
  expect(stdout).toContain("RangeError: three ticks are enough");
  for (const [, hash] of stdout.matchAll(/^submission +(\w{12})/gm)) hashes.add(hash);
});

test("all of them ran what was graded", () => {
  const csv = readFileSync(join(scratch, "grades", "grades.csv"), "utf8");
  expect([...hashes].map((hash) => csv.includes(hash))).toEqual([true]);
});
