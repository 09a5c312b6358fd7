/**
 * When a system call fails, every command prints one sentence of advice without a stack trace, and exits with the
 * documented code.
 */
import { builtPath } from "../../../base/outputs";
import { spawn, spawnSync } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../../base/kit-root";
import { ToyFolders, toyRaft } from "../../../run/toy.fixture";
import { raftlab, type Printed } from "../../command.fixture";
import { filesIn, folderWith } from "../../../grade/folder/files.fixture";
import { SmallDisk } from "./small-disk.fixture";
import { onLinux } from "../../../base/platform/systems.fixture";
import { testIf } from "../../../dev/skip.fixture";
import { sampled } from "../../../dev/sample.fixture";

const CLI = join(kitRoot(), builtPath("cli.js"));

const folders = new ToyFolders();
const impl = folders.add(`// @ts-nocheck\n${toyRaft(`console.log("I am", me);`)}`);
const scratch = mkdtempSync(join(tmpdir(), "machine-"));
const submissions = join(scratch, "class");
const grades = join(scratch, "grades");
const FEW = ["--labs", "2a/lone-server", "--seeds", "1", "--sandbox", "none", "--timelines", "none"];
const gradeInto = (out: string, ...more: string[]): string[] => ["grade", submissions, "--out", out, ...FEW, ...more];

beforeAll(async () => {
  // Empty submissions are the quickest to grade.
  for (const name of ["ada", "bob"]) mkdirSync(join(submissions, name), { recursive: true });
  expect((await raftlab(gradeInto(grades))).code).toBe(0);
});
afterAll(() => {
  folders.remove();
  rmSync(scratch, { recursive: true, force: true });
});

/** Returns raftlab's own messages on standard error. */
const saidBy = ({ stderr }: Pick<Printed, "stderr">): string[] => stderr.match(/^raftlab: .*$/gm) ?? [];

/** Expects a one-sentence message without a stack trace. */
function expectSentence(printed: Printed, code: number, sentence: RegExp): void {
  expect({ code: printed.code, said: saidBy(printed) }).toEqual({ code, said: [expect.stringMatching(sentence)] });
  expect(printed.stdout + printed.stderr).not.toMatch(/^\s+at .*:\d+:\d+\)?$|an error in raftlab|node:internal/m);
}

/** Runs raftlab in a shell after `command`, which sets a limit or a umask. */
function afterShell(command: string, args: readonly string[]): Printed {
  const line = `${command}; exec "$0" "$@"`;
  const env = { ...process.env, NO_COLOR: "1" };
  const { status, stdout, stderr } = spawnSync("sh", ["-c", line, process.execPath, CLI, ...args], {
    env,
    cwd: kitRoot(),
    encoding: "utf8",
  });
  return { code: status, stdout, stderr };
}

const TOKEN = "2a/lone-server/1";
const FULL = /There is no space left on the disk for \/dev\/full: free some space, and run the command again\.$/;

sampled(onLinux, 4).each([
  ["test", "2a/lone-server", "--impl", impl, "--seeds", "1", "--no-shrink", "--json", "/dev/full"],
  ["replay", TOKEN, "--impl", impl, "--trace", "/dev/full"],
  ["replay", TOKEN, "--impl", impl, "--html", "/dev/full"],
  ["export", TOKEN, "--impl", impl, "--to", "perfetto", "--out", "/dev/full"],
  ["explore", "2a", "--impl", impl, "--deviations", "0", "--within", "1", "--json", "/dev/full"],
  ["check-history", "docs/instructors/recipes/README.md", "--json", "/dev/full"],
  ["submit-check", "2a", "--impl", impl, "--json", "/dev/full"],
  ["bundle", "gradescope", "/dev/full"],
  ["grade-one", impl, ...FEW.slice(0, -2), "--write", "gradescope=/dev/full"],
])("a full disk is reported: %s %s …", async (...args) => {
  const { stderr, ...printed } = await raftlab(args);
  // An invalid history produces additional lines.
  const said = stderr.replace(/^raftlab: docs\/.*\n|^Unknown: .*\n|^Sandbox: .*\n/gm, "");
  expectSentence({ ...printed, stderr: said }, 3, FULL);
});

