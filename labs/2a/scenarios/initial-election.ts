import { ELECTION_GRACE_MS, scenario } from "raftlab/kit";

/** A cluster elects a leader, and keeps it as long as nothing fails (Raft §5.2). */
export default scenario(
  "initial election",
  {
    plan: "wait for a leader, and check that it stays leader.",
    points: 2,
    goals: ["election"],
    servers: 3,
    classic: true,
  },
  async ({ demands }) => {
    await demands.calm(ELECTION_GRACE_MS);
  },
);
