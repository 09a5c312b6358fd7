import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";

/** A single server elects itself, because its own vote is a majority (Raft §5.2). */
export default scenario(
  "a cluster of one",
  {
    plan: "start a single server, and wait for it to become leader and stay leader.",
    points: 3,
    goals: ["election"],
    servers: 1,
  },
  async ({ demands }) => {
    await demands.calm(ELECTION_GRACE_MS);
  },
);
