/**
 * Computes a `Moment`: the state of every server, clerk and message at one position in a run's animation. The cluster
 * view draws it; this file has no geometry. A `place` is an index into the animation's events.
 */
import { formatCall, formatResult } from "../../engine/trace/operations";
import type { EventOf, NodeId } from "../../engine/trace/event";
import { roleWord, type PeerProgress } from "../../explain/picture";
import type { ObservedState, ServerRole } from "../../explain/server-state";
import { isSeparated, type IsOpen, type Reach } from "./cuts";
import type { RunAnimation, Flight, AnimatedGroup, AnimatedTimer } from "./run-animation";
import { FLIGHT_MS } from "./pace";
import { buildLogRow, isInferenceWrong, type LogRow } from "./log-row";

/** A position in an animation: the index of the latest event, and a screen time between that event and the next. */
export interface Cursor {
  place: number;
  ms: number;
}

export interface ServerAppearance {
  id: NodeId;
  isUp: boolean;
  isPaused: boolean;
  reach: Reach;
  role: ServerRole;
  /** The protocol's word for the role, or `down`. */
  title: string;
  note: string;
  term: number | undefined;
  /** The timer to draw, and the fraction of it that is left. */
  countdown: { timer: AnimatedTimer; left: number } | undefined;
  log: LogRow;
  /** The newest leader's nextIndex and matchIndex for this server. */
  progress: PeerProgress | undefined;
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
  isOpen: IsOpen;
}

/** Shorter timers belong to polling loops. They aren't drawn, because they would only flicker. */
const TIMER_MIN_US = 25_000;
/**
 * A held message waits at this fraction of its path. A message that is still in flight when the animation ends stops
 * halfway.
 */
const HELD_FRACTION = 0.25;
/** The maximum number of events to search for a candidate's votes. */
const ELECTION_LOOKBACK = 600;

/** The placeholder for the result of a clerk that has crashed. It can't be confused with JSON. */
export const CRASHED = "✕ crashed";

export function computeMoment(animation: RunAnimation, cursor: Cursor): Moment {
  const { place } = cursor;
  const atUs = virtualTimeAt(animation, cursor);
  const groups = animation.groups.at(place);
  const isOpen = animation.cuts.at(place);
  const timers = animation.timers.at(place).sort((a, b) => a.dueUs - b.dueUs);
  // A log that the tester can't read from the server's fields is inferred from the trace, and the inference can be
  // wrong.
  const isLogInferenceWrong = isInferenceWrong(animation, place);
  const states = animation.states.at(place);
  const servers = states.map((state, id): ServerAppearance => {
    // A plain group's servers run no replica, so they have no role or term.
    const { servers: group = [id], isPlain } = groups.find((each) => each.servers.includes(id)) ?? {};
    const voters = animation.votersAt(place, group);
    const reach = animation.cuts.reachOf(id, group, place, voters);
    // The first majority is that of the committed configuration.
    const isVoter = voters.majorities[0].voters.includes(id);
    const serverTimers = timers.filter(({ server }) => server === id);
    const { isUp, isPaused } = state;
    const leader = findNewestLeader(group.map((other) => states[other]));
    const role = state.role.value ?? "follower";
    return {
      id,
      isUp,
      isPaused,
      reach,
      role,
      title: isPlain ? (isUp ? "server" : "down") : roleTitleOf(animation, state),
      note:
        isVoter || isPaused
          ? describeTrouble(isPaused, reach) || describeServerNote(animation, id, group, place)
          : "not a voter",
      term: isPlain ? undefined : state.term.value,
      countdown: chooseCountdown(serverTimers, role, atUs),
      log: buildLogRow(animation, animation.applied.at(id, place), state, isLogInferenceWrong),
      progress: leader && leader !== state ? animation.picture.progressOf?.(leader, group.indexOf(id)) : undefined,
    };
  });
  const messages = animation.flights.at(place).map((flight) => locateMessage(animation, flight, cursor));
  return { atUs, servers, clerks: collectClerks(animation, place), messages, groups, isOpen };
}

function findNewestLeader(states: readonly ObservedState[]): ObservedState | undefined {
  const leaders = states.filter(({ isUp, role }) => isUp && role.value === "leader");
  return leaders.sort((a, b) => (b.term.value ?? 0) - (a.term.value ?? 0)).at(0);
}

