/**
 * Checks that a snapshot doesn't make a log look newer than it is. A server installs a snapshot from a leader of a
 * later term, and gets nothing after it. It then asks for the votes of servers that have more committed entries, but
 * none from that term.
 */
import { isUnsolicited, SAVED_MS } from "../../engine/faults/steering";
import { compact } from "../log-steps";
import type { RunView } from "../../laws/goals/run-view";
import { ELECTION_MS, goal, HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type Stage, type Story } from "../kit";

export const bareSnapshot: Story = {
  name: "bare-snapshot",
  summary: "let a server install a new leader's snapshot, miss the entries after it, and start an election",
  family: "outages",
  needs: ["sendsBareSnapshots"],
  goals: [goal("a server installs a snapshot from an earlier term, and then campaigns", campaignsOnSnapshot)],
  audits: { log: [["silence"], ["silence"]] },
  async play(stage, first) {
    const { cluster, dice } = stage;
    const [laggard, next] = dice.shuffle(stage.except(first));
    stage.keepOnly(stage.except(laggard));
    await compact(stage, first, stage.except(laggard));
    const index = await commitTail(stage, first, next);
    const sender = await stage.electAmong(stage.majorityWith([next, laggard], first));
    // The sender takes this snapshot in its own term, which the snapshot's last entry isn't from.
    await cluster.snapshot(sender, Math.min(index - 1, cluster.server(sender).applied));
    await installOnly(stage, laggard, sender);
    await campaignTwice(stage, stage.majorityWith([laggard, first], sender));
  },
};

/** Commits entries that no snapshot covers, and lets the follower apply them. Returns the last index. */
async function commitTail(stage: Stage, leader: NodeId, follower: NodeId): Promise<number> {
  const { cluster } = stage;
  const server = cluster.server(leader);
  await stage.commit(leader, 2);
  if (server.applied % (stage.traits.snapshotEvery ?? Infinity) === 0) await stage.commit(leader, 2);
  await stage.untilCaughtUp([follower], leader, 2 * HEARTBEAT_MS);
  return server.applied;
}

/** Lets the laggard hear from the sender until it has a new snapshot, and then isolates all servers. */
async function installOnly(stage: Stage, laggard: NodeId, sender: NodeId): Promise<void> {
  const { cluster } = stage;
  const server = cluster.server(laggard);
  const { restored } = server;
  const { snapshot } = server.disk;
  stage.keepOnly([laggard, sender]);
  await cluster.waitUpTo(ELECTION_MS, () => server.restored > restored || server.disk.snapshot !== snapshot);
  stage.split();
  await cluster.sleep(SAVED_MS);
}

/** Lets only the first member campaign, before and after a restart. If it wins, it gets a command. */
async function campaignTwice(stage: Stage, members: readonly NodeId[]): Promise<void> {
  const { cluster } = stage;
  const [candidate, ...voters] = members;
  const wins = async (): Promise<boolean> => {
    await stage.triggerElection(members);
    return cluster.untilOver(() => cluster.server(candidate).isLeader, 2 * SAVED_MS);
  };
  stage.keepOnly(members);
  // A former leader's requests pass, because it may refuse all candidates until an answer deposes it.
  const rivalry = cluster.hold({
    from: voters,
    where: (message) => isUnsolicited(message) && !cluster.server(message.from).isLeader,
  });
  for (const id of voters) cluster.resume(id);
  await cluster.sleep(HEARTBEAT_MS + ROUND_TRIP_MS);
  if (!cluster.server(candidate).isLeader && !(await wins()) && stage.traits.survivesCrashes) {
    cluster.crash(candidate);
    await cluster.boot(candidate);
    await wins();
  }
  rivalry.drop();
  if (cluster.server(candidate).isLeader) await stage.commit(candidate, 1);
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
