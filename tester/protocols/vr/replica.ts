/** What Viewstamped Replication demands of a submission, and which of its fields a picture shows. */
import type { ReplicaClass } from "../../engine/realm/entries";

export const replica: ReplicaClass = {
  file: "replica.ts",
  className: "Replica",
  field: "replica",
  /** The state at a replica (§4, Figure 2), under the names that are usual for it. */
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