/** Returns the note for a server that is paused or can't reach a majority, or "". */
export function describeTrouble(isPaused: boolean, reach: Reach): string {
  if (isPaused) return reach === "cut off" ? "paused, cut off" : "paused";
  return isSeparated(reach) ? reach : "";
}

/** Returns the note under a running server: a candidate's count of votes, or else the protocol's own note, or "". */
function describeServerNote(animation: RunAnimation, id: NodeId, group: readonly NodeId[], place: number): string {
  const state = animation.states.at(place)[id];
  if (!state.isUp) return "";
  if (
    state.role.value === "candidate" &&
    animation.votersAt(place, group).wholeClusterMajority({ servers: group.length })
  )
    return `${countVotes(animation, id, place)} of ${group.length} votes`;
  // A replica identifies a peer by its position in the group, not by its node number.
  return animation.picture.noteOf?.(state, (peer) => animation.name(group[peer] ?? peer)) ?? "";
}

/** Returns the simulated time at the cursor, interpolated between its event and the next. */
function virtualTimeAt({ events, pace }: RunAnimation, { place, ms }: Cursor): number {
  const { atUs } = events[place];
  const next = events[place + 1];
  const spanMs = next === undefined ? 0 : pace.ms[place + 1] - pace.ms[place];
  return spanMs === 0 ? atUs : atUs + ((next.atUs - atUs) * (ms - pace.ms[place])) / spanMs;
}

export function roleTitleOf({ picture }: RunAnimation, state: ObservedState): string {
  if (!state.isUp) return state.term.value === undefined ? "not started" : "down";
  return roleWord(picture, state.role.value ?? "follower");
}

/**
 * Picks the timer to draw. A leader shows the timer that is due first. Any other server shows the timer that is due
 * last, because it may have left stale election timers running.
 */
function chooseCountdown(
  timers: readonly AnimatedTimer[],
  role: ServerRole,
  atUs: number,
): ServerAppearance["countdown"] {
  const timer = timers.filter(({ delayUs }) => delayUs >= TIMER_MIN_US).at(role === "leader" ? 0 : -1);
  return timer && { timer, left: Math.max(0, Math.min(1, (timer.dueUs - atUs) / timer.delayUs)) };
}

/** Counts a candidate's own vote, and the votes that it has received in its latest election. */
function countVotes(animation: RunAnimation, id: NodeId, place: number): number {
  const grantedCalls = new Set<number>();
  const voters = new Set([id]);
  let first = Math.max(0, place - ELECTION_LOOKBACK);
  // Search backward, so a granted reply is seen before its request, which names the voter. Stop at the start of the
  // turn in which the server's state last changed, because the election began there.
  for (let at = place; at >= first; at--) {
    const event = animation.events[at];
    if (!("server" in event) || event.server !== id) continue;
    const flight = animation.flightAt(at);
    if (event.kind === "state") first = Math.max(first, animation.turnStart(at));
    if (event.kind === "return" && flight && animation.descriptionOf(flight).gist === "yes")
      grantedCalls.add(event.call);
    if (event.kind === "send" && grantedCalls.has(event.call)) voters.add(event.to);
  }
  return voters.size;
}

/**
 * Returns how far along its path a message is. A held message waits near its sender, and moves on in time to arrive
 * when the trace says.
 */
function locateMessage({ pace }: RunAnimation, flight: Flight, { place, ms }: Cursor): MessageAppearance {
  const { from, until, message } = flight;
  const endMs = until === undefined ? Infinity : pace.ms[until];
  const fractionUpTo = (most: number): number => Math.min(most, 0.1 + (ms - pace.ms[from]) / FLIGHT_MS);
  if (message.held !== undefined) {
    const fractionAfterRelease = Math.max(0, 1 - (endMs - ms) / FLIGHT_MS);
    const isHeld = place >= message.held && fractionAfterRelease < HELD_FRACTION;
    return { flight, part: Math.max(fractionUpTo(HELD_FRACTION), fractionAfterRelease), isHeld };
  }
  const part = until === undefined ? fractionUpTo(0.5) : (ms - pace.ms[from]) / (endMs - pace.ms[from]);
  return { flight, part, isHeld: false };
}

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
