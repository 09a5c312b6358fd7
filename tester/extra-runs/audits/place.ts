/**
 * Chooses where a continuation audit starts. Such an audit replays a passing run up to some event, and from there plays
 * stories instead of the rest of the test.
 */
import type { Scenario } from "../../course/scenario";
import type { Stream } from "../../engine/sim/random";
import type { ContinuationAudit } from "../../engine/trace/edit";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import { SERVERS_MIN } from "./stories/story";
import { replicatedGroups } from "./takeover";
import { withoutTimers } from "../../engine/trace/timers";

/** The largest `draw`, which is the seed of an audit's random choices. The smallest is 1. */
const DRAW_MAX = 999;

/**
 * An audit starts at one of the run's first few state changes or applied entries. Stories create their own situations,
 * so they need little history.
 */
const EARLY_MOMENTS = 12;

/** Returns an audit that plays these stories from a random event, or undefined if the run can't be continued. */
export function chooseContinuationAudit(
  events: readonly TraceEvent[],
  scenario: Scenario,
  rng: Stream,
  names: readonly string[],
): ContinuationAudit | undefined {
  const run = events[0] as EventOf<"run">;
  if (run.servers < SERVERS_MIN) return undefined;
  // Nothing can be required of a server that the scenario has killed.
  const all = withoutTimers(events);
  const killed = all.findIndex(({ kind }) => kind === "kill");
  const alive = killed < 0 ? all : all.slice(0, killed);
  const place = scenario.groups === undefined ? pickStartInCluster(alive, rng) : pickStartInGroup(alive, rng);
  return place && { kind: "continuation", ...place, names };
}

type AuditPlace = Pick<ContinuationAudit, "n" | "draw">;

/**
 * Picks the starting event, after all servers have booted. It is an early one, because the run must be replayed up to
 * it.
 */
function pickStartInCluster(events: readonly TraceEvent[], rng: Stream): AuditPlace | undefined {
  const booted = allBootedAt(events);
  const moments = events.filter(({ n, kind }) => n > booted && (kind === "state" || kind === "apply"));
  if (moments.length === 0) return undefined;
  const { n } = rng.pick(moments.slice(0, EARLY_MOMENTS));
  return { n, draw: rng.int(1, DRAW_MAX) };
}

/**
 * Picks the starting event and the group. A story can't issue a shard controller's operations itself, so it starts
 * while an operation is in progress, preferably a controller's. It targets the first group that this operation calls.
 */
function pickStartInGroup(events: readonly TraceEvent[], rng: Stream): AuditPlace | undefined {
  const groups = replicatedGroups(groupsIn(events[0] as EventOf<"run">));
  const controllers = new Set<number>();
  const openInvocations = new Map<number, EventOf<"invoke">>();
  const places: { n: number; group: number; isByController: boolean }[] = [];
  for (const event of events) {
    // `runs` is set for a client that isn't an ordinary clerk, such as a shard controller.
    if (event.kind === "boot" && event.runs !== undefined) controllers.add(event.server);
    if (event.kind === "invoke") openInvocations.set(event.server, event);
    if (event.kind !== "send" || !openInvocations.has(event.server)) continue;
    const group = groups.findIndex(({ servers }) => servers.includes(event.to));
    if (group < 0) continue;
    places.push({ n: openInvocations.get(event.server)!.n, group, isByController: controllers.has(event.server) });
    openInvocations.delete(event.server);
  }
  const preferred = places.some(({ isByController }) => isByController)
    ? places.filter(({ isByController }) => isByController)
    : places;
  if (preferred.length === 0) return undefined;
  // Take the earlier of two random places, because the run must be replayed up to it.
  const [{ n, group }] = rng.sample(preferred, 2).sort((a, b) => a.n - b.n);
  // `draw` also encodes the target group, which is `draw` modulo the number of groups.
  return { n, draw: rng.int(1, DRAW_MAX) * groups.length + group };
}

function allBootedAt(events: readonly TraceEvent[]): number {
  const { servers } = events[0] as EventOf<"run">;
  const boots = events.filter((event) => event.kind === "boot" && event.server < servers && event.incarnation === 1);
  return boots.at(-1)?.n ?? Infinity;
}
