import { ARRIVAL_MS, committed, reliable, scenario } from "raftlab/kit";

/** From a command to its commit over healthy links, ms: well below a backup's patience. */
const COMMIT_WITHIN_MS = 20;

/** A new primary is there within this, ms, where two replicas are enough for it. */
const PRIMARY_WITHIN_MS = 5_000;

/** Word of the primary arrives within this, ms. */
const HEARD_WITHIN_MS = 500;

/**
 * A hole of the paper (VR §5.2; found by Vanlightly's TLA+ specification). An operation is committed, and two views later its
 * holder hears of the latest one, and asks for the state. If it cuts its own log for that, and the answer never comes, it
 * goes into the next view change with a short log of a late view, which wins. Steering only: in a right program the
 * operation stays.
 */
export default scenario(
  "a log is needed until the new one is there",
  { points: 8, shows: ["succession"], servers: 3, network: reliable, promises: ["disconnect", "hold", "lose"] },
  async ({ cluster, demands }) => {
    await demands.agree("before");
    const first = await demands.leader();
    const second = (first + 1) % cluster.size;
    const [third] = cluster.except(first, second);
    const leads = (id: number, mark: string): Promise<boolean> =>
      cluster.reach(mark, () => cluster.server(id).isLeader, PRIMARY_WITHIN_MS);

    // Committed by two, and only the primary knows.
    cluster.disconnect(third);
    const command = cluster.command("committed by two");
    const taken = await demands.tryAt(first, command);
    const agreed = await committed(cluster, first, taken, COMMIT_WITHIN_MS);
    cluster.disconnect(first);

    // The second view has it, and nothing more is committed there.
    const answers = cluster.hold({ from: third, to: second, part: "answer" });
    cluster.reconnect(third);
    await leads(second, "the second view begins");
    cluster.disconnect(second);

    // The third view has it, too. The first primary helps to begin it, and doesn't hear that it has begun.
    cluster.reconnect(first);
    await leads(third, "the third view begins");
    cluster.disconnect(first);

    // The second primary isn't told that the third view begins; then it hears of it, and asks in vain.
    const beginning = cluster.hold({ from: third, to: second, part: "request" });
    cluster.reconnect(second);
    await cluster.sleep(ARRIVAL_MS);
    beginning.drop();
    const heard = cluster.capture({ from: third, to: second, part: "request" });
    await cluster.reach("the second primary hears of the third view", () => heard.seen.length > 0, HEARD_WITHIN_MS);
    await cluster.sleep(ARRIVAL_MS);
    cluster.disconnect(third);
    answers.drop();

    cluster.reconnect(first);
    await demands.agree("by the first two");
    cluster.heal();
    await demands.agree("by all");
    if (agreed !== undefined) demands.holds(agreed.index, command);
  },
);
