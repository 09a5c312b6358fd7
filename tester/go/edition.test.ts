import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { whyNotInEdition } from "../course/editions";
import type { RoleInterface } from "../engine/runtime/entries";
import { noteEditions } from "../grade/class/language-notes";
import type { StagedSubmission } from "../grade/candidate/staged-submission";
import { stageFiles } from "../grade/candidate/stage";
import { noListener } from "../grade/listener";
import type { SubmittedFile } from "../submission/file-selection";
import { courseEditionOf, findRaftFolder, detectSkeleton, chooseTarget } from "./edition";

const filesOf = (texts: Record<string, string>): SubmittedFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, text }));

const SNAPSHOTS = "SnapshotValid bool; func (rf *Raft) Snapshot() {}";
const METHODS = "func (rf *Raft) GetState() {}; func (rf *Raft) Start() {}; func Make() {}";
const PRINCETON = `import "src/labrpc"; type ApplyMsg struct { Command interface{}; Index int }; ${METHODS}`;
const CMU = `import "github.com/cmu440/rpc"; type ApplyCommand struct { Index int; Command any }
  func NewPeer() {}; func (rf *Raft) PutCommand() {}; func (rf *Raft) GetState() {}`;

test.each([
  ["of 2020", { "raft/raft.go": `import "../labrpc"\n${SNAPSHOTS}` }],
  ["of 2020", { "raft/raft.go": 'import "6.824/labrpc"; type ApplyMsg struct { Index, CommandIndex int }' }],
  ["of 2021", { "raft/raft.go": 'import "6.824/labrpc"', "raft/apply.go": SNAPSHOTS }],
  ["of 2021", { "raft/raft.go": `// import "../labrpc"\n/* "6.5840/tester1" */ s = "//"; ${SNAPSHOTS}` }],
  ["of 2021", { "raft/raft.go": `import "6.5840/labrpc"; CondInstallSnapshot; ${SNAPSHOTS}` }],
  ["of 2021", { "kvraft/server.go": 'import "6.824/raft"' }],
  ["of 2022", { "raft/raft.go": SNAPSHOTS, "raft/config.go": 'import "testing"; ingestSnap; CondInstallSnapshot' }],
  ["of 2023", { "raft/raft.go": SNAPSHOTS, "raft/config.go": 'import "testing"; ingestSnap' }],
  ["of 2023", { "raft/raft.go": SNAPSHOTS, "kvsrv1/client.go": 'import "6.5840/tester1"' }],
  ["of 2024", { "raft/raft.go": 'import "6.5840/labrpc" // Your code here (3A)' }],
  ["of 2025", { "raft1/raft.go": 'import tester "6.5840/tester1"' }],
  ["of 2025", { "kvsrv1/server.go": "package kvsrv" }],
  [
    "of 2025",
    { "raft1/raft.go": 'import "6.5840/tester1"; raftapi.ApplyMsg', "kvraft1/kv.go": "type RaftKV struct{}" },
  ],
  ["of 2023", { "kvraft/server.go": 'import "6.5840/raft"; type KVServer struct{}; type RaftKV struct{}' }],
  ["Princeton", { "raft/raft.go": `${PRINCETON}; var CommandIndex int` }],
  ["Princeton", { "kvraft/server.go": "type RaftKV struct{}" }],
  ["CMU", { "raft/raft.go": CMU }],
])("the skeleton is that %s for %j", (title, texts) => {
  expect(detectSkeleton(filesOf(texts)).title).toContain(title);
});

test.each([
  ["2a 2b", CMU],
  ["2a 2b 2c 3a", PRINCETON],
  ["2a 2b 2c 2d 3a 3b", `${PRINCETON}; ${SNAPSHOTS}`],
  ["2a 2b 2c 3a 3b", PRINCETON.replace("Index", "CommandIndex")],
  ["", PRINCETON.replace("Index", "Position")],
])("the lab parts %j get a grade for %s", (labs, text) => {
  const edition = courseEditionOf([{ name: "raft/raft.go", text }]);
  const all = ["1a", "2a", "2b", "2c", "2d", "3a", "3b", "4a", "5a"];
  expect(all.filter((lab) => whyNotInEdition(edition, lab) === undefined).join(" ")).toBe(labs);
});

