/**
 * Computes a `Moment`: the state of every server, clerk and message at one position in a run's animation. The cluster
 * view draws it; this file has no geometry. A `place` is an index into the animation's events.
 *
 * There are two clocks. `Us` is the run's simulated time, and `ms` is screen time, in which a message is slow enough to
 * watch. `pace.ms` has the screen time of each event.
 */
import { formatCall, formatResult } from "../../engine/trace/operations";
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { IsOpen } from "./cuts";
import type { RunAnimation, Flight, AnimatedGroup } from "./run-animation";
import { FLIGHT_MS } from "./pace";
import { collectServers, type ServerAppearance } from "./server-appearance";

/** A position in an animation: the index of the latest event, and a screen time between that event and the next. */
export interface Cursor {
  place: number;
  ms: number;
}

export interface ClerkAppearance {
  id: NodeId;
  /** The clerk's latest operation, such as `get("x")`, or "". */
  call: string;
  /** Undefined until the operation returns. */
  result: string | undefined;
  /** The index of the clerk's latest event. */
  place: number;
}

export interface MessageAppearance {
  flight: Flight;
  /** The fraction of its path that the message has covered. */
  part: number;
  isHeld: boolean;
}

export interface Moment {
  atUs: number;
  servers: ServerAppearance[];
  clerks: ClerkAppearance[];
  messages: MessageAppearance[];
  groups: readonly AnimatedGroup[];
  /** Tells whether the link from one node to another works. */
  isOpen: IsOpen;
}

/** The fractions of its path at which a message appears, waits while it is held, and stops if it never arrives. */
const PATH = { start: 0.1, held: 0.25, unfinished: 0.5 };

/** The placeholder for the result of a clerk that has crashed. It can't be confused with JSON. */
export const CRASHED = "✕ crashed";

export function computeMoment(animation: RunAnimation, cursor: Cursor): Moment {
  const { place } = cursor;
  const atUs = virtualTimeAt(animation, cursor);
  return {
    atUs,
    servers: collectServers(animation, place, atUs),
    clerks: collectClerks(animation, place),
    messages: animation.flights.at(place).map((flight) => locateMessage(animation, flight, cursor)),
    groups: animation.groups.at(place),
    isOpen: animation.cuts.at(place),
  };
}

/** Returns the simulated time at the cursor, interpolated between its event and the next. */
function virtualTimeAt({ events, pace }: RunAnimation, { place, ms }: Cursor): number {
  const { atUs } = events[place];
  const next = events[place + 1];
  const spanMs = next === undefined ? 0 : pace.ms[place + 1] - pace.ms[place];
  return spanMs === 0 ? atUs : atUs + ((next.atUs - atUs) * (ms - pace.ms[place])) / spanMs;
}

/** Returns how far along its path a message is. */
function locateMessage({ pace }: RunAnimation, flight: Flight, { place, ms }: Cursor): MessageAppearance {
  const { held } = flight.message;
  const startMs = pace.ms[flight.from];
  const endMs = flight.until === undefined ? Infinity : pace.ms[flight.until];
  const atUsualSpeed = PATH.start + (ms - startMs) / FLIGHT_MS;
  if (held === undefined) {
    const part = endMs === Infinity ? Math.min(PATH.unfinished, atUsualSpeed) : (ms - startMs) / (endMs - startMs);
    return { flight, part, isHeld: false };
  }
  // A held message waits near its sender, and moves on just in time to arrive when the trace says.
  const justInTime = Math.max(0, 1 - (endMs - ms) / FLIGHT_MS);
  const isHeld = place >= held && justInTime < PATH.held;
  return { flight, part: Math.max(Math.min(PATH.held, atUsualSpeed), justInTime), isHeld };
}

/** Returns each clerk with its latest operation, in the order of their IDs. */
function collectClerks({ clerks, events }: RunAnimation, place: number): ClerkAppearance[] {
  const appearances = [...clerks].map(([id, operations]): ClerkAppearance => {
    const operation = operations.at(place);
    // The clerk hasn't started its first operation yet.
    if (operation === undefined) return { id, call: "", result: "", place: -1 };
    const { invoked, returned } = operation;
    const end = returned === undefined ? undefined : events[returned];
    const result = end && (end.kind === "ok" ? (formatResult(end) ?? "ok") : CRASHED);
    return { id, call: formatCall(events[invoked] as EventOf<"invoke">), result, place: returned ?? invoked };
  });
  return appearances.sort((a, b) => a.id - b.id);
}