onLinux("a full disk is reported when writing to stdout", () => {
  const { status, stderr } = spawnSync("sh", ["-c", '"$0" "$@" > /dev/full', process.execPath, CLI, "list"], {
    encoding: "utf8",
  });
  expect({ status, stderr }).toEqual({
    status: 3,
    stderr: "raftlab: There is no space left on the disk for the output: free some space, and run the command again.\n",
  });
});

onLinux("exceeding the file size limit (EFBIG) is reported", () => {
  const out = join(scratch, "large");
  const printed = afterShell("ulimit -f 1", gradeInto(out));
  expectSentence(
    printed,
    3,
    /^raftlab: \S+ can't be written, because it would exceed the file size limit: raise the limit/,
  );
  expect(afterShell("true", gradeInto(out)).code).toBe(0);
});

sampled(test, 3).each([
  ["journal.jsonl", /journal\.jsonl is a folder, but must be a file: move it/],
  ["grades.csv", /grades\.csv is a folder, but must be a file: move it/],
  ["lock", /lock is a folder, but must be a file: move it/],
])("a folder in place of OUT/%s is reported", async (name, sentence) => {
  const out = join(scratch, `folder-for-${name}`);
  mkdirSync(join(out, name), { recursive: true });
  expectSentence(await raftlab(gradeInto(out)), 3, sentence);
});

