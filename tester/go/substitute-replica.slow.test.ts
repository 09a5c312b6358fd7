import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadSubstituteReplica } from "../grade/class/plan-options";
import { noteEditions, noteOwnReplicas } from "../grade/class/language-notes";
import { stageSubmission, stageFiles } from "../grade/candidate/stage";
import { noListener } from "../grade/listener";
import type { GradingPlan } from "../grade/plan";
import { asSubstitute, isSubstitute } from "../submission/substitute-file";
import { readSubmissionFiles } from "../submission/sources";
import { findGapMessage } from "./toolchain/blame";

// The real module would load the TypeScript compiler.
jest.mock("../grade/class/public-members", () => ({ publicMembers: () => [] }));

const RAFT = 'package raft\nimport "6.5840/tester1"\nfunc Make() {\nfor secret() {}\n}';
const COURSE_RAFT = { "raft.go": RAFT, "log.go": "//go:build linux\npackage raft", "raft_test.go": "package raft" };
const SERVICE = { "src/kvraft1/server.go": "package kvraft" };
const OLDER = { "raft/raft.go": "package raft\ntype ApplyMsg struct{ SnapshotValid bool }" };

let root: string;
beforeEach(() => (root = mkdtempSync(join(tmpdir(), "substitute-"))));
afterEach(() => rmSync(root, { recursive: true }));

function writeFolder(files: Record<string, string>): string {
  const folder = mkdtempSync(join(root, "in-"));
  stageFiles(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    folder,
  );
  return folder;
}

const substituteReplicaOf = (path: string) =>
  loadSubstituteReplica(path, { labs: [{ lab: "4b" }] } as unknown as GradingPlan);

function staged(files: Record<string, string>, courseFolder = writeFolder(COURSE_RAFT)) {
  return stageSubmission(
    "ada",
    writeFolder(files),
    mkdtempSync(join(root, "out-")),
    undefined,
    substituteReplicaOf(courseFolder),
  );
}

test.each([
  ["no Raft", {}],
  ["a Raft that doesn't compile", { "src/raft1/raft.go": "<<<<<<< HEAD", "src/raft1/own.go": "package raft" }],
])("the course's package takes the place of %s", (_, raft) => {
  const files = readSubmissionFiles(staged({ ...SERVICE, ...raft }).impl);
  expect(files.map(({ name, text }) => [name, isSubstitute(text)])).toEqual([
    ["kvraft1/server.go", false],
    ["raft1/log.go", true],
    ["raft1/raft.go", true],
  ]);
});

test("a student can't mark their own Raft as a substitute", () => {
  const { impl } = staged({ "raft/raft.go": asSubstitute(asSubstitute(OLDER["raft/raft.go"])) });
  expect(readSubmissionFiles(impl).map(({ text }) => isSubstitute(text))).toEqual([false]);
});

test("a submission in another language or edition keeps its own Raft, and the instructor gets a note", () => {
  const typeScript = join(writeFolder({ "raft.ts": "export class Raft {}" }), "raft.ts");
  const all = [staged({ "raft.ts": "" }), staged(OLDER), staged(SERVICE, typeScript)];
  expect(all.flatMap(({ impl }) => readSubmissionFiles(impl)).filter(({ text }) => isSubstitute(text))).toEqual([]);
  const notes: string[] = [];
  const listener = { ...noListener, note: (text: string) => void notes.push(text) };
  noteEditions(all, ["3a", "4b", "5a"], listener);
  noteOwnReplicas(all, listener);
  expect(notes).toEqual([
    "1 submission in Go (MIT 6.5840 of 2025 and 2026): raftlab can grade 4B, 5A. No grade for 3A.",
    "1 submission in Go (MIT 6.824 of 2020): raftlab can grade 3A. No grade for 4B, 5A.",
    expect.stringMatching(/use their own replica, .*: ada, ada, ada\.$/),
  ]);
});

test("compiler errors don't quote the course's Raft, and incompatible code is left ungraded", () => {
  const files = readSubmissionFiles(staged(SERVICE).impl);
  const gapOf = (file: string, text: string) =>
    findGapMessage([{ file, line: 4, text }], { files, isOnLinux: () => false });
  expect(gapOf("raft1/raft.go", "cannot use secret() as bool")).toMatch(/code \(an error at raft1\/raft.go:4\), so/);
  expect(gapOf("kvraft1/server.go", "undefined: raft.Debug")).toMatch(/needs Debug, .* no grade/);
  expect(gapOf("kvraft1/server.go", "undefined: typo")).toBeUndefined();
});

test.each([
  [{ "log.go": "package raft" }, "has no raft.go"],
  [{ "raft.go": "package raft" }, "no Make function"],
  [{ "raft.go": RAFT.replace("tester1", "debug") }, 'imports "6.5840/debug"'],
])("--replica rejects %j", (files, words) => {
  expect(() => substituteReplicaOf(writeFolder(files))).toThrow(words);
});
