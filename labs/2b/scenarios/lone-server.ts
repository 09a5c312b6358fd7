import { scenario } from "raftlab/kit";

/** A single server commits on its own (Raft §5.3). */
export default scenario(
  "a cluster of one commits on its own",
  {
    plan: "commit five commands on a single server.",
    points: 2,
    goals: ["agreement"],
    servers: 1,
  },
  async ({ demands }) => {
    for (let index = 1; index <= 5; index++) demands.at(index, await demands.agree("set a"));
  },
);
