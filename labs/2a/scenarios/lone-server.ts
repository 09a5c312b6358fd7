import { ELECTION_GRACE_MS, reliable, scenario } from "raftlab/kit";

/** A single server elects itself, because its own vote is a majority (Raft §5.2). */
export default scenario(
  "a cluster of one",
  { points: 3, goals: ["election"], servers: 1, network: reliable },
  async ({ demands }) => {
    await demands.calm(ELECTION_GRACE_MS);
  },
);
