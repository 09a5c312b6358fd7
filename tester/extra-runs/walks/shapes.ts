/**
 * For a check within a walk, picks at random what the other servers do while a majority is healthy
 * (docs/students/limits.md#time-limits).
 *
 * Each is down, paused, alone or with the rest, and a clerk may be sent to one of them.
 */
import { EVENLY, RARELY, type NodeId, type ScriptContext } from "../scripting/kit";

/** Each other server is down, paused or running, alone or with the rest. Each clerk may reach any of them. */
export async function applyRandomShape(context: ScriptContext, members: readonly NodeId[]): Promise<void> {
  const { cluster, rng, traits, workload } = context;
  const others = context.except(...members);
  const paused = others.filter((id) => cluster.isUp(id) && rng.chance(RARELY));
  const apart = context.except(...members, ...paused);
  const down = apart.filter(() => traits.survivesCrashes && rng.chance(RARELY));
  cluster.heal();
  if (apart.length > 0) cluster.partition(members, ...(rng.chance(EVENLY) ? [apart] : apart.map((id) => [id])));
  for (const id of paused) cluster.pause(id);
  for (const id of down) cluster.crash(id);
  for (const id of apart) cluster.resume(id);
  for (const clerk of workload.clerks ?? []) for (const id of others) if (rng.chance(RARELY)) cluster.cut(clerk.id, id);
  await cluster.boot(...apart.filter((id) => !down.includes(id)));
}
