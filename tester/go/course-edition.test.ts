import { checkLabsSupported } from "../cli/course-numbers";
import { whyNotInEdition } from "../course/editions";
import { MemoryTree } from "../submission/memory-tree";
import { findSourceFolder } from "../submission/source-folder";
import { takeFiles } from "../submission/take";
import { courseEditionOf } from "./edition";

const olderRaft = (lab: string) => `import "6.5840/labrpc"\n// For ${lab}:\nSnapshotValid bool`;
const EDITIONS = {
  2023: courseEditionOf([{ name: "raft/raft.go", text: olderRaft("2D") }]),
  2024: courseEditionOf([{ name: "raft/raft.go", text: olderRaft("3D") }]),
  2025: courseEditionOf([{ name: "kvsrv1/server.go", text: "package kvsrv" }]),
};

function answerTo(year: keyof typeof EDITIONS, word: string): string {
  try {
    checkLabsSupported([word], "repo", EDITIONS[year]);
    return "runs";
  } catch (error) {
    return (error as Error).message;
  }
}

test.each<[keyof typeof EDITIONS, string, RegExp]>([
  [2025, "3a", /Run: make test-2a IMPL=repo$/],
  [2025, "3d", /Run: make test-2d /],
  [2025, "3", /Run: make test-2 /],
  [2025, "4a", /^runs$/],
  [2024, "4b", /Run: make test-3b /],
  [2024, "3a", /^runs$/],
  [2023, "4b", /no grade\. raftlab doesn't support MapReduce, .* the shard labs before 2025\.$/],
])("responds to a student on the %i edition who requests %s", (year, word, answer) => {
  expect(answerTo(year, word)).toMatch(answer);
});

test.each([
  ["cfg := tester.MakeConfig(t, 1, reliable, kvsrv.StartKVServer)", false],
  ["// cfg := tester.MakeConfig(t, 3, reliable, kvraft.StartKVServer)", false],
  ["cfg := tester.MakeConfig(t, 3, reliable, kvraft.StartKVServer)", true],
  ['cfg := tester.MakeConfig(t, 3, reliable, "kvraft1d", []string{})', true],
])("a shard tester with %s leaves Lab 5 ungraded: %s", (line, isExtended) => {
  const tree = new MemoryTree({
    "src/raft1/raft.go": 'package raft\nimport "6.5840/tester1"',
    "src/shardkv1/client.go": "package shardkv",
    "src/shardkv1/test.go": `package shardkv\nimport "testing"\nfunc MakeTest(t *testing.T) {\n${line}\n}`,
  });
  const edition = courseEditionOf(takeFiles(tree, findSourceFolder(tree, "raft").folder).files);
  expect(whyNotInEdition(edition, "5a")?.includes("replicated store") ?? false).toBe(isExtended);
  expect(whyNotInEdition(edition, "4b")).toBeUndefined();
});
