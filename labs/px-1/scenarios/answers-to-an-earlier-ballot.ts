import { elect, reliable, scenario } from "raftlab/kit";

/** By then everybody who hears a proposal has answered it, ms. */
const ANSWERED_MS = 10;

/** Within so long a leader that is reachable again hears of a higher ballot, ms: a heartbeat of 200 ms, and slack. */
const PRE_EMPTED_WITHIN_MS = 250;

/**
 * Two of five have accepted a command, and the answer is on its way when its leader is replaced. That leader wins again with
 * a higher ballot and proposes the command once more, to one other server. Now the old answer arrives. It counts for the old
 * ballot alone: a command with a ballot between the two may still win the slot (Paxos Made Simple §2.2). The schedule is
 * steered.
 */
export default scenario(
  "answers to proposals of an earlier ballot",
  {
    points: 4,
    shows: ["succession"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "partition", "hold", "pause"],
  },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    const leader = await demands.leader();
    const [mate, ...others] = cluster.dice.shuffle(cluster.except(leader));
    const answers = cluster.hold({ from: mate, to: leader });
    cluster.partition([leader, mate], others);
    await demands.tryAt(leader, cluster.command("proposed twice"));
    await cluster.sleep(cluster.dice.int(5, 150));
    answers.close();

    // Another leader has a command for the same slot, and nobody hears of it yet.
    cluster.disconnect(leader, mate);
    const rival = await demands.leader();
    cluster.disconnect(rival);
    await demands.tryAt(rival, cluster.command("of the ballot between"));

    // The first one is pre-empted, and leads again. From then on, its proposals reach a single server.
    const [helper, witness] = others.filter((id) => id !== rival);
    cluster.heal();
    cluster.disconnect(rival);
    const leads = (): boolean => cluster.server(leader).isLeader;
    await cluster.reach("the first leader is pre-empted", () => !leads(), PRE_EMPTED_WITHIN_MS);
    const unheard = cluster.hold({ from: leader, to: [mate, witness], part: "request", where: leads });
    await elect(cluster, leader);
    await cluster.sleep(ANSWERED_MS);
    cluster.release(answers);
    await cluster.sleep(ANSWERED_MS);

    cluster.heal();
    cluster.disconnect(leader, helper);
    cluster.release(unheard);
    await demands.agree("with the ballot between");
    cluster.heal();
    await demands.agree("by all");
  },
);
