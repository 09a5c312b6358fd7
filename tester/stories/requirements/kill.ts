/** Kills the servers, which ends a run. A law checks that they fall silent. */
import { KILL_GRACE_MS } from "../../engine/cluster/bounds";
import { EVENLY, HEARTBEAT_MS, ROUND_TRIP_MS, type StoryContext } from "../kit";
import { reliable } from "../../engine/net/profile";

const WATCHED_MS = 3 * KILL_GRACE_MS;

/**
 * Some servers are killed a little earlier than the others, so they still get messages. After that, a server hears only
 * from those that were killed with it, because a correct one may go on handling requests.
 */
export async function killInTurn(context: StoryContext): Promise<void> {
  const { cluster, rng, servers, workload } = context;
  cluster.become(reliable);
  const first = rng.sample(servers, rng.int(1, servers.length));
  await workload.offer(cluster.claimant(servers) ?? first[0], rng.int(0, 2));
  // No README says what a killed server may tell a clerk.
  if (cluster.hasService) cluster.hold({ where: ({ to }) => to >= cluster.size });
  cluster.kill(...first);
  await cluster.sleep(rng.pick([ROUND_TRIP_MS, HEARTBEAT_MS, HEARTBEAT_MS]));
  cluster.kill(...context.except(...first));
  await cluster.sleep(ROUND_TRIP_MS);
  context.split(rng.chance(EVENLY) ? first : [first[0]]);
  const { nowUs } = cluster;
  cluster.hold({ where: ({ from, sentAtUs }) => from >= cluster.size || sentAtUs < nowUs });
  // An edit may have omitted the faults that keep those messages away.
  if (!cluster.edits.hasOmitted("fault")) await cluster.sleep(WATCHED_MS);
}

export async function killAtOnce({ cluster }: StoryContext): Promise<void> {
  cluster.kill(...cluster.servers);
  await cluster.sleep(WATCHED_MS);
}
