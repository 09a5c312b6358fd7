/** If two configurations differ by two servers, their majorities may not overlap (dissertation §4.1). */
import { goal, scenario, type NodeId } from "raftlab/kit";
import { offer, readyLeader, shrinkTo, toggled } from "../../shared/members/changes";
import { twoVotersGoOn } from "../../shared/members/probes";

const isOffered = goal("a leader is offered changes of two servers");

export default scenario(
  "a change of two servers is refused",
  {
    plan: "offer the leader every change of two or more servers.",
    points: 4,
    goals: ["agreement", isOffered],
    servers: 5,
    faults: ["crash", "disconnect"],
  },
  async (context) => {
    const { cluster } = context;
    await shrinkTo(context, 3);
    const leader = await readyLeader(context);
    const subsets = cluster.servers.reduce<NodeId[][]>((sets, id) => sets.flatMap((set) => [set, [...set, id]]), [[]]);
    for (const voters of subsets.filter((set) => set.length > 0 && toggled(cluster.voters, ...set).length > 1))
      await offer(context, leader, voters);
    cluster.mark(isOffered.name, cluster.server(leader).isLeader);
    await twoVotersGoOn(context);
  },
);
