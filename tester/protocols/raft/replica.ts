/** The class that a Raft submission must export, and the fields that diagrams show. */
import type { ReplicaClass } from "../../engine/runtime/entries";

export const replica: ReplicaClass = {
  file: "raft.ts",
  className: "Raft",
  field: "raft",
  /** The state in Figure 2, the usual names for the role, and the snapshot's last index and term (Figure 13). */
  fields: [
    "currentTerm",
    "votedFor",
    "commitIndex",
    "lastApplied",
    "nextIndex",
    "matchIndex",
    "role",
    "state",
    "status",
    "lastIncludedIndex",
    "lastIncludedTerm",
    "snapshotIndex",
    "snapshotTerm",
  ],
  log: "log",
  handlers: ["requestVote", "appendEntries"],
  others: { "Viewstamped Replication": ["startViewChange", "doViewChange"] },
};
