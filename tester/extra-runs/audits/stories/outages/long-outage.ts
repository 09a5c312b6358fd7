/** A story that checks recovery from a long outage: one server and the clerks get no replies for up to two minutes. */
import { ELECTION_GRACE_MS, LEADER_WITHIN_MS } from "../../../../engine/cluster/bounds";
import { isTimerEvent } from "../../../../engine/trace/timers";
import type { EventOf, TraceEvent } from "../../../../engine/trace/event";
import type { RunView } from "../../../../laws/goals/run-view";
import { goal, type Story } from "../../../scripting/kit";

const OUTAGE_MS = 120_000;

/**
 * An outage ends early after this many events, because events cost CPU time and virtual time doesn't. A program that
 * backs off stays within this budget, so it gets the full outage.
 */
const EVENTS_MAX = 2_500;

/** This many timer events count as one event, because they are cheap and a program that polls has many. */
const TIMER_EVENTS_PER_EVENT = 10;

export const longOutage: Story = {
  name: "long-outage",
  summary: "isolated one server for a long time",
  family: "outages",
  goals: [goal("a majority stays away for long", (run) => pausesOf(run, ELECTION_GRACE_MS).length > 1)],
  audits: { elections: [[]], log: [[]], service: [[]], groups: [[]] },
  isBasic: true,
  replacedBy: ["outage"],
  async play(context, leader) {
    const { cluster, rng, servers, workload, past } = context;
    const lone = rng.pick([leader, rng.pick(servers)]);
    context.split([lone]);
    await workload.offer(lone, 1);
    if (lone !== leader) {
      context.split(context.except(lone));
      await context.commit(leader, 1);
    }
    for (const id of context.except(lone)) cluster.pause(id);
    await cluster.untilOver(watchEventBudget(past.events), OUTAGE_MS);
    const members = context.majorityWith(rng.pick([[lone, leader], context.except(lone)]));
    cluster.heal();
    cluster.disconnect(...context.except(...members));
    for (const id of members) cluster.resume(id);
    // The program may have backed off, so allow extra time.
    await cluster.waitUpTo(LEADER_WITHIN_MS, () => cluster.claimant(members) !== undefined);
    await workload.demandAnswers?.();
    await workload.demandProgress();
  },
};

/** Returns a predicate that becomes true once the trace exceeds the event budget. */
export function watchEventBudget(events: readonly TraceEvent[]): () => boolean {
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

/** Returns the pauses that last at least this long. */
function pausesOf(run: RunView, minMs: number): EventOf<"pause">[] {
  return run.all("pause").filter(({ server, n, atUs }) => {
    const end = run.between("resume", server, n)[0] ?? run.events.at(-1)!;
    return end.atUs - atUs >= minMs * 1_000;
  });
}
