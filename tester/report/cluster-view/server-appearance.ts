/** Works out what the cluster view shows of each server at one event. A `place` is an index into the run's events. */
import type { NodeId } from "../../engine/trace/event";
import { roleWord, type PeerProgress } from "../../explain/picture";
import { maxBy } from "../../explain/search-lists";
import type { ObservedState, ServerRole } from "../../explain/server-state";
import { isSeparated, type Reach } from "./cuts";
import { buildLogRow, isInferenceWrong, type LogRow } from "./log-row";
import type { AnimatedTimer, RunAnimation } from "./run-animation";

export interface ServerAppearance {
  id: NodeId;
  isUp: boolean;
  isPaused: boolean;
  reach: Reach;
  role: ServerRole;
  /** The protocol's word for the role, or `down` or `killed`. */
  title: string;
  note: string;
  term: number | undefined;
  /** The timer to draw, and the fraction of it that is left. */
  countdown: { timer: AnimatedTimer; left: number } | undefined;
  log: LogRow;
  /** The newest leader's nextIndex and matchIndex for this server. */
  progress: PeerProgress | undefined;
}

/** Shorter timers belong to polling loops. They aren't drawn, because they would only flicker. */
const TIMER_MIN_US = 25_000;
/** The maximum number of events to search for a candidate's votes. */
const ELECTION_LOOKBACK = 600;

export function collectServers(animation: RunAnimation, place: number, atUs: number): ServerAppearance[] {
  const groups = animation.groups.at(place);
  const timers = animation.timers.at(place).sort((a, b) => a.dueUs - b.dueUs);
  // A log that the tester can't read from the server's fields is inferred from the trace, and the inference can be
  // wrong.
  const isLogInferenceWrong = isInferenceWrong(animation, place);
  const states = animation.states.at(place);
  return states.map((state, id) => {
    // A plain group's servers run no replica, so they have no role or term.
    const { servers: group = [id], isPlain } = groups.find((each) => each.servers.includes(id)) ?? {};
    const voters = animation.votersAt(place, group);
    const reach = animation.cuts.reachOf(id, group, place, voters);
    // The first majority is that of the committed configuration.
    const isVoter = voters.majorities[0].voters.includes(id);
    const serverTimers = timers.filter(({ server }) => server === id);
    const { isUp, isPaused } = state;
    const leader = findNewestLeader(group.map((other) => states[other]));
    const role = state.isKilled ? "follower" : (state.role.value ?? "follower");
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
}

function findNewestLeader(states: readonly ObservedState[]): ObservedState | undefined {
  const leaders = states.filter(({ isUp, isKilled, role }) => isUp && !isKilled && role.value === "leader");
  return maxBy(leaders, ({ term }) => term.value ?? 0);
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

export function roleTitleOf({ picture }: RunAnimation, state: ObservedState): string {
  if (!state.isUp) return state.term.value === undefined ? "not started" : "down";
  if (state.isKilled) return "killed";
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
