/**
 * A story that checks that a snapshot doesn't make a log look newer than it is. A server installs a snapshot from a
 * leader of a later term, and gets nothing after it. It then asks for the votes of servers that have more committed
 * entries, but none from that term.
 */
import { isUnsolicited, SAVED_MS } from "../../../../engine/faults/steering";
import { compact } from "../../../scripting/log-steps";
import type { RunView } from "../../../../laws/goals/run-view";
import {
  ELECTION_MS,
  goal,
  HEARTBEAT_MS,
  ROUND_TRIP_MS,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

export const bareSnapshot: Story = {
  name: "bare-snapshot",
  summary: "let a server install a new leader's snapshot, miss the entries after it, and start an election",
  family: "outages",
  needs: ["sendsBareSnapshots"],
  goals: [goal("a server installs a snapshot from an earlier term, and then campaigns", campaignsOnSnapshot)],
  audits: { log: [["silence"], ["silence"]] },
  async play(context, first) {
    const { cluster, rng } = context;
    const [laggard, next] = rng.shuffle(context.except(first));
    context.keepOnly(context.except(laggard));
    await compact(context, first, context.except(laggard));
    const index = await commitTail(context, first, next);
    const sender = await context.electAmong(context.majorityWith([next, laggard], first));
    // The sender takes this snapshot in its own term, which the snapshot's last entry isn't from.
    await cluster.snapshot(sender, Math.min(index - 1, cluster.server(sender).applied));
    await installOnly(context, laggard, sender);
    await campaignTwice(context, context.majorityWith([laggard, first], sender));
  },
};

/** Commits entries that no snapshot covers, and lets the follower apply them. Returns the last index. */
async function commitTail(context: ScriptContext, leader: NodeId, follower: NodeId): Promise<number> {
  const { cluster } = context;
  const server = cluster.server(leader);
  await context.commit(leader, 2);
  // A snapshot is due at exactly this index and would cover the entries, so commit two more.
  if (server.applied % (context.traits.snapshotEvery ?? Infinity) === 0) await context.commit(leader, 2);
  await context.untilCaughtUp([follower], leader, 2 * HEARTBEAT_MS);
  return server.applied;
}

/** Lets the laggard hear from the sender until it has a new snapshot, and then isolates all servers. */
async function installOnly(context: ScriptContext, laggard: NodeId, sender: NodeId): Promise<void> {
  const { cluster } = context;
  const server = cluster.server(laggard);
  const { restored } = server;
  const { snapshot } = server.disk;
  context.keepOnly([laggard, sender]);
  await cluster.waitUpTo(ELECTION_MS, () => server.restored > restored || server.disk.snapshot !== snapshot);
  context.split();
  await cluster.sleep(SAVED_MS);
}

/** Lets only the first member campaign, before and after a restart. If it wins, it gets a command. */
async function campaignTwice(context: ScriptContext, members: readonly NodeId[]): Promise<void> {
  const { cluster } = context;
  const [candidate, ...voters] = members;
  const tryToWin = async (): Promise<boolean> => {
    await context.triggerElection(members);
    return cluster.untilOver(() => cluster.server(candidate).isLeader, 2 * SAVED_MS);
  };
  context.keepOnly(members);
  // A former leader's requests pass, because it may refuse all candidates until an answer deposes it.
  const rivalRequests = cluster.hold({
    from: voters,
    where: (message) => isUnsolicited(message) && !cluster.server(message.from).isLeader,
  });
  for (const id of voters) cluster.resume(id);
  await cluster.sleep(HEARTBEAT_MS + ROUND_TRIP_MS);
  if (!cluster.server(candidate).isLeader && !(await tryToWin()) && context.traits.survivesCrashes) {
    cluster.crash(candidate);
    await cluster.boot(candidate);
    await tryToWin();
  }
  rivalRequests.drop();
  if (cluster.server(candidate).isLeader) await context.commit(candidate, 1);
}

/**
 * Whether a server installs a snapshot in a later term than its last entry's, and then asks a server that has applied
 * more.
 */
function campaignsOnSnapshot(run: RunView): boolean {
  return run.all("applySnapshot").some(({ server, index, n }) => {
    const last = run.all("started").find((each) => each.isLeader && each.index === index);
    if (last === undefined || last.term >= run.stateAt(server, n).term) return false;
    const isAhead = (id: number, at: number): boolean =>
      run.between("apply", id, 0, at).some((each) => each.index > index);
    return run.deliveries.some(
      ({ from, to, sent, before }) =>
        from === server &&
        sent.kind === "send" &&
        sent.n > n &&
        !before.isLeader &&
        isAhead(to, sent.n) &&
        !isAhead(from, sent.n),
    );
  });
}
