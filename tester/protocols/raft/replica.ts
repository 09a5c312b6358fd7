/** What Raft demands of a submission, and which of its fields a picture shows. */
import type { ReplicaClass } from "../../engine/realm/entries";

export const replica: ReplicaClass = {
  file: "raft.ts",
  className: "Raft",
  field: "raft",
  /** Figure 2, the role under the names that are usual for it, and what a snapshot covers (Figure 13). */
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
