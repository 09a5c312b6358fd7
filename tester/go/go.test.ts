import { MemoryTree } from "../submission/memory-tree";
import { findSourceFolder } from "../submission/source-folder";
import { takeFiles } from "../submission/take";

const RAFT = 'package raft\nimport "6.824/labrpc"\n';

function listTaken(files: Record<string, string>): string[] {
  const tree = new MemoryTree(files);
  return takeFiles(tree, findSourceFolder(tree, "raft").folder).files.map(({ name }) => name);
}

test("collects the student's packages from a course repository, without its tests and other labs", () => {
  const files = {
    "README.md": "",
    "src/go.mod": "module 6.824\ngo 1.15\n",
    "src/raft/raft.go": `${RAFT}import "6.824/debug"`,
    "src/raft/config.go": 'package raft\nimport ("testing"; "6.824/models")',
    "src/models/kv.go": "package models",
    "src/raft/persister.go": "package raft\ntype Persister struct{}",
    "src/raft/test_test.go": "package raft",
    "src/debug/debug.go": "package debug",
    "src/kvraft/server.go": "package kvraft",
    "src/labrpc/labrpc.go": "package labrpc",
    "src/mr/worker.go": "package mr",
  };
  expect(listTaken(files)).toEqual([
    "debug/debug.go",
    "go.mod",
    "kvraft/server.go",
    "raft/config.go",
    "raft/persister.go",
    "raft/raft.go",
  ]);
});

test("collecting the files a second time keeps their names", () => {
  for (const names of [["raft/raft.go"], ["go.mod", "raft1/raft.go"], ["kvraft/server.go", "raft/raft.go"]])
    expect(listTaken(Object.fromEntries(names.map((name) => [name, RAFT])))).toEqual(names);
});

test("loose files are placed in their packages' folders", () => {
  expect(listTaken({ "raft.go": RAFT, "server.go": "package kvraft" })).toEqual(["kvraft/server.go", "raft/raft.go"]);
});

test("a store is taken from another assignment's tree, but not from a backup", () => {
  const repository = (tree: string) => ({
    "a4/src/raft/raft.go": RAFT,
    [`${tree}/src/kvraft/server.go`]: "package raftkv",
  });
  expect(listTaken(repository("a5"))).toEqual(["kvraft/server.go", "raft/raft.go"]);
  expect(listTaken(repository("backup"))).toEqual(["raft/raft.go"]);
  expect(listTaken({ "raft.go": RAFT, "server.go": "package raftkv" })).toEqual(["kvraft/server.go", "raft/raft.go"]);
});

test("TypeScript takes precedence over Go", () => {
  expect(listTaken({ "raft.ts": "", "old/raft.go": RAFT })).toEqual(["raft.ts"]);
});

test("imports outside the submission aren't followed", () => {
  const files = {
    "in/go.mod": "module m",
    "in/raft/raft.go": 'package raft\nimport "../../out"',
    "out/out.go": "package out",
  };
  expect(listTaken(files)).toEqual(["go.mod", "raft/raft.go"]);
});
