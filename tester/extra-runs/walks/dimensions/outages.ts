/** Makes a walk large in time: how long a server is away, or how long there is no majority. */
import { EVENLY, ROUND_TRIP_MS, type NodeId, type ScriptContext } from "../../scripting/kit";
import type { TraceEvent } from "../../../engine/trace/event";
import { isTimerEvent } from "../../../engine/trace/timers";
import { checkAll } from "../check";
import type { WalkState } from "../moves";

/**
 * An outage ends early after this many events, because events cost CPU time and virtual time doesn't. A program that
 * backs off stays within this budget, so it gets the full outage.
 */
const EVENTS_MAX = 2_500;

/** This many timer events count as one event, because they are cheap and a program that polls has many. */
const TIMER_EVENTS_PER_EVENT = 10;

/** Returns a predicate that becomes true once the trace exceeds the event budget. */
function watchEventBudget(events: readonly TraceEvent[]): () => boolean {
  let scannedCount = events.length;
  let count = 0;
  return () => {
    for (; scannedCount < events.length; scannedCount++) count += costOf(events[scannedCount]);
    return count > EVENTS_MAX * TIMER_EVENTS_PER_EVENT;
  };
}

/** Returns an event's cost against the budget. Printed lines are free, because adding one must not change a run. */
function costOf(event: TraceEvent): number {
  if (isTimerEvent(event)) return 1;
  return event.kind === "log" ? 0 : TIMER_EVENTS_PER_EVENT;
}

/** Lets an outage last. It ends just after a retry to `away` was lost, which is the worst time for a back-off. */
async function waitOutOutage(
  { cluster, past }: ScriptContext,
  seconds: number,
  away: readonly NodeId[],
): Promise<void> {
  const endsAtMs = cluster.nowMs + seconds * 1_000;
  // Wait for 90% of the outage, or until it has cost too many events.
  await cluster.untilOver(watchEventBudget(past.events), seconds * 900);
  const retries = cluster.capture({ to: away, part: "request" });
  await cluster.untilOver(() => retries.seen.length > 0, endsAtMs - cluster.nowMs);
  retries.close();
  await cluster.sleep(ROUND_TRIP_MS);
}

/** A follower is cut off while the others go on. Then their leader needs it. */
export async function playLongAbsence(walk: WalkState, leader: NodeId, seconds: number): Promise<void> {
  const { context } = walk;
  const absent = context.rng.pick(context.except(leader));
  context.split(context.except(absent));
  await context.commit(leader, 1);
  await waitOutOutage(context, seconds, [absent]);
  await checkAll(walk, context.majorityWith([leader, absent]));
}

/** No server reaches another, and no clerk gets a reply. All but one may be paused. */
export async function playLongOutage(walk: WalkState, leader: NodeId, seconds: number): Promise<void> {
  const { context } = walk;
  const { cluster, rng, servers, workload } = context;
  const lone = rng.pick([leader, rng.pick(servers)]);
  context.split([lone]);
  await workload.offer(lone, 1);
  if (rng.chance(EVENLY)) for (const id of context.except(lone)) cluster.pause(id);
  await waitOutOutage(context, seconds, context.except(lone));
  await checkAll(walk, context.majorityWith(rng.pick([[lone, leader], [lone], context.except(lone)])));
}
