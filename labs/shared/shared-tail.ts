import { LEADER_WITHIN_MS, type NodeId, type ScenarioContext } from "raftlab/kit";
import { drawRoles, reboot, submitMany } from "./cluster-steps";

/** Five servers: two share entries that the others don't have, and the other three have a leader in a later term. */
export interface SharedTail {
  /** The server that accepted the entries as leader. */
  former: NodeId;
  companion: NodeId;
  leader: NodeId;
  others: readonly NodeId[];
}

/** Time for a slow leader's next heartbeat. */
const HEARTBEAT_MS = 250;

/**
 * Gives the leader and one follower `count` entries that can't be committed, while the others elect a new leader. The
 * follower restarts a few times, but must still count as only one replica. This step checks nothing itself.
 */
export async function shareTail(context: ScenarioContext, count: number): Promise<SharedTail> {
  const { cluster } = context;
  const [former, companion, ...others] = await drawRoles(context);
  cluster.partition([former, companion], others);
  await submitMany(context, former, "set t", count);
  const { term } = cluster.server(former);
  for (let restarts = 0; restarts < 3; restarts++) {
    await cluster.sleep(HEARTBEAT_MS);
    await reboot(cluster, companion);
  }
  await cluster.sleep(HEARTBEAT_MS);
  const leads = (id: NodeId): boolean => cluster.server(id).isLeader && cluster.server(id).term > term;
  await cluster.reach("the other three elect a leader", () => others.some(leads), LEADER_WITHIN_MS);
  const leader = others.find(leads) ?? others[0]!;
  return { former, companion, leader, others: others.filter((id) => id !== leader) };
}
