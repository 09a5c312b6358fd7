/**
 * Finds the server or client that makes a run slow, by flooding the network with RPCs or by spinning in a loop that
 * barely sleeps. The result only appears in the progress line, and changes no verdict.
 */
import { STORM_PER_SECOND } from "../engine/cluster/budget";
import { serverOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";

export interface BusyNode {
  /** A flood is counted in RPCs, and a spin in the times that the node wakes up. */
  kind: "flood" | "spin";
  node: NodeId;
  /** The size of the cluster. Higher numbers are clerks. */
  servers: number;
  /** Per second of virtual time. */
  rate: number;
}

/** How many of the latest events are looked at. */
const WINDOW_EVENTS = 2_000;
/** A node is named only if it has this many RPCs or timers among them. */
const COUNT_MIN = 100;
/** Each submitted command justifies this many RPCs, so that a burst of commands doesn't count as a flood. */
const RPCS_PER_COMMAND = 20;
/** A thread whose loop never sleeps wakes up 200 times a second. Few correct programs poll as often. */
const SPIN_PER_SECOND = 150;
/** A spin lasts at least this long. Over a shorter span, a burst of requests may fire timeouts at the same rate. */
const SPIN_MIN_US = 250_000;
/** A flood may take no virtual time at all. */
const SPAN_MIN_US = 1_000;

/** Returns undefined if the run's latest events show neither. */
export function findBusyNode(events: readonly TraceEvent[]): BusyNode | undefined {
  const latest = events.slice(-WINDOW_EVENTS);
  const { servers } = events[0] as EventOf<"run">;
  const spanUs = Math.max(SPAN_MIN_US, latest.at(-1)!.atUs - latest[0].atUs);
  const findBusiest = (
    kind: BusyNode["kind"],
    eventKind: TraceEvent["kind"],
    countMin: number,
  ): BusyNode | undefined => {
    const byNode = Map.groupBy(
      latest.filter((event) => event.kind === eventKind),
      serverOf,
    );
    const [node, own] = [...byNode].sort(([, a], [, b]) => b.length - a.length).at(0) ?? [0, []];
    return own.length < countMin ? undefined : { kind, node, servers, rate: Math.round((own.length * 1e6) / spanUs) };
  };
  const commands = latest.filter(({ kind }) => kind === "start" || kind === "invoke").length;
  const flood = findBusiest("flood", "send", Math.max(COUNT_MIN, RPCS_PER_COMMAND * commands));
  if (flood !== undefined && flood.rate >= STORM_PER_SECOND) return flood;
  const spin = findBusiest("spin", "fire", COUNT_MIN);
  return spin !== undefined && spin.rate >= SPIN_PER_SECOND && spanUs >= SPIN_MIN_US ? spin : undefined;
}
