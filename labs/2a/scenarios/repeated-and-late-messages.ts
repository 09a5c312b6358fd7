import { duplicating, reordering, scenario } from "raftlab/kit";
import { replaceLeaders } from "../../shared/cluster-steps";

/** Requests arrive twice and out of order. A duplicate must have no effect (Raft §5.5: RPCs are idempotent). */
export default scenario(
  "elections with duplicated and reordered messages",
  {
    plan: "cut off and reconnect four leaders in turn while messages arrive twice and out of order.",
    points: 5,
    goals: ["re-election"],
    servers: 5,
    network: { ...duplicating, longPpm: reordering.longPpm, longUs: reordering.longUs },
    faults: ["disconnect", "duplicate", "delay"],
  },
  (context) => replaceLeaders(context, { rounds: 4, restsUpToMs: 500 }),
);
