import { scenario } from "raftlab/kit";
import { shrinkTo } from "../../shared/members/changes";
import { nobodyGoesOnAlone } from "../../shared/members/probes";

/** A leader commits with a majority of the voters, however many other servers there are (dissertation §4.1). */
export default scenario(
  "from five voters to one",
  {
    plan: "remove one follower at a time, and switch each off.",
    points: 6,
    goals: ["agreement"],
    servers: 5,
    faults: ["crash", "disconnect"],
  },
  async (context) => {
    const { demands } = context;
    await shrinkTo(context, 2);
    await nobodyGoesOnAlone(context);
    await shrinkTo(context, 1);
    await demands.agree("set a");
  },
);
