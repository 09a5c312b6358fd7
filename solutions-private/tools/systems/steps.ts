/**
 * Smoke tests of the main commands for students and instructors. Each step returns a summary, or throws if it fails.
 */
import assert from "node:assert/strict";
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isGraded, type GradesFile } from "../../../tester/grade/result";
import { FolderLock } from "../../../tester/base/folder-lock";
import { kitRoot } from "../../../tester/base/kit-root";
import { raftlab, shell } from "./command";
import { kitManifest } from "../../../tester/build/runtime-lock";
import { EXIT } from "../../../tester/run/outcome";
import { sheetOf } from "../../../tester/grade/sheet";

export interface StepContext {
  /** An empty folder for the steps to work in. */
  folder: string;
  /** The number of copies of the reference to grade. */
  copies: number;
  gradeOptions: readonly string[];
}

type Step = (context: StepContext) => Promise<string>;

const TOKEN = "2a/re-election/1";

/** Copies the reference with Windows line endings. `comment` makes each copy distinct. */
function copyOfReference(folder: string, comment = ""): string {
  const reference = join(kitRoot(), "solutions-private", "reference");
  mkdirSync(folder, { recursive: true });
  // Copy file by file, because `cpSync` has garbled non-ASCII folder names on Windows.
  for (const name of readdirSync(reference)) {
    const text = `${readFileSync(join(reference, name), "utf8")}// ${comment}\n`;
    writeFileSync(join(folder, name), text.replace(/\r?\n/g, "\r\n"));
  }
  return folder;
}

/** Returns a copy of the reference whose path has a space and a non-ASCII letter, as students' paths may. */
function studentsFolder({ folder }: StepContext, step: string): string {
  return copyOfReference(join(folder, `Zoë's ${step}`));
}

const doctor: Step = async () => {
  const printed = await raftlab("doctor").ends();
  return `the control run passes: ${[...printed.matchAll(/^(\w+) +passed/gm)].map(([, sandbox]) => sandbox).join(", ")}`;
};

const test: Step = async (context) => {
  const printed = await shell(kitRoot(), "npm run test-2a", { IMPL: studentsFolder(context, "test") }).ends();
  assert.match(printed, /100 of 100 points/);
  return "Lab 2A has 100 of 100 points";
};

const watch: Step = async (context) => {
  const impl = studentsFolder(context, "watch");
  const watching = raftlab("test", "2a/initial-election", "--seed", "1", "--impl", impl, "--watch");
  try {
    await watching.prints(/Passed.*Waiting for a change/s);
    appendFileSync(join(impl, "raft.ts"), "export const mistake: string = 1;\r\n");
    await watching.prints(/raft\.ts:\d+:\d+ - error\s+TS2322/);
  } finally {
    await watching.stop();
  }
  return "saving a file triggers a rerun, which reports its error";
};

const replay: Step = async (context) => {
  const [json, html] = ["run.json", "run.html"].map((name) => join(context.folder, name));
  const impl = studentsFolder(context, "replay");
  await raftlab("replay", TOKEN, "--impl", impl, "--json", json, "--html", html).ends();
  assert.ok(existsSync(html));
  await raftlab("replay", TOKEN, "--impl", impl, "--in-process", "--expect", json).ends();
  return `${TOKEN} has trace ${/"traceHash": *"(\w{12})/.exec(readFileSync(json, "utf8"))![1]}`;
};

const submitCheck: Step = async (context) => {
  await raftlab("submit-check", "--impl", studentsFolder(context, "files")).ends();
  return "all lab parts can be graded";
};

const handout: Step = async ({ folder }) => {
  const out = join(folder, "raft labs");
  const printed = await raftlab("handout", out).ends();
  assert.equal(await raftlab("handout", out, "--force").ends(), printed);
  return `its hash is ${/\b([0-9a-f]{12})[0-9a-f]*\W*$/.exec(printed)![1]}`;
};

