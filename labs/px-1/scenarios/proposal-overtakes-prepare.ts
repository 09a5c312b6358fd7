import { committed, reliable, scenario } from "raftlab/kit";

/** Time to elect a new leader, or to decide its command: the full time limit from the handout. */
const DECIDED_WITHIN_MS = 5_000;

/**
 * An acceptor gets a new leader's proposal before it has seen that ballot's prepare request. Accepting a proposal implies a
 * promise. So when the former leader's proposal for the same slot finally arrives, it must not replace the accepted one (Paxos
 * Made Simple §2.2, P1a).
 */
export default scenario(
  "a proposal overtakes its prepare request",
  { points: 4, goals: ["succession"], servers: 5, network: reliable, promises: ["hold", "partition", "disconnect"] },
  async ({ cluster, demands }) => {
    await demands.agree("set a");
    const former = await demands.leader();
    const [acceptor, ...others] = cluster.dice.shuffle(cluster.except(former));
    const late = cluster.hold({ from: former, to: acceptor, part: "request" });
    await demands.tryAt(former, cluster.command("set b"));
    await cluster.sleep(cluster.dice.int(2, 150));
    late.close();

    // The others elect a leader. The acceptor doesn't learn of it until that leader proposes a command.
    cluster.disconnect(former);
    const before = cluster.server(former).term;
    const unheard = cluster.hold({ to: acceptor, part: "request" });
    const leads = (): number | undefined =>
      others.find((id) => cluster.server(id).isLeader && cluster.server(id).term > before);
    await cluster.reach("the others elect a leader", () => leads() !== undefined, DECIDED_WITHIN_MS);
    unheard.close();
    const leader = leads();
    if (leader !== undefined) {
      const [mate, away] = cluster.dice.shuffle(others.filter((id) => id !== leader));
      cluster.partition([leader, acceptor, mate], [away], [former]);
      const taken = await demands.tryAt(leader, cluster.command("set c"));
      await committed(cluster, leader, taken, DECIDED_WITHIN_MS);
      cluster.heal();
      cluster.disconnect(leader, mate);
      cluster.release(late);
      await cluster.sleep(2);
    }
    cluster.release(unheard);
    await demands.agree("set d");
    cluster.heal();
    await demands.agree("set e");
  },
);
