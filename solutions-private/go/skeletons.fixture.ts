/** Writes the Go reference with the names and the folders of other courses' skeletons. */
import { stageFiles } from "../../tester/grade/candidate/stage";
import { changed, changedReference } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";

type Files = { name: string; text: string }[];

const RAFT = "raft/raft.go";
const SNAPSHOT = "raft/snapshot.go";
const SERVER = "kvraft/server.go";

/** Removes the interface for snapshots, and gives a message only a command and its `Index`. */
const WITH_INDEX: GoChange[] = [
  [RAFT, "\tCommandValid bool\n", ""],
  [RAFT, "\tCommandIndex int\n", "\tIndex int\n"],
  [RAFT, "\tSnapshotValid bool\n", "\tUseSnapshot bool\n"],
  [RAFT, "SnapshotValid: true", "UseSnapshot: true"],
  [RAFT, "CommandValid: true, ", ""],
  [RAFT, "CommandIndex: rf", "Index: rf"],
  [SNAPSHOT, ") Snapshot(", ") Compact("],
  [SNAPSHOT, "Save(state.Bytes(), rf.snapshot)", "SaveRaftState(state.Bytes())"],
];

/**
 * Both courses' testers accept these: a first term of −1, the placeholder at index 0 on applyCh, and whole logs in each
 * message.
 */
export const LOOSE: GoChange[] = [
  [RAFT, "\trf.committed = sync", "rf.currentTerm = -1\nrf.committed = sync"],
  [RAFT, "\tgo rf.applier()\n", "go func() { applyCh <- ApplyMsg{Command: 0}; rf.applier() }()\n"],
  ["raft/replication.go", "type AppendEntriesArgs struct {", "type AppendEntriesArgs struct {\nAll []LogEntry"],
  ["raft/replication.go", "AppendEntriesArgs{", "AppendEntriesArgs{append([]LogEntry(nil), rf.log...), "],
  [RAFT, "LogEntry{rf.currentTerm, command}", "LogEntry{rf.currentTerm, command.(int)}"],
];

function renamed(files: Files, names: Record<string, string>): Files {
  const inText = (text: string): string =>
    Object.entries(names).reduce((all, [from, to]) => all.replaceAll(from, to), text);
  return files.map(({ name, text }) => ({ name, text: inText(text) }));
}

const below = (folder: string, files: Files): Files =>
  files.map(({ name, text }) => ({ name: `${folder}/${name}`, text }));

/** Raft is in the tree of assignment 4. That of assignment 5 has the store, and an empty Raft. */
export function writePrinceton(folder: string, changes: readonly GoChange[] = []): string {
  const files = renamed(changedReference([...WITH_INDEX, [SERVER, "rf.Snapshot(", "rf.Compact("], ...changes]), {
    '"6.5840/labgob"': 'labgob "encoding/gob"',
    "6.5840": "src",
    "package kvraft": "package raftkv",
    "*KVServer": "*RaftKV",
    "&KVServer": "&RaftKV",
    "type KVServer": "type RaftKV",
    '"KVServer.': '"RaftKV.',
    "message.CommandIndex": "message.Index",
    "message.SnapshotValid": "message.UseSnapshot",
  });
  const without = (name: string): Files => files.filter((file) => !file.name.startsWith(name));
  const store = [...without("raft/"), { name: RAFT, text: "package raft\n" }];
  stageFiles([...below("assignment4/src", without("kvraft/")), ...below("assignment5/src", store)], folder);
  return folder;
}

const WITHOUT_PERSISTER: GoChange[] = [
  [RAFT, "persister *Persister, ", ""],
  [RAFT, "persister: persister, ", ""],
  [RAFT, "GetState() (int, bool)", "GetState() (int, int, bool)"],
  [RAFT, "return rf.currentTerm, rf.role", "return rf.me, rf.currentTerm, rf.role"],
  [RAFT, "\trf.readPersist()\n", "println(peers[me].String())\n"],
  [RAFT, "\tpersister *Persister\n", "persister *nowhere\n"],
  [
    "raft/nowhere.go",
    "",
    `package raft
    type nowhere struct{}
    func (*nowhere) SaveRaftState([]byte) {}
    func (*nowhere) ReadRaftState() []byte { return nil }
    func (*nowhere) ReadSnapshot() []byte { return nil }`,
  ],
];

const CMU_NAMES = {
  "func Make(": "func NewPeer(",
  ") Start(": ") PutCommand(",
  ") Kill(": ") Stop(",
  ApplyMsg: "ApplyCommand",
};

export function writeCmu(
  folder: string,
  changes: readonly GoChange[] = [],
  names: Record<string, string> = CMU_NAMES,
): string {
  const raft = changedReference([...WITH_INDEX, ...WITHOUT_PERSISTER]).filter(({ name }) => name.startsWith("raft/"));
  const imports = {
    '"6.5840/labgob"': 'labgob "encoding/gob"',
    "6.5840/labrpc": "github.com/cmu440/rpc",
    "labrpc.": "rpc.",
  };
  stageFiles(below("src/github.com/cmu440", renamed(changed(raft, changes), { ...imports, ...names })), folder);
  return folder;
}

/** Saves each snapshot inside a struct, and delivers it after a restart. MIT's tester of 2021 accepts that. */
export const WRAPS_SNAPSHOTS: GoChange[] = [
  [SNAPSHOT, "Save(state.Bytes(), rf.snapshot)", "Save(state.Bytes(), rf.wrapped())"],
  [SNAPSHOT, "rf.persister.ReadSnapshot()", "unwrapped(rf.persister.ReadSnapshot())"],
  [RAFT, "rf.commitIndex, rf.lastApplied = rf.lastIncludedIndex, ", "rf.commitIndex = "],
  [
    "raft/wrap.go",
    "",
    `package raft
    import "encoding/json"
    type saved struct { Index int; Data []byte }
    func (rf *Raft) wrapped() (data []byte) {
      if rf.snapshot != nil { data, _ = json.Marshal(saved{rf.lastIncludedIndex, rf.snapshot}) }
      return data
    }
    func unwrapped(data []byte) []byte { var own saved; json.Unmarshal(data, &own); return own.Data }`,
  ],
];
