/**
 * A snapshot that matches a server's log replaces only a prefix. The newest change may be in that prefix, or in the
 * entries that stay.
 */
import {
  AGREE_WITHIN_MS,
  ARRIVAL_MS,
  committed,
  goal,
  SAVED_MS,
  scenario,
  SETTLE_MS,
  type NodeId,
  type ScenarioContext,
} from "raftlab/kit";
import { submit, untilHeld } from "../../shared/cluster-steps";
import { pieces, SNAPSHOT_EVERY, untilInstalled, upToASnapshot } from "../../shared/compaction";
import { addServer, otherVoters, readyLeader, shrinkTo, type Accepted } from "../../shared/members/changes";
import { electAtOnce, ELECTION_FAULTS, leadsAtOnce } from "../../shared/members/next-leader";
import { offerAfter } from "../../shared/members/offers";
import { mustLead, nobodyGoesOnAlone, twoVotersGoOn } from "../../shared/members/probes";

/** A leader sends a new entry with its next heartbeat at the latest. */
const SENT_WITHIN_MS = 250;

const installs = goal("a server gets a snapshot of entries that it was sent");

export default scenario(
  "a snapshot of a change that a server has",
  {
    plan: "delay a change until the leader sends a snapshot in its place, deliver both, and make that server lead.",
    points: 10,
    goals: ["compaction", installs, leadsAtOnce],
    servers: 5,
    snapshotEvery: SNAPSHOT_EVERY,
    faults: [...ELECTION_FAULTS, "disconnect", "echo", "duplicate", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    await shrinkTo(context, 4);
    for (const kept of [0, 1]) {
      if (cluster.voters.length < 4) await addServer(context);
      await upToASnapshot(context, 2 * SNAPSHOT_EVERY);
      const leader = await readyLeader(context);
      const [server, follower, helper] = otherVoters(cluster, leader);
      const accepted = await sendBoth(context, { leader, follower, server }, kept);
      if (accepted === undefined) return twoVotersGoOn(context);
      cluster.crash(server);
      await electAtOnce(context, follower);
      await mustLead(context, follower, helper);
    }
    await nobodyGoesOnAlone(context);
  },
);

/**
 * Commits the removal of `server` without the follower. The follower then gets the entries, and right after them a
 * snapshot that covers all but the last `kept`. Returns the change, if it was committed.
 */
async function sendBoth(
  context: ScenarioContext,
  { leader, follower, server }: Record<"leader" | "follower" | "server", NodeId>,
  kept: number,
): Promise<Accepted | undefined> {
  const { cluster } = context;
  // While a reply is missing, a leader that sends one request at a time collects the next entries.
  await cluster.sleep(ARRIVAL_MS);
  const replies = cluster.hold({ from: follower });
  await submit(context, leader, "set a");
  await cluster.sleep(SAVED_MS);
  const calls = cluster.hold({ to: follower, part: "request" });
  const sent = cluster.capture({ to: follower, part: "request" });
  const others = cluster.hold({ from: cluster.except(follower), to: leader });
  const offered = await offerAfter(context, leader, kept, server);
  cluster.release(replies);
  await cluster.sleep(ARRIVAL_MS);
  // A server that gets no requests would time out, and refuse the old ones.
  cluster.crash(follower);
  await cluster.waitUpTo(SENT_WITHIN_MS, () => sent.seen.some(({ text }) => text.includes(`${offered?.change.id}`)));
  cluster.release(others);
  const accepted = await committed(cluster, leader, offered, AGREE_WITHIN_MS);
  // The follower must not learn of the commit, or it would ignore the snapshot.
  const entries = sent.seen.filter(({ sentAtUs }) => sentAtUs < cluster.nowUs);
  sent.close();
  if (accepted !== undefined) await cluster.snapshot(leader, accepted.index - kept);
  await cluster.sleep(ARRIVAL_MS);
  const snapshot = cluster.hold(pieces(context, leader, follower));
  // A leader may send its snapshot only after the follower has refused a heartbeat.
  await cluster.restart(follower);
  calls.drop();
  await untilHeld(cluster, "the leader sends a snapshot", snapshot, SETTLE_MS);
  await cluster.deliverAgain(entries, { thenWaitMs: ARRIVAL_MS });
  cluster.release(snapshot);
  cluster.mark(installs.name, await untilInstalled(cluster, follower));
  return accepted;
}
