/** Tests the latency of sequential operations. */
import { scenario } from "raftlab/kit";
import { sequentialAppends } from "../../shared/operation-speed";

/** One client sends each append as soon as the previous one returns. */
export default scenario(
  "operations are fast",
  {
    plan: "time 150 appends that one client sends one after another.",
    points: 2,
    goals: ["failover"],
    servers: 3,
    classic: true,
    faults: ["disconnect"],
    measuresSpeed: true,
  },
  async (context) => {
    await sequentialAppends(context, 150);
  },
);
