/** The expectations of Raft's scenarios that don't apply to Viewstamped Replication. */
import type { Differences } from "../../engine/cluster/protocol-differences";

export const differences: Differences = {
  forgets:
    "A replica keeps its log only in memory, and gets it from the others after a crash: at most f of 2f + 1 replicas may " +
    "have lost it at any time (VR §4.3).",
  takesTurns:
    "The primary of view v is replica v mod n: if the next k primaries are down, it takes k + 1 timeouts to get past them " +
    "(VR §4, §4.2).",
};
