/**
 * Smoke tests of the main commands for students and instructors. Each step returns a summary, or throws if it fails.
 */
import assert from "node:assert/strict";
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isGraded, type GradesFile } from "../../../tester/grade/result";
import { kitRoot } from "../../../tester/base/kit-root";
import { Command, raftlab } from "./command";
import { kitManifest } from "../../../tester/build/runtime-lock";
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

/** Runs Lab 2A as `npm run test-2a` does. */
const test: Step = async (context) => {
  const [, ...args] = kitManifest(kitRoot()).scripts["test-2a"].split(" ");
  const printed = await new Command(args, { IMPL: studentsFolder(context, "test") }).ends();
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

const grade: Step = async ({ folder, copies, gradeOptions }) => {
  for (let i = 1; i <= copies; i++) copyOfReference(join(folder, "Zoë's class", `student ${i}`), `Copy ${i}.`);
  const out = join(folder, "Zoë's grades");
  await raftlab("grade", join(folder, "Zoë's class"), "--out", out, ...gradeOptions).ends();
  const { grades } = JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile;
  const full = grades.filter((each) => isGraded(each) && sheetOf(each).earned === sheetOf(each).points);
  assert.equal(full.length, copies, readFileSync(join(out, "grades.csv"), "utf8"));
  return `${full.length} of ${copies} copies of the reference get full points`;
};

export const STEPS = { doctor, test, watch, replay, "submit-check": submitCheck, handout, live, grade };
