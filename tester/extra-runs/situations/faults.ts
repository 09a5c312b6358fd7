/** The faults that last in a situation: what the minority suffers, and what the network does. */
import { reliable, unreliable, withDelay, type NetworkProfile } from "../../engine/net/profile";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import type { Situation } from "../../engine/trace/situations";
import { EVENLY, type NodeId, type ScriptContext } from "../scripting/kit";

/** A follower that is cut off for this long misses a heartbeat, but starts no election. */
const OUTAGE_MS = 100;

/** Slow links are all of them, those of one server, or each message at random. */
export function drawNetwork({ rng, servers }: ScriptContext, network: "lossy" | "slow"): NetworkProfile {
  if (network === "lossy") return unreliable;
  const far = withDelay(reliable, DIMENSIONS.delay.end);
  if (rng.chance(EVENLY)) return far;
  const distant = rng.pick(servers);
  const links = servers.flatMap((id) => [`${id}>${distant}`, `${distant}>${id}`]);
  const farServer = {
    ...far,
    minUs: reliable.minUs,
    maxUs: reliable.maxUs,
    links: Object.fromEntries(links.map((link) => [link, far])),
  };
  return rng.pick([farServer, { ...far, minUs: reliable.minUs }]);
}

/** Ends the minority's earlier faults, and lets it suffer this one. One that flaps is cut off at first. */
export function takeAway(context: ScriptContext, minority: readonly NodeId[], fate: Situation["minority"]): void {
  const { cluster } = context;
  const rest = context.except(...minority);
  cluster.heal();
  if (minority.length === 0) return;
  if (fate === "alone" || fate === "flapping") cluster.disconnect(...minority);
  if (fate === "apart") cluster.partition(rest, minority);
  for (const id of minority) {
    // The opposite, a server that is heard but hears nobody, may depose any leader of a plain Raft.
    if (fate === "unheard") for (const to of rest) cluster.cut(id, to);
    if (fate === "down") cluster.crash(id);
    else if (fate === "paused") cluster.pause(id);
    else cluster.resume(id);
  }
}

/** Cuts the minority off again and again, for `forMs` in all. */
export async function flap({ cluster, rng }: ScriptContext, minority: readonly NodeId[], forMs: number): Promise<void> {
  const upMs = rng.pick([100, 250, 500]);
  for (let ms = 0; ms < forMs; ms += OUTAGE_MS + upMs) {
    cluster.disconnect(...minority);
    await cluster.sleep(OUTAGE_MS);
    cluster.reconnect(...minority);
    await cluster.sleep(upMs);
  }
}

/** Ends the faults of these servers. */
export async function bringBack(context: ScriptContext, servers: readonly NodeId[]): Promise<void> {
  const { cluster, traits } = context;
  const paused = servers.filter((id) => cluster.server(id).paused);
  await context.endFaults();
  // A paused server may have missed the snapshot that was due.
  for (const id of traits.snapshotEvery === undefined ? [] : paused) await cluster.snapshot(id);
}

/** Lets the calls that faults have left hanging fail now, which spares a wait of seconds. */
export function failHangingCalls({ cluster, servers }: ScriptContext): void {
  cluster.simulatedHost.calls.failUnanswered(servers);
}