test("a Raft without Snapshot is still tested in 2D if the submitted tester calls that method", () => {
  const raft = { "raft/raft.go": PRINCETON.replace("Index", "CommandIndex") };
  const tester = {
    "raft/config.go": 'import "testing"; if m.SnapshotValid {}; rf.Snapshot(m.CommandIndex, w.Bytes())',
  };
  expect(whyNotInEdition(courseEditionOf(filesOf(raft)), "2d")).toContain("has no Snapshot method");
  expect(whyNotInEdition(courseEditionOf(filesOf({ ...raft, ...tester })), "2d")).toBeUndefined();
});

test("the message for an unknown skeleton names what was found and what was expected", () => {
  const text = 'import "net/rpc"; func (n *Node) Propose() {}; func NewNode() {}; func (n *Node) GetState() {}';
  expect(chooseTarget("raft", [{ name: "raft/raft.go", text }])).toEqual({
    gap: expect.stringMatching(
      /has NewNode, Propose, GetState\..* lacks Make, Start, ApplyMsg, an import of labrpc\./,
    ) as string,
  });
});

test("a store without a Raft gets no grade only in a course that supplies one", () => {
  const targetFor = (store: string) =>
    chooseTarget(
      { name: "kv" } as RoleInterface,
      filesOf({ "raft/raft.go": "package raft", "kvraft/server.go": store }),
    );
  expect(targetFor("type RaftKV struct{}")).toEqual({ gap: expect.stringContaining("--replica") as string });
  expect(targetFor("type KVServer struct{}")).toEqual({ target: "kv" });
});

test("the helpers beside a stub aren't taken for a Raft", () => {
  const files = filesOf({
    "raft/raft.go": "package raft",
    "raft/util.go": "func DPrintf() {}; func Min() {}; func (t topic) String() string {}",
    "kvraft/server.go": "type RaftKV struct{}",
  });
  expect(chooseTarget({ name: "kv" } as RoleInterface, files)).toEqual({
    gap: expect.stringContaining("--replica") as string,
  });
  expect(courseEditionOf(files).title).toBe("Princeton COS 418");
});

test.each([
  ["raft", ["draft/raft.go", "raft/raft.go"]],
  ["mine", ["mine/raft.go"]],
  ["raft1", ["kvsrv1/server.go"]],
  ["labs/raft1", ["labs/kvsrv1/lock/lock.go", "labs/kvsrv1/server.go"]],
])("the Raft folder is %s for the files %j", (folder, names) => {
  expect(findRaftFolder(names.map((name) => ({ name, text: "" })))).toBe(folder);
});

const TABLE = { classes: {}, receiver: "KVServer", methods: {}, fields: {} };

test.each([
  ["raft", "raft1", { target: "raft" }],
  [{ name: "kv" }, "raft", { target: "kv" }],
  [{ name: "kv" }, "raft1", { gap: expect.stringContaining("has no package kvraft") as string }],
  [{ name: "store", languages: { go: TABLE } }, "raft1", { target: TABLE }],
  [
    { name: "store", languages: { go: TABLE } },
    "raft",
    { gap: expect.stringContaining("no package for this lab") as string },
  ],
  [{ name: "queue" }, "raft1", { gap: expect.stringContaining("doesn't support this lab in Go") as string }],
] as const)("resolves the role %j for the folder %s", (role, folder, found) => {
  expect(chooseTarget(role as RoleInterface, [{ name: `${folder}/raft.go`, text: "package raft" }])).toEqual(found);
});

test("grade names the submissions whose skeleton differs from that of the class", () => {
  const folder = mkdtempSync(join(tmpdir(), "raftlab-editions-"));
  const stagedSubmissions = Object.entries({ ada: CMU, bob: CMU, eve: PRINCETON }).map(([name, text]) => {
    stageFiles([{ name: "raft/raft.go", text: `package raft\n${text}` }], join(folder, name));
    return { name, impl: join(folder, name) } as StagedSubmission;
  });
  const notes: string[] = [];
  noteEditions(stagedSubmissions, ["2a"], { ...noListener, note: (text) => notes.push(text) });
  rmSync(folder, { recursive: true });
  expect(notes.filter((note) => note.startsWith("Check"))).toEqual([
    "Check that your course allows this skeleton. It is used by eve.",
  ]);
});

test.each(["6a", "6b"])("Go has no lab part %s", (lab) => {
  expect(whyNotInEdition(courseEditionOf(filesOf({ "raft/raft.go": PRINCETON })), lab)).toBe(
    "This lab part doesn't exist in Go, so there is no grade.",
  );
});
