import { MemoryTree } from "../memory-tree";
import { placeOf } from "../place";
import { takeFiles } from "../take";
import { planOf } from "./plan";
import { changed, goroutinesIn, namedValues, startedNames } from "./rewrite";
import { tokensOf } from "./tokens";

const RAFT = 'package raft\nimport "6.824/labrpc"\n';

function taken(files: Record<string, string>): string[] {
  const tree = new MemoryTree(files);
  return takeFiles(tree, placeOf(tree, "raft").folder).files.map(({ name }) => name);
}

const WORLD = { kitFile: () => "package tester", isStandard: (path: string) => path === "fmt" };

function problemsOf(source: string): unknown {
  return planOf([{ name: "raft/raft.go", text: source }], "raft", WORLD).problems;
}

test("collects the student's packages from a course repository, without the course's files", () => {
  const files = {
    "README.md": "",
    "src/go.mod": "module 6.824\ngo 1.15\n",
    "src/raft/raft.go": `${RAFT}import "6.824/debug"`,
    "src/raft/config.go": 'package raft\nimport "testing"',
    "src/raft/persister.go": "package raft\ntype Persister struct{}",
    "src/raft/test_test.go": "package raft",
    "src/debug/debug.go": "package debug",
    "src/kvraft/server.go": "package kvraft",
    "src/labrpc/labrpc.go": "package labrpc",
    "src/mr/worker.go": "package mr",
  };
  expect(taken(files)).toEqual(["debug/debug.go", "go.mod", "kvraft/server.go", "raft/raft.go"]);
});

test("collecting the files a second time keeps their names", () => {
  for (const names of [["raft/raft.go"], ["go.mod", "raft1/raft.go"], ["kvraft/server.go", "raft/raft.go"]])
    expect(taken(Object.fromEntries(names.map((name) => [name, RAFT])))).toEqual(names);
});

test("loose files are placed in their packages' folders", () => {
  expect(taken({ "raft.go": RAFT, "server.go": "package kvraft" })).toEqual(["kvraft/server.go", "raft/raft.go"]);
});

test("TypeScript takes precedence over Go", () => {
  expect(taken({ "raft.ts": "", "old/raft.go": RAFT })).toEqual(["raft.ts"]);
});

test("imports outside the submission aren't followed", () => {
  const files = {
    "in/go.mod": "module m",
    "in/raft/raft.go": 'package raft\nimport "../../out"',
    "out/out.go": "package out",
  };
  expect(taken(files)).toEqual(["go.mod", "raft/raft.go"]);
});

test.each(["C", "example.com/other", "raftlab/host"])("importing %s is rejected with the line number", (path) => {
  expect(problemsOf(`package raft\nimport (\n"fmt"\n"${path}"\n)`)).toEqual([
    { file: "raft/raft.go", line: 4, text: expect.stringContaining(`imports "${path}"; a submission may import only`) },
  ]);
});

test("an import cycle is the student's error", () => {
  const files = [
    { name: "raft/raft.go", text: 'package raft\nimport "6.824/debug"' },
    { name: "debug/debug.go", text: 'package debug\nimport "6.824/raft"' },
  ];
  expect(planOf(files, "raft", WORLD).problems).toEqual([
    { file: "debug/debug.go", line: 2, text: 'imports "6.824/raft", which creates an import cycle' },
  ]);
});

test("a file without a package clause is left to the compiler", () => {
  expect(problemsOf("```go\npackage raft\n```")).toEqual([]);
});

test("//go:linkname is rejected", () => {
  expect(problemsOf("package raft\n//go:linkname a runtime.b\nvar a int")).toEqual([
    { file: "raft/raft.go", line: 2, text: "uses //go:linkname, which isn't allowed in a submission" },
  ]);
});

test("finds only the function bodies that run as goroutines", () => {
  const marked =
    "func (rf *Raft) a(x int) @{\ngo func(y int) @{}(x)\ngo rf.a(1)\ngo b()\n}\nfunc b() bool @{}\nfunc c() {}";
  const tokens = tokensOf(marked);
  const braces = goroutinesIn(tokensOf(marked.replaceAll("@", " ")), new Set(startedNames(tokens)));
  expect(braces.map(({ at }) => at - 1)).toEqual([...marked.matchAll(/@/g)].map(({ index }) => index));
});

test("only labgob's encoder gets the names of values", () => {
  const source =
    "func a() { e := labgob.NewEncoder(w)\ne.Encode(&rf.log[1:]) }\nfunc b() { e := json.NewEncoder(w)\ne.Encode(rf.x) }";
  const text = changed(source, namedValues(tokensOf(source))).replace(/\/\*line :2:\d+\*\//g, "");
  expect(text).toBe(source.replace("Encode(&", 'EncodeAs("log", &'));
});
