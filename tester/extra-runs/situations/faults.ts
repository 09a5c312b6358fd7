/** The faults that last in a situation: what the minority suffers, and what the network does. */
import { afterSave, betweenSaves } from "../../engine/faults/crash-plans";
import { reliable, unreliable, withDelay, type NetworkProfile } from "../../engine/net/profile";
import { DIMENSIONS } from "../../engine/trace/dimensions";
import type { Situation } from "../../engine/trace/situations";
import { ELECTION_MS, type NodeId, type ScriptContext } from "../scripting/kit";

/** A follower that is cut off for this long misses a heartbeat, but starts no election. */
const OUTAGE_MS = 100;

export function drawNetwork({ rng, servers }: ScriptContext, network: Situation["network"]): NetworkProfile {
  if (network === "lossy") return unreliable;
  const far = withDelay(reliable, DIMENSIONS.delay.end);
  if (network === "slow") return far;
  if (network === "uneven") return { ...far, minUs: reliable.minUs };
  const distant = rng.pick(servers);
  const links = servers.flatMap((id) => [`${id}>${distant}`, `${distant}>${id}`]);
  const { minUs, maxUs } = reliable;
  return { ...far, minUs, maxUs, links: Object.fromEntries(links.map((link) => [link, far])) };
}

/** Ends the minority's earlier faults, and lets it suffer this one. One that flaps or shifts is cut off at first. */
export function takeAway(context: ScriptContext, minority: readonly NodeId[], fate: Situation["minority"]): void {
  const { cluster } = context;
  const rest = context.except(...minority);
  cluster.heal();
  if (minority.length === 0) return;
  if (fate === "alone" || fate === "flapping" || fate === "shifting") cluster.disconnect(...minority);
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

/** Lets the minority's fault take other shapes in turn, for `forMs` in all. It never reaches the majority. */
export async function shift(context: ScriptContext, minority: readonly NodeId[], forMs: number): Promise<void> {
  const { cluster, rng } = context;
  const shapes = rng.shuffle(["unheard", "paused", "apart"] as const);
  for (const shape of shapes) {
    takeAway(context, minority, shape);
    await cluster.sleep(forMs / shapes.length);
  }
}

/** Crashes the minority's servers between two saves of one event, and then after a save, and restarts them. */
export async function crashAtSaves({ cluster }: ScriptContext, minority: readonly NodeId[]): Promise<void> {
  for (const plan of [betweenSaves, betweenSaves, afterSave]) {
    for (const id of minority) cluster.crashWithin(id, plan);
    await cluster.waitUpTo(ELECTION_MS / 2, () => !minority.some((id) => cluster.isUp(id)));
    cluster.callOffCrashes();
    await cluster.restart(...minority);
  }
}
