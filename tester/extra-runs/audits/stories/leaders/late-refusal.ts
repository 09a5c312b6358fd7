/** A story in which a candidate's votes arrive right after a refusal from a later term, which another server leads. */
import type { Hold } from "../../../../engine/cluster/verbs";
import type { Delivery, RunView } from "../../../../laws/goals/run-view";
import { lateDeliveries } from "../../../scripting/deliveries";
import { SAVED_MS } from "../../../../engine/faults/steering";
import { goal, HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type ScriptContext, type Story } from "../../../scripting/kit";

export const lateRefusal: Story = {
  name: "late-refusal",
  summary: "let a candidate get its votes just after a refusal from a later term",
  family: "old messages",
  goals: [goal("a candidate gets a held answer after one from a later term", hasLateAnswerAfterRefusal)],
  audits: { elections: [["silence"]], log: [["loss"]] },
  isBasic: true,
  async play(context, leader) {
    const { cluster, rng } = context;
    const [rival, ...voters] = rng.shuffle(context.except(leader));
    cluster.pause(leader);
    const requests = await startHeldCampaign(context, rival, voters);
    const requestToLeader = cluster.hold({ from: rival, to: leader });
    const votes = cluster.hold({ to: rival, from: voters, part: "answer" });
    cluster.release(requests);
    await cluster.sleep(SAVED_MS);
    votes.close();
    cluster.resume(leader);
    await context.elect([...voters, leader]);
    context.hold({ to: rival, part: "request" });
    cluster.heal();
    cluster.release(requestToLeader);
    await cluster.sleep(SAVED_MS);
    cluster.release(votes);
    await cluster.sleep(ROUND_TRIP_MS);
    cluster.resume(rival);
    await cluster.sleep(SAVED_MS);
  },
};

/**
 * Whether a held message from no later term reached a server after that server had heard of a later term. In a
 * delivery, `sender` is the sender's state and `before` is the receiver's state before the message arrived.
 */
function hasLateAnswerAfterRefusal(run: RunView): boolean {
  const refusals = run.deliveries.filter(({ sender, before }) => sender.term > before.term);
  return lateDeliveries(run).some(({ to, sender, before, sent, arrived }) => {
    const isBefore = (refusal: Delivery): boolean =>
      refusal.to === to && refusal.arrived.n > sent.n && refusal.arrived.n < arrived.n;
    return sender.term <= before.term && refusals.some(isBefore);
  });
}

/** Lets a server enter a new term, holds its requests, and pauses it. */
async function startHeldCampaign(context: ScriptContext, id: NodeId, voters: readonly NodeId[]): Promise<Hold> {
  const { cluster } = context;
  const server = cluster.server(id);
  const { term } = server;
  let requests = cluster.hold({ from: id, part: "request" });
  await context.triggerElection([id, ...voters]);
  // If the term hasn't increased, the held requests are only pre-votes. Deliver them, and hold the requests that
  // follow.
  if (server.term <= term) {
    const { nowUs } = cluster;
    cluster.release(requests);
    requests = cluster.hold({ from: id, part: "request", where: ({ sentAtUs }) => sentAtUs > nowUs });
    await cluster.waitUpTo(HEARTBEAT_MS, () => requests.caught.length > 0);
  }
  cluster.pause(id);
  return requests;
}
