import { reliable, scenario, type NetworkProfile } from "raftlab/kit";

/** Links on which a round trip takes about as long as the time between two heartbeats. */
const slowLinks: NetworkProfile = { ...reliable, name: "slow", minUs: 30_000, maxUs: 60_000, isSlow: true };

/**
 * The longer a request for a vote takes, the more often a second server runs before it arrives. Only timeouts that are
 * spread widely, and drawn anew each time, still elect a leader in time (Raft §5.2, §9.3).
 */
export default scenario(
  "many failovers on slow links",
  {
    plan: "delay all messages by 30 to 60 ms, pause the leader 100 times or more, and count the slow failovers.",
    points: 3,
    goals: ["re-election"],
    servers: 3,
    network: slowLinks,
    faults: ["pause", "partition", "delay"],
    judgesRate: true,
  },
  ({ demands }) => demands.failovers(200),
);
