/**
 * Makes a program send all its kinds of message: a new leader is elected, and has to repair the logs of its followers.
 */
import { compact } from "../log-steps";
import { HEARTBEAT_MS, OFTEN, ROUND_TRIP_MS, type NodeId, type Stage } from "../kit";

/** The time for a follower to catch up, if a few messages go missing and each is sent again with a heartbeat. */
const REPAIR_MS = 6 * HEARTBEAT_MS;

/** A cluster in which one server is cut off and has fallen behind. */
interface LaggingCluster {
  leader: NodeId;
  laggard: NodeId;
}

/** Lets one server fall behind. Usually that is the leader, which is left with entries that no other server has. */
export async function openGap(stage: Stage, first: NodeId): Promise<LaggingCluster> {
  const { cluster, dice, workload } = stage;
  const laggard = stage.setting.subject !== "elections" && dice.chance(OFTEN) ? first : dice.pick(stage.except(first));
  const rest = dice.shuffle(stage.except(laggard));
  await cluster.sleep(ROUND_TRIP_MS);
  stage.split(rest);
  if (laggard === first) await workload.offer(first, cluster.hasService ? 1 : dice.pick([1, 3, 5]));
  stage.keepOnly(rest);
  const leader = laggard === first ? await stage.electAmong(rest) : first;
  await (stage.setting.compacts ? compact(stage, leader, rest) : stage.commit(leader, dice.int(2, 3)));
  return { leader, laggard };
}

/** A leader that has only just been elected. */
interface Repairer {
  leader: NodeId;
  /** Lets the leader bring all servers up to date and commit a command. Returns whether that succeeds soon. */
  repair: () => Promise<boolean>;
}

/**
 * Elects a leader that doesn't know how far behind the laggard is. The former leader gets its request for a vote late.
 */
export async function electRepairer(stage: Stage, { leader: former, laggard }: LaggingCluster): Promise<Repairer> {
  const { cluster, dice } = stage;
  const members = [...dice.shuffle(stage.except(former, laggard)), laggard];
  const unheard = cluster.hold({ from: members, to: former, part: "request" });
  const leader = await stage.electAmong(members);
  const electedAtUs = cluster.nowUs;
  const repair = async (): Promise<boolean> => {
    // Make the former leader need a snapshot too.
    if (stage.setting.compacts && !cluster.hasService) await compact(stage, leader, [leader]);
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
