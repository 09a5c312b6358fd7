/** Writes the reference for the Go course's 2025 and 2026 labs, optionally with changes, as a student's repository. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { stageFiles } from "../../../tester/grade/candidate/stage";
import { changed, writeEdition } from "../forms.fixture";
import type { GoChange } from "../wrong-forms";

const REFERENCE = join(kitRoot(), "solutions-private", "go", "versioned");

export const YEARS = [2025, 2026] as const;
export type Year = (typeof YEARS)[number];

export const LAB_PARTS = ["1a", "1b", "4a", "4b", "4c", "5a", "5b", "5c"];

const SERVICES = "[]tester.IService";
const RAFT_KILL = `// Kill stops the peer.
func (rf *Raft) Kill() {
\trf.mu.Lock()
\tdefer rf.mu.Unlock()
\trf.killed, rf.role = true, follower
\trf.committed.Signal()
}`;

/**
 * In 2025, a killed Raft closes `applyCh`, which stops the layer above it. In 2026, the tester kills the server's
 * process.
 */
const RAFT_CHANGES: Record<Year, readonly GoChange[]> = {
  2025: [["raft/raft.go", "applier() {\n", "applier() {\n\tdefer close(rf.applyCh)\n"]],
  2026: [["raft/raft.go", RAFT_KILL, ""]],
};

const REPLICA_KILL = `// Kill has nothing to stop: the tester kills Raft, and that ends the layer.
func (kv *KVServer) Kill() {}`;

const newServer = (start: string): string => `// NewServer starts the replica of a server's process.
func NewServer(_ *tester.TesterClnt, servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister) []any {
\treturn ${start}(servers, gid, me, persister, tester.MaxRaftState)
}`;

const LEADER = `// Leader returns the index of the server that answered last.
func (ck *Clerk) Leader() int {
\treturn ck.finder.Leader()
}`;

const GET_CLERK = `// GetClerk returns the clerk of a group, if this clerk has asked that group.
func (ck *Clerk) GetClerk(gid tester.Tgid) (*shardgrp.Clerk, bool) {
\tgroup, ok := ck.groups[gid]
\treturn group, ok
}`;

const STAFF_SWITCH =
  "// useRaftStateMachine lets the course's staff put in another Raft.\nvar useRaftStateMachine bool\n\n";

const TO_2026: readonly GoChange[] = [
  ["kvsrv1/server.go", "func StartKVServer(", "func StartKVServer(_ *tester.TesterClnt, "],
  ["kvsrv1/server.go", "\n// Kill has nothing to stop.\nfunc (kv *KVServer) Kill() {}\n", ""],
  ["kvraft1/rsm/rsm.go", STAFF_SWITCH, ""],
  ["kvraft1/rsm/rsm.go", "!useRaftStateMachine", "!tester.UseRaftStateMachine"],
  ["kvraft1/server.go", REPLICA_KILL, newServer("StartKVServer")],
  ["kvraft1/client.go", "// Get ", `${LEADER}\n\n// Get `],
  ["shardkv1/shardgrp/server.go", REPLICA_KILL, newServer("StartServerShardGrp")],
  ["shardkv1/shardgrp/client.go", "// Get ", `${LEADER}\n\n// Get `],
  ["shardkv1/client.go", "// Get ", `${GET_CLERK}\n\n// Get `],
];

/**
 * Writes `src/` with the services and the reference's Raft, but without the course's own files, and returns `folder`.
 * @param changes use paths relative to this folder, and apply to the 2025 text
 * @throws Error if a change doesn't apply exactly once
 */
export function writeRepository(year: Year, folder: string, changes: readonly GoChange[] = []): string {
  const names = readdirSync(REFERENCE, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.(go|mod)$/.test(name),
  );
  const reference = names.map((name) => ({ name, text: readFileSync(join(REFERENCE, name), "utf8") }));
  const files =
    year === 2025
      ? changed(reference, changes)
      : changed(reference, [...changes, ...TO_2026]).map(({ name, text }) => ({
          name,
          text: text.replaceAll(SERVICES, "[]any"),
        }));
  writeEdition(2025, folder, RAFT_CHANGES[year]);
  stageFiles(files, join(folder, "src"));
  return folder;
}
