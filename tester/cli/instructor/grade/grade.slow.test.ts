/** Tests the `raftlab grade` command on a class of bad submissions, with short tests. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { FolderLock } from "../../../base/folder-lock";
import { newSalt } from "../../../grade/salt";
import { killedAfter, raftlab, type Printed } from "../../command.fixture";
import { badSubmission } from "../../../run/bad-submissions.fixture";

const CLASS = ["throw-in-timer", "type-error", "missing-file", "todo-in-2b"];
const SALT = newSalt();
/**
 * Later gradings skip the sandbox, so that type checks are cached. They must match the first grading, which is
 * sandboxed.
 */
const OPEN = ["--sandbox", "none"];

let folder: string;
let submissions: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "grade-"));
  submissions = join(folder, "class");
  for (const name of CLASS) cpSync(badSubmission(name), join(submissions, name), { recursive: true });
  rmSync(join(submissions, "missing-file", "my-raft.ts"));
  mkdirSync(join(submissions, `=cmd|' &C calc'!A0, "x"`));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const buildArguments = (out: string, ...more: string[]): string[] => {
  const few = ["--labs", "2a/lone-server,2b/basic-agreement", "--seeds", "2", "--salt", SALT];
  return ["grade", submissions, "--out", join(folder, out), ...few, ...more];
};
const argsFor = (out: string, ...more: string[]): string[] => buildArguments(out, ...OPEN, ...more);
const csvOf = (out: string): string => readFileSync(join(folder, out, "grades.csv"), "utf8");
const jsonOf = (out: string): string => readFileSync(join(folder, out, "grades.json"), "utf8");

const timelinesIn = (out: string): string[] =>
  readdirSync(join(folder, out, "students"), { recursive: true, encoding: "utf8" })
    .filter((file) => /timelines.*\.html$/.test(file))
    .sort();

test("grading a class gives one row per submission, valid or not", async () => {
  const { code, stdout } = await raftlab(buildArguments("calm"));
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: expect.stringContaining(`${CLASS.length + 1} submissions graded, 0 with full points`),
  });
  expect(csvOf("calm").split("\n")).toHaveLength(CLASS.length + 3);
  expect(csvOf("calm")).toContain(`"'=cmd|' &C calc'!A0, ""x""",rejected,0`);
  const messages = jsonOf("calm");
  expect(messages).not.toContain(SALT);
  expect(messages).not.toContain(folder);
});

test("grades are the same with another job count and no sandbox, and a regraded sample matches", async () => {
  const { code, stdout } = await raftlab(argsFor("jobs", "--jobs", "1", "--verify", "3"));
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: expect.stringContaining("3 submissions graded again: 0 results differ."),
  });
  expect([csvOf("jobs"), jsonOf("jobs")]).toEqual([csvOf("calm"), jsonOf("calm")]);
});

test("a mismatch in the regraded sample is reported, and the grades are still written", async () => {
  const forged = join(folder, "forged");
  cpSync(join(folder, "calm"), forged, { recursive: true });
  const journal = join(forged, "journal.jsonl");
  const hash = /("scenario":"lone-server".*?"hash":")[0-9a-f]{12}/;
  writeFileSync(journal, readFileSync(journal, "utf8").replace(hash, "$1000000000000"));
  rmSync(join(forged, "grades.csv"));
  const { code, stdout } = await raftlab(argsFor("forged", "--verify", String(CLASS.length + 1)));
  expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringContaining(": 1 result differs.") });
  expect(stdout).toMatch(/^\S+ 2a: lone-server changed from (pass|fail) \(000000000000\) to \1 \([0-9a-f]{12}\)$/m);
  expect(csvOf("forged")).toBe(csvOf("calm"));
});

/** grade-ends.long.test.ts repeats this with many different kill times. */
test("grading that is killed twice and resumed gives identical output, and repeats no finished work", async () => {
  const args = argsFor("killed", "--timelines", "none");
  const killed = await raftlab(args, { whenError: "throw-in-timer 2a: ", signal: "SIGKILL" });
  expect(killed.code).toBeNull();
  await killedAfter(1_000, args);
  expect((await raftlab(args)).code).toBe(0);
  expect([csvOf("killed"), jsonOf("killed")]).toEqual([csvOf("calm"), jsonOf("calm")]);
  const lines = readFileSync(join(folder, "killed", "journal.jsonl"), "utf8")
    .split("\n")
    .slice(0, -1);
  const parts = lines.map((line) => JSON.parse(line) as { submission: string; result: { lab: string } });
  const names = parts.map(({ submission, result }) => `${submission} ${result.lab}`);
  expect(new Set(names).size).toBe(names.length);
});

