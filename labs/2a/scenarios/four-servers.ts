import { ELECTION_GRACE_MS } from "../../../tester/engine/cluster/bounds";
import { reliable } from "../../../tester/engine/net/profile";
import { anotherLeads } from "../../shared/change-of-leader";
import { scenario } from "../../../tester/course/scenario";

/**
 * Half of an even cluster is no majority: split two and two, nobody new may lead (Raft §5.2).
 */
export default scenario(
  "an even cluster split in half",
  {
    points: 5,
    shows: ["re-election"],
    servers: 4,
    network: reliable,
    promises: ["disconnect", "partition"],
  },
  async (stage) => {
    const { cluster, demands } = stage;
    const leader = await demands.leader();
    const [mate, ...others] = cluster.except(leader);
    cluster.partition([leader, mate], others);
    await demands.noLeader(others, ELECTION_GRACE_MS);
    cluster.disconnect(leader);
    await demands.noLeader([mate], ELECTION_GRACE_MS);
    cluster.heal();
    await anotherLeads(stage);
    await demands.calm(ELECTION_GRACE_MS);
  },
);
