import { scenario } from "raftlab/kit";

/**
 * Replaces the leader a hundred times, and up to a thousand times if that leaves a doubt. Nearly every failover must
 * end within the time limit (Raft §5.2, §9.3).
 */
export default scenario(
  "many failovers",
  {
    plan: "pause the leader 100 times or more, and count how often a new one takes too long.",
    points: 3,
    goals: ["re-election"],
    servers: 3,
    faults: ["pause", "partition"],
    judgesRate: true,
  },
  ({ demands }) => demands.failovers(1_000),
);
