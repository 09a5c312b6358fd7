/** Makes a program send all its kinds of message: a new leader is elected, and has to repair the logs of its followers. */
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { NodeId } from "../../../engine/trace/event";
import { stretch } from "../caught-up";
import type { Stage } from "../stage";

/** The time for a follower to catch up, if a few messages go missing and each is sent again with a heartbeat. */
const REPAIR_MS = 6 * HEARTBEAT_MS;

/** The numbers of entries to commit before a snapshot. Some programs keep a few entries that their snapshot covers. */
const COMPACTED = [6, 6, 12];

/** A cluster in which one server is cut off and has fallen behind. */
interface Gap {
  leader: NodeId;
  laggard: NodeId;
}

/** Lets one server fall behind. Usually that is the leader, which is left with entries that no other server has. */
export async function openGap(stage: Stage): Promise<Gap> {
  const { cluster, dice, workload } = stage;
  await stage.endFaults();
  const first = await stage.leaderOf();
  const laggard = stage.hasLog && dice.chance(600_000) ? first : dice.pick(stage.except(first));
  const rest = dice.shuffle(stage.except(laggard));
  await cluster.sleep(ROUND_TRIP_MS);
  stage.split(rest);
  if (laggard === first) await workload.offer(first, cluster.hasService ? 1 : dice.pick([1, 3, 5]));
  keepOnly(stage, rest);
  const leader = laggard === first ? await electAmong(stage, rest) : first;
  await (stage.compacts ? compact(stage, leader, rest) : stage.commit(leader, dice.int(2, 3)));
  return { leader, laggard };
}

/** A leader that has only just been elected. */
interface Repairer {
  leader: NodeId;
  /** Lets the leader bring all servers up to date and commit a command. Returns whether that succeeds soon. */
  repair: () => Promise<boolean>;
}

/** Elects a leader that doesn't know how far behind the laggard is. The former leader gets its request for a vote late. */
export async function electRepairer(stage: Stage, { leader: former, laggard }: Gap): Promise<Repairer> {
  const { cluster, dice } = stage;
  const members = [...dice.shuffle(stage.except(former, laggard)), laggard];
  const unheard = cluster.hold({ from: members, to: former, part: "request" });
  const leader = await electAmong(stage, members);
  const electedAtUs = cluster.nowUs;
  const repair = async (): Promise<boolean> => {
    // Make the former leader need a snapshot too.
    if (stage.compacts && !cluster.hasService) await compact(stage, leader, [leader]);
    cluster.heal();
    cluster.release(unheard, (caught) => caught.filter(({ sentAtUs }) => sentAtUs <= electedAtUs));
    await cluster.sleep(ROUND_TRIP_MS);
    cluster.resume(former);
    await cluster.sleep(ROUND_TRIP_MS);
    return spread(stage, leader);
  };
  return { leader, repair };
}

/** Gives the leader a command, and returns whether all servers apply it soon. */
export async function spread({ cluster, servers, workload }: Stage, leader: NodeId): Promise<boolean> {
  const server = cluster.server(leader);
  const { applied } = server;
  if (!(await workload.offer(leader, 1))) return true;
  const hasAll = (id: NodeId): boolean => cluster.server(id).applied >= server.applied;
  return cluster.untilOver(() => server.applied > applied && servers.every(hasAll), REPAIR_MS);
}

/** Commits entries until the members have new snapshots. */
export async function compact(stage: Stage, leader: NodeId, members: readonly NodeId[]): Promise<void> {
  const { cluster } = stage;
  await stretch(stage, leader, COMPACTED);
  const { applied } = cluster.server(leader);
  await cluster.waitUpTo(2 * HEARTBEAT_MS, () => members.every((id) => cluster.server(id).applied >= applied));
  for (const id of members) if (id !== leader) await cluster.snapshot(id);
}

/** Cuts off and pauses all other servers, so that they start no election. */
export function keepOnly(stage: Stage, members: readonly NodeId[]): void {
  const others = stage.except(...members);
  stage.cluster.heal();
  stage.cluster.disconnect(...others);
  for (const id of others) stage.cluster.pause(id);
}

/** Keeps only the members, lets the first one start an election, and returns their leader. */
export async function electAmong(stage: Stage, members: readonly NodeId[]): Promise<NodeId> {
  const states = members.map((id) => stage.cluster.server(id));
  const before = Math.max(...states.map(({ term }) => term));
  keepOnly(stage, members);
  await stage.triggerElection(members);
  // Where servers keep their own terms, `leaderOf` alone would accept a deposed leader.
  await stage.cluster.waitUpTo(ELECTION_MS, () => states.some(({ isLeader, term }) => isLeader && term > before));
  return stage.leaderOf(members);
}
