/**
 * Stories that look for races in elections. Each stalls (delays) some of a server's threads during an election, and
 * then causes the event that ends those stalls, such as a new term.
 *
 * `stallInjector.set(server, ...events)` starts stalling, and each stalled thread waits for a random one of the events.
 * An event that is listed twice is twice as likely. `remove` stops stalling further threads, and returns false if none
 * is stalled. A story's `stalls` is its number of rounds for each kind of test.
 */
import { isUnsolicited } from "../../../../engine/faults/steering";
import {
  ELECTION_MS,
  HEARTBEAT_MS,
  OFTEN,
  ROUND_TRIP_MS,
  USUALLY,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

/** A candidate votes for a rival in the next term. The rival can reach only a bare majority. */
export const rivals: Story = {
  name: "rivals",
  summary: "let a candidate vote for a rival",
  stalls: { elections: 3, log: 1 },
  async play(context, leader) {
    const { cluster, rng, stallInjector } = context;
    const [first, second] = rng.shuffle(context.except(leader));
    const voters = context.except(first, second);
    // The rival loses an election first. Otherwise, it might not hear of the candidate's term, and run in the same one.
    context.split(context.except(second));
    await context.triggerElection([second]);
    cluster.pause(second);
    const votes = rng.chance(OFTEN) ? cluster.hold({ to: first, part: "answer" }) : undefined;
    stallInjector.set(first, "term", "term", "term", "end");
    await (rng.chance(USUALLY)
      ? insistOnElection(context, first, voters)
      : context.triggerElection([first, ...voters]));
    await cluster.sleep(2 * ROUND_TRIP_MS);
    votes?.drop();
    if (!stallInjector.remove()) return;
    cluster.heal();
    cluster.resume(second);
    for (const id of context.except(...context.majorityWith([second, first]))) cluster.cut(second, id);
    await context.triggerElection([second, ...context.except(second)]);
    await cluster.sleep(2 * ROUND_TRIP_MS);
    await context.commit(cluster.claimant(context.servers) ?? second, 1);
  },
};

/**
 * A voter is still handling one candidate's request when another candidate of the same term asks. Both need its vote.
 */
export const twoRequests: Story = {
  name: "two-requests",
  summary: "let two candidates ask one voter at once",
  stalls: { elections: 2 },
  async play(context, voter) {
    const { cluster, rng, stallInjector } = context;
    const rest = rng.shuffle(context.except(voter));
    const sides = [rest.slice(0, context.majority - 1), rest.slice(context.majority - 1)];
    const heartbeats = cluster.hold({ from: voter, part: "request" });
    const requests = cluster.hold({ to: voter, part: "request" });
    for (const one of sides[0])
      for (const other of sides[1]) {
        cluster.cut(one, other);
        cluster.cut(other, one);
      }
    for (const [candidate] of sides) await context.triggerElection([candidate, ...context.except(candidate)]);
    await cluster.sleep(ROUND_TRIP_MS);
    stallInjector.set(voter, "overtaken", "end");
    cluster.release(requests);
    await cluster.sleep(ROUND_TRIP_MS);
    stallInjector.remove();
    stallInjector.release();
    await cluster.sleep(ROUND_TRIP_MS);
    heartbeats.drop();
  },
};

/**
 * A candidate is still counting its votes when it starts an election for a later term, which another server has won.
 */
export const candidateAgain: Story = {
  name: "candidate-again",
  summary: "let a candidate run again while it counted its votes",
  stalls: { elections: 2, log: 1 },
  async play(context, leader) {
    const { cluster, rng, stallInjector } = context;
    const target = rng.pick(context.except(leader));
    // In a bare majority every vote is needed, so one stall is enough.
    const members = context.majorityWith([target, leader]);
    const votes = cluster.hold({ to: target, part: "answer" });
    context.split(members);
    await context.triggerElection([target, ...context.except(target)]);
    await cluster.sleep(ROUND_TRIP_MS);
    // The stall policy is brief, so that it spares the election timer.
    stallInjector.set(target, "end");
    cluster.release(votes);
    await cluster.sleep(2 * ROUND_TRIP_MS);
    if (!stallInjector.remove() || cluster.server(target).isLeader) return;
    cluster.pause(target);
    const { term } = cluster.server(await context.elect([leader, ...context.except(leader, target)]));
    cluster.resume(target);
    await cluster.until(() => cluster.server(target).term >= term, 2 * ELECTION_MS);
    stallInjector.release();
    await cluster.sleep(ROUND_TRIP_MS);
  },
};

/**
 * Like `triggerElection`, but a new term is enough. The candidate's timer may be stalled, so this ends the stalls until
 * then.
 */
async function insistOnElection(
  { cluster, stallInjector }: ScriptContext,
  id: NodeId,
  voters: readonly NodeId[],
): Promise<void> {
  const { term } = cluster.server(id);
  const requests = cluster.capture({ from: id, where: isUnsolicited });
  const hasBegun = (): boolean => requests.seen.length > 0 || cluster.server(id).term > term;
  for (const other of voters) cluster.pause(other);
  for (let ms = 0; ms < 2 * ELECTION_MS && !(await cluster.until(hasBegun, HEARTBEAT_MS)); ms += HEARTBEAT_MS)
    stallInjector.release();
  requests.close();
  await cluster.sleep(ROUND_TRIP_MS / 2);
  for (const other of voters) cluster.resume(other);
}
