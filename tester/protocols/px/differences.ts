/** The expectations of Raft's scenarios that don't apply to Multi-Paxos. */
import type { Differences } from "../../engine/cluster/protocol-differences";

export const differences: Differences = {
  ownTerms:
    "A ballot belongs to one server. Another server adopts it only by promising or accepting in that ballot, and a " +
    "heartbeat alone needn't cause either (Paxos Made Simple §2.2).",
  noOps: "A new leader fills slots that have no command with no-ops (Paxos Made Simple §3).",
};
