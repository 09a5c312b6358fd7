/**
 * Two stories about late messages in elections. The first checks that a vote lasts for its whole term: two candidates
 * run in one term, and the loser's requests arrive late.
 */
import type { Hold } from "../../../../engine/cluster/verbs";
import type { Delivery, RunView } from "../../../../laws/goals/run-view";
import { lateDeliveries } from "../../../scripting/deliveries";
import { SAVED_MS } from "../../../../engine/faults/steering";
import {
  ELECTION_MS,
  goal,
  HEARTBEAT_MS,
  ROUND_TRIP_MS,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

export const lateRival: Story = {
  name: "late-rival",
  summary: "let two candidates run in the same term and delivered the loser's requests late",
  family: "changes of leader",
  serversMin: 5,
  goals: [
    goal("a losing candidate's request arrives late", (run) =>
      lateDeliveries(run).some(({ sender, before }) => !sender.isLeader && sender.term <= before.term),
    ),
  ],
  audits: { elections: [["silence"]], log: [["loss"]] },
  sizes: [5],
  isBasic: true,
  async play(context, leader) {
    const { cluster, rng, majority } = context;
    const [rival, winner, ...others] = rng.shuffle(context.except(leader));
    const voters = others.slice(0, majority - 1);
    // Let the voters fall behind, so that the winner has to repair their logs.
    context.split(context.except(...voters));
    for (const id of voters) cluster.pause(id);
    await context.commit(leader, rng.int(1, 2));
    cluster.pause(winner);

    context.split([rival, ...voters]);
    const requests = await startHeldCampaign(context, rival, voters);

    cluster.resume(winner);
    // Add no entry here, since that would make the rival's log out of date.
    await context.elect([winner, ...voters]);
    await cluster.sleep(rng.pick([1, 2]) * HEARTBEAT_MS);
    // A voter may reject all candidates for a while after it hears from a leader, so wait that out with the voters
    // paused.
    for (const id of voters) cluster.pause(id);
    context.split([rival, ...voters]);
    await cluster.sleep(ELECTION_MS);
    cluster.release(requests);
    for (const id of [...voters, rival]) {
      await cluster.sleep(HEARTBEAT_MS / 10);
      cluster.resume(id);
    }
    await cluster.sleep(HEARTBEAT_MS);
  },
};

/** The candidate's votes arrive right after a refusal from a later term, which another server leads. */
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
