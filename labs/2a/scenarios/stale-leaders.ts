import { LEADER_WITHIN_MS, scenario, SETTLE_MS, type Cluster, type Message, type NodeId } from "raftlab/kit";
import { formerLeaderRepeats } from "../../shared/goals/former-leaders";
import { latestOfEachLink } from "../../shared/messages";

/** The interval at which the old messages are redelivered. It is shorter than any election timeout. */
const AGAIN_EVERY_MS = 50;

/** The gap between two old messages to the same server, so that the server replies to each one separately. */
const APART_MS = 5;

/**
 * Keeps redelivering the messages of two former leaders while the cluster has no leader. Messages from an older term
 * must not delay an election (Raft §5.2). The test needs two former leaders, because a server never receives its own
 * messages.
 */
export default scenario(
  "messages from former leaders",
  {
    plan: "pause the leader, and keep redelivering former leaders' messages while the rest need a new one.",
    points: 5,
    goals: ["re-election", formerLeaderRepeats],
    servers: 5,
    faults: ["disconnect", "pause", "echo", "duplicate"],
  },
  async ({ cluster, demands }) => {
    const capture = cluster.capture({ part: "request" });
    const first = await demands.leader();
    await isHeard(cluster, first);
    cluster.disconnect(first);
    const second = await demands.leader();
    const secondSinceUs = cluster.nowUs;
    const termsThen = termsOf(cluster);
    cluster.reconnect(first);
    await isHeard(cluster, second);
    capture.close();
    const termsAtClose = termsOf(cluster);

    cluster.disconnect(second);
    const last = await demands.leader();
    // If the run was shrunk by removing faults, the second leader may still be leader. Then its messages aren't stale,
    // and there is nothing to test.
    if (last === second) return;
    cluster.reconnect(second);
    await isHeard(cluster, last);

    // Pause the last leader instead of disconnecting it. It may be the same server as `first`, whose old messages can
    // be redelivered only while it is connected.
    cluster.pause(last);
    const present = cluster.except(last);
    const stale = cluster.server(last).term;
    const elected = (): boolean => {
      const leader = cluster.claimant(present);
      return leader !== undefined && cluster.server(leader).term > stale;
    };
    // The last term may have begun so early that its messages were captured too. A server rightly obeys those again, so
    // a message counts as old only if its sender was still in an earlier term afterward.
    const old = capture.seen.filter(({ from, sentAtUs }) =>
      sentAtUs < secondSinceUs ? termsThen[from] < stale : from !== last && termsAtClose[from] < stale,
    );
    const echoes = oneForEach(latestOfEachLink(old)).map(async (group, i) => {
      await cluster.sleep(i * APART_MS);
      await cluster.deliverAgain(group, { everyMs: AGAIN_EVERY_MS, forMs: LEADER_WITHIN_MS + 1_000, until: elected });
    });
    await demands.leader();
    await Promise.all(echoes);
    cluster.step(`${cluster.name(first, second)} were the former leaders`);
  },
);

function termsOf(cluster: Cluster): number[] {
  return cluster.except().map((id) => cluster.server(id).term);
}

/** Splits messages into groups that have at most one message for each server. */
function oneForEach(messages: readonly Message[]): Message[][] {
  const groups = new Map<string, Message[]>();
  for (const message of messages) {
    const kind = `${message.from} ${message.method}`;
    groups.set(kind, [...(groups.get(kind) ?? []), message]);
  }
  return [...groups.values()];
}

/** Waits until the leader has sent a heartbeat to every other server, and they have adopted its term. */
async function isHeard(cluster: Cluster, leader: NodeId): Promise<void> {
  const others = cluster.except(leader);
  const sent = cluster.capture({ from: leader, part: "request" });
  const { term } = cluster.server(leader);
  const isKnown = (): boolean => others.every((id) => cluster.server(id).term >= term);
  await cluster.reach(
    "every server receives the leader's heartbeat",
    () => sent.seen.length >= others.length && isKnown(),
    SETTLE_MS,
  );
}
