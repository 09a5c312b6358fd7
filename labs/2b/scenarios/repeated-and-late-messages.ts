import { duplicating, reliable, scenario } from "raftlab/kit";
import { anotherLeaderCommits } from "../../shared/change-of-leader";
import { storm } from "../../shared/changing-leaders";

/** Requests arrive twice and out of order while leaders change. */
export default scenario(
  "agreement with duplicated and reordered messages",
  {
    summary: "The test set out to submit commands and change leaders while messages arrived twice and out of order.",
    points: 4,
    goals: ["succession"],
    servers: 5,
    network: { ...duplicating, longPpm: 300_000, longUs: 400_000 },
    faults: ["disconnect", "duplicate", "delay"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    await storm(cluster, demands, 6);
    cluster.become(reliable);
    await demands.agree("set a");
    await anotherLeaderCommits(stage);
  },
);