test("merging two shards gives the same grades as one machine", async () => {
  await raftlab(argsFor("shard-1", "--shard", "1/2"));
  await raftlab(argsFor("shard-2", "--shard", "2/2"));
  const merge = (out: string, ...shards: string[]): Promise<Printed> =>
    raftlab(["merge", ...shards.map((shard) => join(folder, shard)), "--out", join(folder, out)]);

  const alone = await merge("alone", "shard-2");
  expect(alone).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^raftlab: There are no grades for .*throw-in-timer.*\. Merge all/),
  });
  await raftlab(argsFor("other", "--shard", "1/2", "--salt", newSalt()));
  const mixed = await merge("mixed", "shard-2", "other");
  expect(mixed).toMatchObject({ code: 1, stderr: expect.stringContaining("it was graded with a different salt") });
  const unfinished = await merge("unfinished", "shard-2", "nowhere");
  expect(unfinished).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^raftlab: There are no grades in \S+nowhere\. /),
  });
  expect(["alone", "mixed", "unfinished"].filter((name) => existsSync(join(folder, name)))).toEqual([]);

  expect((await merge("whole", "shard-2", "shard-1")).code).toBe(0);
  expect([csvOf("whole"), jsonOf("whole")]).toEqual([csvOf("calm"), jsonOf("calm")]);
  const pages = timelinesIn("whole");
  expect(pages.length).toBeGreaterThan(0);
  expect(pages).toEqual(timelinesIn("calm"));
});

test("only a changed submission is regraded, and its new files are listed although its total stays", async () => {
  const later = join(folder, "later");
  cpSync(join(folder, "calm"), later, { recursive: true });
  cpSync(join(badSubmission("throw-in-timer"), "raft.ts"), join(submissions, "missing-file", "raft.ts"));
  const { stdout, stderr } = await raftlab(argsFor("later", "--timelines", "none", "--compare", join(folder, "calm")));
  expect(stderr.match(/^\d+\/\d+ .*$/gm)?.every((line) => line.includes("missing-file"))).toBe(true);
  expect(stderr).toMatch(/^\d+ of 10 lab parts were already graded\. Continuing from there\.$/m);
  expect(stdout).toMatch(/^No total changes:\n {2}missing-file {2}0 → 0 {2}new files\n\d+ submissions graded/);
  rmSync(join(submissions, "missing-file", "raft.ts"));
});

test.each([
  [
    ["grade", "nowhere", "--out", "x"],
    "There is no folder or zip nowhere. Name your platform's download, or a folder of submissions.",
  ],
  [
    ["grade", "tester", "--out", "tester/x"],
    "--out tester/x is inside the folder of submissions. Name a folder outside of it.",
  ],
])("%j is rejected with a one-line error", async (args, sentence) => {
  const { code, stderr } = await raftlab(args);
  expect({ code, stderr }).toEqual({ code: 1, stderr: `raftlab: ${sentence}\n` });
});

test("--only rejects an unknown submission, and a second grader on a locked folder exits with an error", async () => {
  const { stderr } = await raftlab(argsFor("calm", "--only", "type-eror"));
  expect(stderr).toContain(`raftlab: There is no submission "type-eror". Did you mean type-error?\n`);
  const file = join(folder, "calm", "lock");
  const lock = FolderLock.take(file);
  const locked = await raftlab(buildArguments("calm"));
  lock.release();
  expect(locked.code).toBe(1);
  expect(locked.stderr).toMatch(
    /^raftlab: Process \d+ on \S+ has been writing into this folder since \S+ \(it holds /m,
  );
  expect(locked.stderr).toContain(`Process ${process.pid} on ${hostname()} `);
  expect(locked.stderr).toContain(` (it holds ${file}): wait for it to finish, or stop it.\n`);
});