test("a file in place of OUT/students or OUT is reported", async () => {
  const out = join(scratch, "file-for-students");
  mkdirSync(out);
  writeFileSync(join(out, "students"), "");
  expectSentence(await raftlab(gradeInto(out)), 3, /students\S* (is a file, but|can't be reached)/);
  const file = join(scratch, "file");
  writeFileSync(file, "");
  expectSentence(await raftlab(gradeInto(file)), 1, /--out \S+file is a file\. Choose an empty or new folder\.$/);
  expectSentence(await raftlab(gradeInto(join(file, "in", "it"))), 1, /^raftlab: \S+ can't be written: ENOTDIR/);
  expectSentence(await raftlab(["handout", file]), 1, /is a file\. Choose an empty or new folder/);
  expectSentence(await raftlab(["merge", grades, "--out", file]), 1, /is a file\. Choose an empty or new folder/);
});

onLinux("an output folder that can't be created is reported", async () => {
  expectSentence(await raftlab(gradeInto("/proc/raftlab")), 1, /\/proc\/raftlab can't be written: ENOENT/);
});

sampled(test, 3).each([
  ["no JSON", "full marks"],
  ["another's JSON", '{"format":"raftlab/grades/1"}'],
  ["more points than there are", undefined],
])("merge and --compare report a grades.json that is %s", async (_what, text) => {
  const old = join(scratch, "old");
  cpSync(grades, old, { recursive: true });
  const file = join(old, "grades.json");
  const more = readFileSync(file, "utf8").replace(/"earned": 0/, '"earned": 90');
  writeFileSync(file, text ?? more);
  const sentence = /old\/grades\.json is damaged \(.*\)\. Run that grade command again/;
  expectSentence(await raftlab(["merge", old, grades, "--out", join(scratch, "merged")]), 3, sentence);
  expectSentence(await raftlab(gradeInto(grades, "--compare", old)), 3, sentence);
});

test("a corrupt journal line is reported with its location, and nothing is lost", async () => {
  const out = join(scratch, "tampered");
  cpSync(grades, out, { recursive: true });
  const journal = join(out, "journal.jsonl");
  const [line] = readFileSync(journal, "utf8").split("\n");
  appendFileSync(journal, `${line.replace('"earned":0', '"earned":90')}\n`);
  const before = readFileSync(journal, "utf8");
  const sentence =
    /journal\.jsonl, line 3 is not a valid result \(result: its status is rejected, but it has points or tests\): fix or remove that line/;
  expectSentence(await raftlab(gradeInto(out)), 3, sentence);
  expect(readFileSync(journal, "utf8")).toBe(before);
});

/** Reads `bytes` bytes of the output, then closes the pipe. */
function readSome(args: readonly string[], bytes: number): Promise<Printed> {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [CLI, ...args], { cwd: kitRoot(), stdio: ["ignore", "pipe", "pipe"] });
    let stdout = "";
    let stderr = "";
    const stop = (): unknown => stdout.length >= bytes && child.stdout.destroy();
    child.stdout.on("data", (text: Buffer) => {
      stdout += String(text);
      stop();
    });
    child.stderr.on("data", (text: Buffer) => (stderr += String(text)));
    stop();
    child.on("close", (code) => resolve({ code, stdout, stderr }));
  });
}

test("a command that prints its result stops early when stdout is closed", async () => {
  const args = ["export", "2a/initial-election/1", "--impl", impl, "--to", "perfetto"];
  expectSentence(await readSome(args, 0), 2, /^raftlab: The output was closed, so the command stopped early/);
});

test("the help exits silently when stdout is closed", async () => {
  expect(await readSome(["test", "--help"], 0)).toMatchObject({ code: 0, stderr: "" });
});

test("a command that writes files continues when stdout is closed", async () => {
  const out = join(scratch, "unread");
  const printed = await readSome(gradeInto(out), 0);
  expectSentence(printed, 0, /^raftlab: The output was closed\. The command will continue and write its files/);
  expect(readFileSync(join(out, "grades.csv"), "utf8")).toBe(readFileSync(join(grades, "grades.csv"), "utf8"));
  expect(existsSync(join(out, "report.html"))).toBe(true);
});

onLinux("with umask 777, raftlab can still read its own files, and the grades are unchanged", () => {
  const own = join(scratch, "toys");
  cpSync(impl, join(own, "ada"), { recursive: true });
  const args = (out: string): string[] => ["grade", own, "--out", join(scratch, out), ...FEW.slice(0, 4)];
  const csvOf = (out: string): string => readFileSync(join(scratch, out, "grades.csv"), "utf8");
  expect([afterShell("true", args("plain")).code, afterShell("umask 777", args("masked")).code]).toEqual([0, 0]);
  expect(csvOf("plain")).toContain("ada,graded,");
  expect(csvOf("masked")).toBe(csvOf("plain"));
});

const withSmallDisk = testIf(SmallDisk.canMount(), "a disk can't be mounted");

withSmallDisk("a disk that fills up during grading or is read-only is reported", async () => {
  const disk = SmallDisk.mount(join(scratch, "disk"), "12k")!;
  try {
    const out = join(disk.folder, "grades");
    expectSentence(
      await raftlab(gradeInto(out)),
      3,
      /There is no space left on the disk for .*: free some space, and run/,
    );
    disk.remount("size=16m");
    expect((await raftlab(gradeInto(out))).code).toBe(0);
    expect(readFileSync(join(out, "grades.csv"), "utf8")).toBe(readFileSync(join(grades, "grades.csv"), "utf8"));
    const stored = filesIn(out);
    disk.fill(0);
    const resubmitted = folderWith({ "ada/raft.ts": "export class Raft {}" });
    expectSentence(await raftlab(["grade", resubmitted, "--out", out, ...FEW]), 3, /no space left .*raft\.ts/);
    expect(filesIn(out)).toEqual(stored);
    disk.remount("ro");
    const sentence = /^raftlab: \S+ can't be written, because its file system is read-only: choose another folder/;
    expectSentence(await raftlab(gradeInto(out)), 3, sentence);
    expectSentence(await raftlab(gradeInto(join(disk.folder, "more"))), 3, sentence);
  } finally {
    disk.unmount();
  }
});
