/** The class that a Viewstamped Replication submission must export, and the fields that diagrams show. */
import type { ReplicaClass } from "../../engine/runtime/entries";

export const replica: ReplicaClass = {
  file: "replica.ts",
  className: "Replica",
  field: "replica",
  /** The usual names for a replica's state (§4, Figure 2). */
  fields: [
    "status",
    "view",
    "viewNumber",
    "lastNormalView",
    "opNumber",
    "commitNumber",
    "checkpointNumber",
    "checkpointOp",
  ],
  log: "log",
  handlers: ["startViewChange", "doViewChange"],
  others: { Raft: ["requestVote", "appendEntries"] },
};
