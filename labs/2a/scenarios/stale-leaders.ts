import { LEADER_WITHIN_MS, reliable, scenario, SETTLE_MS, type Cluster, type Message, type NodeId } from "raftlab/kit";
import { latestOfEachLink } from "../../shared/messages";

/** Between two deliveries of the same old messages, ms: less than any election timeout. */
const AGAIN_EVERY_MS = 50;

/** Between two old messages to one server, ms: it answers each by itself. */
const APART_MS = 5;

/**
 * What two former leaders once sent is delivered again and again, while there is no leader: messages of an older term
 * must not keep an election from coming (Raft §5.2). It takes two, because none of them hears its own messages.
 */
export default scenario(
  "messages from former leaders",
  {
    points: 6,
    shows: ["re-election"],
    servers: 5,
    network: reliable,
    promises: ["disconnect", "pause", "echo", "duplicate"],
  },
  async ({ cluster, demands }) => {
    const capture = cluster.capture({ part: "request" });
    const first = await demands.leader();
    await isHeard(cluster, first);
    cluster.disconnect(first);
    const second = await demands.leader();
    const secondSinceUs = cluster.nowUs;
    cluster.reconnect(first);
    await isHeard(cluster, second);
    capture.close();

    cluster.disconnect(second);
    const last = await demands.leader();
    // A shortened story may leave the second one its place: what it has sent isn't old then.
    if (last === second) return;
    cluster.reconnect(second);
    await isHeard(cluster, last);

    // Its links stay open: it may have been the first leader, too.
    cluster.pause(last);
    const present = cluster.except(last);
    const stale = cluster.server(last).term;
    const elected = (): boolean => {
      const leader = cluster.claimant(present);
      return leader !== undefined && cluster.server(leader).term > stale;
    };
    // The last one may have followed the second at once, and been captured as well: that isn't old.
    const old = capture.seen.filter(({ from, sentAtUs }) => from !== last || sentAtUs < secondSinceUs);
    const echoes = oneForEach(latestOfEachLink(old)).map(async (group, i) => {
      await cluster.sleep(i * APART_MS);
      await cluster.deliverAgain(group, { everyMs: AGAIN_EVERY_MS, forMs: LEADER_WITHIN_MS + 1_000, until: elected });
    });
    await demands.leader();
    await Promise.all(echoes);
    cluster.step(`${cluster.name(first, second)} were the former leaders`);
  },
);

/** In groups, in which no server gets more than one message. */
function oneForEach(messages: readonly Message[]): Message[][] {
  const groups = new Map<string, Message[]>();
  for (const message of messages) {
    const kind = `${message.from} ${message.method}`;
    groups.set(kind, [...(groups.get(kind) ?? []), message]);
  }
  return [...groups.values()];
}

/** Waits until a leader has sent everybody a heartbeat, and they have its term. */
async function isHeard(cluster: Cluster, leader: NodeId): Promise<void> {
  const others = cluster.except(leader);
  const sent = cluster.capture({ from: leader, part: "request" });
  const { term } = cluster.server(leader);
  const isKnown = (): boolean => others.every((id) => cluster.server(id).term >= term);
  await cluster.reach("everybody hears the leader", () => sent.seen.length >= others.length && isKnown(), SETTLE_MS);
}
