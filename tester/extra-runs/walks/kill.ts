/**
 * Kills the servers, which ends a run. A law checks that they fall silent.
 *
 * A killed server hears from live ones for at most 150 ms, because many correct programs go on handling requests, and
 * may save. The replicas' laws end at the kill.
 */
import { KILL_GRACE_MS } from "../../engine/cluster/bounds";
import { HEARTBEAT_MS, type NodeId, type ScriptContext } from "../scripting/kit";

const WATCHED_MS = 3 * KILL_GRACE_MS;

/**
 * Some servers are killed a little earlier than the others, so they still get messages. No README says how a killed
 * server must treat a request, so nobody gets its replies, and it gets no request once its time to stop is over.
 *
 * @param chosen the servers to kill first. By default, they are random.
 */
export async function killInTurn(context: ScriptContext, chosen: readonly NodeId[] = []): Promise<void> {
  const { cluster, rng, servers, workload } = context;
  const first = chosen.length > 0 ? chosen : rng.sample(servers, rng.int(1, Math.max(1, servers.length - 1)));
  await workload.offer(cluster.claimant(servers) ?? first[0], rng.int(0, 2));
  if (cluster.hasService) cluster.hold({ where: ({ to }) => to >= cluster.size });
  for (const from of first) for (const to of context.except(from)) cluster.cut(from, to);
  cluster.kill(...first);
  await cluster.sleep(HEARTBEAT_MS);
  cluster.disconnect(...servers);
  cluster.kill(...context.except(...first));
  await cluster.sleep(WATCHED_MS);
}

export async function killAtOnce({ cluster }: ScriptContext): Promise<void> {
  cluster.kill(...cluster.servers);
  await cluster.sleep(WATCHED_MS);
}
