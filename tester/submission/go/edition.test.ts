import type { RoleInterface } from "../../engine/realm/entries";
import type { SubmittedFile } from "../taken";
import { editionOf, raftFolderIn, targetOf } from "./edition";

const filesOf = (texts: Record<string, string>): SubmittedFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, text }));

test.each([
  [2020, { "raft/raft.go": 'import "../labrpc"\nSnapshotValid bool' }],
  [2020, { "raft/raft.go": 'import "6.824/labrpc"' }],
  [2021, { "raft/raft.go": 'import "6.824/labrpc"', "raft/apply.go": "SnapshotValid bool" }],
  [2021, { "raft/raft.go": "SnapshotValid bool", "kvsrv1/client.go": 'import "6.5840/tester1"' }],
  [2021, { "raft/raft.go": '// import "../labrpc"\n/* "6.5840/tester1" */ s = "//"; SnapshotValid bool' }],
  [2025, { "raft1/raft.go": 'import tester "6.5840/tester1"' }],
  [2021, { "kvraft/server.go": 'import "6.824/raft"' }],
  [2025, { "kvsrv1/server.go": "package kvsrv" }],
])("the edition is %i for %j", (edition, texts) => {
  expect(editionOf(filesOf(texts))).toBe(edition);
});

test.each([
  ["raft", ["draft/raft.go", "raft/raft.go"]],
  ["mine", ["mine/raft.go"]],
  ["raft1", ["kvsrv1/server.go"]],
  ["labs/raft1", ["labs/kvsrv1/lock/lock.go", "labs/kvsrv1/server.go"]],
])("the Raft folder is %s for the files %j", (folder, names) => {
  expect(raftFolderIn(names.map((name) => ({ name, text: "" })))).toBe(folder);
});

const TABLE = { classes: {}, receiver: "KVServer", methods: {}, fields: {} };

test.each([
  ["raft", 2020, { target: "raft" }],
  ["raft", 2025, { target: "raft" }],
  [{ name: "kv" }, 2021, { target: "kv" }],
  [{ name: "kv" }, 2025, { gap: expect.stringContaining("up to 2024") as string }],
  [{ name: "store", languages: { go: TABLE } }, 2025, { target: TABLE }],
  [
    { name: "store", languages: { go: TABLE } },
    2021,
    { gap: expect.stringContaining("needs the 2025 edition") as string },
  ],
  [{ name: "queue" }, 2025, { gap: expect.stringContaining("doesn't support this lab in Go") as string }],
] as const)("resolves the role %j in the %i edition", (role, edition, found) => {
  expect(targetOf(role as RoleInterface, edition, [])).toEqual(found);
});
