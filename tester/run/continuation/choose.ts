/** Chooses the event from which a passing run is continued, and the continuations to play. */
import type { Scenario } from "../../course/scenario";
import type { Stream } from "../../engine/sim/random";
import { CONTINUATION_NAMES, type ContinuationName, type Sequel } from "../../engine/trace/edit";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import { CONTINUATIONS, replicatedGroups, SERVERS_MIN } from "./continuations";
import { DRAW_MAX } from "./stage";

/** After this many continuations, the next one is always `silence`. */
const IN_A_ROW_MAX = 3;

/**
 * Returns a random sequel for a run, or undefined if the run can't be continued.
 * @param names the continuations to use instead of random ones
 * @param waitsForService see `Language.waitsForService`
 */
export function sequelOf(
  events: readonly TraceEvent[],
  scenario: Scenario,
  dice: Stream,
  names?: readonly ContinuationName[],
  waitsForService = false,
): Sequel | undefined {
  const run = events[0] as EventOf<"run">;
  // Nothing can be required of a server that the scenario has killed.
  if (run.servers < SERVERS_MIN || events.some(({ kind }) => kind === "kill")) return undefined;
  const chosen = names ?? namesFor(scenario, run.servers, dice, waitsForService);
  const place = scenario.groups === undefined ? placeInCluster(events, dice, chosen[0]) : placeInGroup(events, dice);
  return place && { kind: "sequel", ...place, names: chosen };
}

function namesFor(scenario: Scenario, servers: number, dice: Stream, waitsForService: boolean): ContinuationName[] {
  const repeatsClients = scenario.abilities?.repeatsRequests === true && !scenario.asksOnce;
  const names = [dice.pick(firstCandidates(scenario, servers, waitsForService))];
  for (;;) {
    const next = CONTINUATIONS[names.at(-1)!].next.filter((name) => name !== "old-requests" || repeatsClients);
    if (next.length === 0) return names;
    names.push(names.length < IN_A_ROW_MAX ? dice.pick(next) : "silence");
  }
}

type Weights = Partial<Record<ContinuationName, number>>;

/** Returns the continuations that may come first, each repeated according to its weight. */
function firstCandidates(scenario: Scenario, servers: number, waitsForService: boolean): ContinuationName[] {
  const { abilities, service, maxRaftState = -1, snapshotEvery } = scenario;
  const weights: Weights = {
    silence: 1,
    "long-outage": 1,
    ...(service === undefined ? ofReplicas(servers, abilities?.mayStart === true, waitsForService) : OF_A_SERVICE),
    ...((maxRaftState >= 0 || snapshotEvery !== undefined) && WITH_SNAPSHOTS),
  };
  return CONTINUATION_NAMES.flatMap((name) => Array<ContinuationName>(weights[name] ?? 0).fill(name));
}

/** The weights for a lab part with a service. The replica underneath has already been tested by earlier lab parts. */
const OF_A_SERVICE: Weights = {
  "old-messages": 1,
  "second-reign": 8,
  "caught-up": 6,
  "half-caught-up": 1,
  "slow-service": 3,
};

const WITH_SNAPSHOTS: Weights = { "caught-up": 16, "slow-service": 14 };

/** The weights for a lab part without a service. Some continuations need the many distinct majorities of a large cluster. */
function ofReplicas(servers: number, hasLog: boolean, waitsForService: boolean): Weights {
  return {
    "old-messages": 7,
    "second-reign": servers > 3 ? 20 : 2,
    "late-rival": servers >= 5 ? 6 : 0,
    ...(hasLog && {
      "late-answers": 3,
      "caught-up": servers > 3 ? 12 : 7,
      "half-caught-up": 5,
      "slow-service": waitsForService ? 3 : 0,
    }),
  };
}

/** A sequel starts at the earliest of a few random events. Stalls create their own situations, so they need little history. */
const EARLIEST_OF: Weights = { silence: 1, stalls: 30 };

type Place = Pick<Sequel, "n" | "draw">;

/**
 * Picks the starting event, after all servers have booted. It favors early events, because the run must be replayed up to the
 * event. For `silence` it doesn't, because that continuation relies on the scenario's own faults.
 */
function placeInCluster(events: readonly TraceEvent[], dice: Stream, first: ContinuationName): Place | undefined {
  const booted = allBootedAt(events);
  const moments = events.filter(({ n, kind }) => n > booted && (kind === "state" || kind === "apply"));
  if (moments.length === 0) return undefined;
  return {
    n: Math.min(...dice.sample(moments, EARLIEST_OF[first] ?? 4).map(({ n }) => n)),
    draw: dice.int(1, DRAW_MAX),
  };
}

/**
 * Picks the starting event and the group. A continuation can't issue a shard controller's operations itself, so it starts while
 * an operation is in progress, preferably a controller's. It targets the first group that this operation calls.
 */
function placeInGroup(events: readonly TraceEvent[], dice: Stream): Place | undefined {
  const groups = replicatedGroups(groupsIn(events[0] as EventOf<"run">));
  const others = new Set<number>();
  const begun = new Map<number, EventOf<"invoke">>();
  const places: { n: number; group: number; isOther: boolean }[] = [];
  for (const event of events) {
    if (event.kind === "boot" && event.runs !== undefined) others.add(event.server);
    if (event.kind === "invoke") begun.set(event.server, event);
    if (event.kind !== "send" || !begun.has(event.server)) continue;
    const group = groups.findIndex(({ servers }) => servers.includes(event.to));
    if (group < 0) continue;
    places.push({ n: begun.get(event.server)!.n, group, isOther: others.has(event.server) });
    begun.delete(event.server);
  }
  const wanted = places.some(({ isOther }) => isOther) ? places.filter(({ isOther }) => isOther) : places;
  if (wanted.length === 0) return undefined;
  const [{ n, group }] = dice.sample(wanted, 2).sort((a, b) => a.n - b.n);
  return { n, draw: dice.int(1, DRAW_MAX) * groups.length + group };
}

function allBootedAt(events: readonly TraceEvent[]): number {
  const { servers } = events[0] as EventOf<"run">;
  const boots = events.filter((event) => event.kind === "boot" && event.server < servers && event.incarnation === 1);
  return boots.at(-1)?.n ?? Infinity;
}
