/** The class that a Multi-Paxos submission must export, and the fields that diagrams show. */
import type { ReplicaClass } from "../../engine/runtime/entries";

export const replica: ReplicaClass = {
  file: "replica.ts",
  className: "Replica",
  field: "replica",
  fields: ["promised", "ballot", "decided", "isLeader", "nextSlot"],
  log: "",
  handlers: ["prepare", "accept", "decide"],
  others: { Raft: ["requestVote", "appendEntries"], "Viewstamped Replication": ["startViewChange", "doViewChange"] },
};
