/**
 * Answers the question why a line didn't run. It walks back from the line to its callers, until something stands in the
 * way.
 */
import type { NodeId } from "../../engine/trace/event";
import { ACTIONS } from "../frame/actions";
import { conditionBefore } from "./conditions";
import type { Spot } from "./outline";
import { placeOf, timeOf, type Period, type Timed } from "./period";
import { endsTimer, waitBefore, type Blocker } from "./waits";

const CALLS_MAX = 5;
/** A node that polls has thousands of turns, which take only a few different paths. */
const TURNS_MAX = 60;

export const SETS_TIMER = /\bset(Timeout|Interval)\(|\bAfterFunc\(/;

/** Returns the latest turn of each path through the code. With `peer`, it leaves out the replies of other peers. */
export function turnsOf(period: Period, peer: NodeId | undefined): Timed[] {
  const paths = new Set<string>();
  const concerns = ({ event }: Timed): boolean =>
    peer === undefined ||
    (event.kind === "return" ? event.from === peer : event.kind !== "noreply" || event.to === peer);
  return period.turns
    .filter((each) => concerns(each) && !paths.has(each.turn.ran) && paths.add(each.turn.ran))
    .slice(0, TURNS_MAX);
}

/** Describes the last timer that was set at one of the spots, unless it keeps firing. */
function timerAt(period: Period, spots: readonly Spot[]): Blocker | undefined {
  const set = period.lastRunOf(spots);
  if (set === undefined) return undefined;
  const place = placeOf(set.spot);
  const hit = period.hitAt(set, set.spot, 0.7);
  const isRepeating = /setInterval/.test(period.outline.textAt(set.spot));
  const timers = period.effectsOf(set.turn).filter((event) => event.kind === "arm");
  const isPending = timers.length === 1 && !period.life.some((each) => endsTimer(each, timers[0].timer));
  const isIdle = period.turns.every(({ event }) => event.kind !== "fire" || event.n <= period.from);
  if (isPending && (isIdle || set.event.n <= period.from)) {
    const says = `${period.name} waits for the ${Math.round(timers[0].delayUs / 1_000)} ms timer that ${place} set at ${timeOf(set)}.`;
    return { ...hit, kind: "timer", says };
  }
  const hasLapsed = isRepeating ? isIdle : set.event.n <= period.from;
  return hasLapsed
    ? { ...hit, kind: "lapse", says: `${period.name} has set no timer at ${place} since ${timeOf(set)}.` }
    : undefined;
}

/**
 * Returns the spots, then those that call their functions, and so on. It doesn't look beyond a timer that has been set,
 * or an election.
 */
function callChain(period: Period, targets: readonly Spot[]): Spot[][] {
  const { outline } = period;
  const seen = new Set(outline.spotsOf(...ACTIONS.leads.patterns).map(({ branch }) => outline.functionOf(branch)));
  const levels: Spot[][] = [];
  for (let spots = targets; levels.length <= CALLS_MAX && spots.length > 0;) {
    levels.push([...spots]);
    const open = spots.filter((spot) => period.lastRunOf(timerSetters(period, [spot])) === undefined);
    const functions = open.map(({ branch }) => outline.functionOf(branch));
    spots = functions.filter((each) => !seen.has(each) && seen.add(each)).flatMap((each) => outline.callersOf(each));
  }
  return levels;
}

function timerSetters({ outline }: Period, spots: readonly Spot[]): Spot[] {
  return spots.flatMap((spot) => (SETS_TIMER.test(outline.textAt(spot)) && outline.spotAt(spot)) || []);
}

/**
 * Returns what kept a timer's callback, or a reply's handler, from setting the next timer. Otherwise describes the last
 * timer.
 */
function stoppedTimer(period: Period, spots: readonly Spot[], turns: readonly Timed[]): Blocker | undefined {
  const { outline } = period;
  const setters = timerSetters(period, spots);
  const timer = timerAt(period, setters);
  if (timer?.kind !== "lapse") return timer;
  const rounds = spots
    .filter((spot) => !SETS_TIMER.test(outline.textAt(spot)))
    .map(({ branch }) => outline.functionOf(branch));
  const again = setters.filter(({ branch }) => {
    const own = outline.functionOf(branch);
    return own.name === undefined || rounds.includes(own);
  });
  const isRound = (spot: Spot): boolean =>
    period.turns.some(
      ({ turn, event }) => event.kind === "fire" && period.hasRun(turn, outline.functionOf(spot.branch)),
    );
  const next = again.filter(isRound);
  return waitBefore(period, next, period.openWaits()) ?? conditionBefore(period, next, turns) ?? timer;
}

/**
 * Returns what kept the node from running the spots during the period, or undefined if the recording doesn't show it.
 * Several paths may lead to a spot, and most of them are rightly closed. So a wait for something definite comes first,
 * then a timer that has stopped, and then the nearest condition or wait for a signal.
 *
 * @param peer the only peer that the spots didn't run for
 */
export function blockerOf(period: Period, targets: readonly Spot[], peer?: NodeId): Blocker | undefined {
  const waits = period.openWaits().filter(({ isOvertaken }) => peer !== undefined || !isOvertaken);
  const turns = turnsOf(period, peer);
  const levels = callChain(period, targets);
  const all = levels.flat();
  const newTurns = new Set(period.turns.map(({ turn }) => turn));
  const newWaits = waits.filter(({ turn }) => newTurns.has(turn));
  const definite = waitBefore(period, [...all, ...timerSetters(period, all)], newWaits);
  if (definite?.kind === "wait") return definite;
  // The handler of a reply may send again, but rightly doesn't if all is well. It is in the way only if it ends a loop.
  const isReply = ({ event }: Timed): boolean => peer !== undefined && event.kind === "return";
  const conditionAt = (spots: readonly Spot[]): Blocker | undefined =>
    turns.flatMap((turn) => conditionBefore(period, spots, [turn], isReply(turn)) ?? []).at(0);
  const nearest = levels.map((spots) => waitBefore(period, spots, newWaits) ?? conditionAt(spots));
  return stoppedTimer(period, all, turns) ?? nearest.find(Boolean) ?? waitBefore(period, all, waits);
}