const live: Step = async (context) => {
  const data = join(context.folder, "live");
  const cluster = raftlab("live", "--impl", studentsFolder(context, "live"), "--port", "0", "--data", data);
  try {
    await cluster.prints(/Press Ctrl-C to stop/);
    const [, leader] = await cluster.prints(/(S\d) is the leader in term/);
    await raftlab("live", "pause", leader, "--data", data).ends();
    await cluster.prints(new RegExp(`(?!${leader})S\\d is the leader in term`));
    await raftlab("live", "resume", leader, "--data", data).ends();
  } finally {
    await cluster.stop();
  }
  return "a paused leader is replaced";
};

/** Returns the folder of a class whose students hand in the reference. */
function classIn(folder: string, copies: number): string {
  for (let i = 1; i <= copies; i++) copyOfReference(join(folder, "Zoë's class", `student ${i}`), `Copy ${i}.`);
  return join(folder, "Zoë's class");
}

function checkFullPoints(out: string, copies: number): void {
  const { grades } = JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile;
  const full = grades.filter((each) => isGraded(each) && sheetOf(each).earned === sheetOf(each).points);
  assert.equal(full.length, copies, readFileSync(join(out, "grades.csv"), "utf8"));
}

const grade: Step = async ({ folder, copies, gradeOptions }) => {
  const out = join(folder, "Zoë's grades");
  await raftlab("grade", classIn(folder, copies), "--out", out, ...gradeOptions).ends();
  checkFullPoints(out, copies);
  return `${copies} of ${copies} copies of the reference get full points`;
};

const lock: Step = async ({ folder, gradeOptions }) => {
  const out = join(folder, "locked grades");
  mkdirSync(out);
  const held = FolderLock.take(join(out, "lock"));
  try {
    const printed = await raftlab("grade", classIn(folder, 1), "--out", out, ...gradeOptions).ends(EXIT.fail);
    assert.match(printed, /writing\s+into\s+this\s+folder/);
  } finally {
    held.release();
  }
  return "a second command can't write into a folder";
};

/** Follows docs/instructors/start.md, from the kit's package. It needs npm's registry. */
const course: Step = async ({ folder }) => {
  const own = join(folder, "Zoë's course");
  const tarball = join(folder, `raftlab-${kitManifest(kitRoot()).version}.tgz`);
  await shell(kitRoot(), `npm pack --ignore-scripts --pack-destination "${folder}"`).ends();
  await shell(folder, `npx --yes --package "${tarball}" raftlab init "${own}"`).ends();
  await shell(own, "npm install").ends();
  await shell(own, "npx raftlab handout ../raft-labs --labs 2a").ends();
  await shell(own, `npx raftlab grade "${classIn(own, 1)}" --out grades --labs 2a`).ends();
  checkFullPoints(join(own, "grades"), 1);
  return "it installs, writes a handout, and grades";
};

/** Follows the README of a new handout, without make. It needs npm's registry. */
const student: Step = async ({ folder }) => {
  const desk = join(folder, "Zoë's labs");
  await raftlab("handout", desk, "--labs", "2a").ends();
  assert.match(await shell(desk, "npm run test-2a").ends(EXIT.fail), /Not started/);
  writeFileSync(join(desk, "starter", "raft.ts"), readFileSync(join(copyOfReference(join(folder, "work")), "raft.ts")));
  assert.match(await shell(desk, "npm run test-2a", { SEED: "7", TEST: "re-election" }).ends(), /1 test passed/);
  assert.match(await shell(desk, "npm run submit-check").ends(), /raft\.ts/);
  await shell(desk, `npx raftlab replay ${TOKEN}`).ends();
  assert.match(await shell(desk, 'npx jest labs/2a -t "cluster of one"').ends(), /1 passed/);
  return "the handout installs itself, and npm, npx and jest run its tests";
};

export const STEPS = {
  doctor,
  test,
  watch,
  replay,
  "submit-check": submitCheck,
  handout,
  live,
  grade,
  lock,
  course,
  student,
};
