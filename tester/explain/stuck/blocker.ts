/**
 * Answers the question why a step didn't run. It walks back from the step to its callers, until something stands in the
 * way.
 */
import type { Probe } from "../../engine/realm/program";
import type { NodeId } from "../../engine/trace/event";
import type { LoggedTurn } from "../replay/logged-turns";
import { conditionBefore } from "./conditions";
import type { Period, Wait } from "./period";
import { timerAt, timerSetters } from "./timers";
import { requestOf, waitBefore, type Blocker } from "./waits";

const CALLS_MAX = 5;
/** A node that polls has thousands of turns, which take only a few different paths. */
const TURNS_MAX = 60;
const WAITS_MAX = 200;

/** Returns the latest turn of each path through the code. With `peer`, it leaves out the replies of other peers. */
export function distinctTurns(turns: readonly LoggedTurn[], peer?: NodeId): LoggedTurn[] {
  const paths = new Set<string>();
  const concerns = ({ trigger }: LoggedTurn): boolean =>
    peer === undefined ||
    (trigger?.kind === "return" ? trigger.from === peer : trigger?.kind !== "noreply" || trigger.to === peer);
  return turns.filter((each) => concerns(each) && !paths.has(each.ran) && paths.add(each.ran)).slice(0, TURNS_MAX);
}

/**
 * Returns the targets, then the calls of their functions, and so on. It doesn't look beyond a timer that was set, or
 * beyond the function of `stop`.
 */
export function callChain(period: Period, targets: readonly Probe[], stop?: Probe): Probe[][] {
  const { outline } = period;
  const seen = new Set(outline.around(stop ?? {}).slice(-1));
  const levels: Probe[][] = [];
  for (let level = targets; levels.length <= CALLS_MAX && level.length > 0;) {
    levels.push([...level]);
    const open = level.filter((probe) => period.lastStepAt(timerSetters(outline, [probe])) === undefined);
    const functions = open.flatMap((probe) => outline.around(probe).at(-1) ?? []);
    level = functions.filter((each) => !seen.has(each) && seen.add(each)).flatMap((each) => outline.callersOf(each));
  }
  return levels;
}

/** Returns what kept a timer's callback from setting the next timer. Otherwise describes the last timer. */
function stoppedTimer(period: Period, chain: readonly Probe[], turns: readonly LoggedTurn[]): Blocker | undefined {
  const { outline, run } = period;
  const setters = timerSetters(outline, chain);
  const timer = timerAt(period, setters);
  if (timer?.kind !== "lapse") return timer;
  const isInRound = (setter: Probe): boolean =>
    period.turns.some((turn) => turn.trigger?.kind === "fire" && period.hasRun(turn, outline.around(setter).at(-1)!));
  const next = setters.filter(isInRound);
  return waitBefore(period, next, period.openWaits()) ?? conditionBefore(run, next, turns) ?? timer;
}

/**
 * Returns what kept the node from reaching a chain of calls during the period, or undefined if the recording doesn't
 * show it. Several paths may lead to a target, and most of them are rightly closed. So a wait for something definite
 * comes first, then a timer that has stopped, and then the nearest condition or wait for a signal.
 *
 * @param peer the only peer that the target didn't run for
 */
export function blockerOf(period: Period, levels: readonly Probe[][], peer?: NodeId): Blocker | undefined {
  const { run, outline } = period;
  // If other tasks have passed a wait since, it holds up only its own. That matters only if it is this peer's task.
  const holdsUp = (wait: Wait): boolean =>
    !wait.isOvertaken || (peer !== undefined && (requestOf(period, wait)?.to ?? peer) === peer);
  const waits = period.openWaits().slice(-WAITS_MAX).filter(holdsUp);
  const turns = distinctTurns(period.turns, peer);
  const all = levels.flat();
  const newWaits = waits.filter(({ turn }) => turn.n >= (period.turns.at(-1)?.n ?? Infinity));
  const definite = waitBefore(period, [...all, ...timerSetters(outline, all)], newWaits);
  if (definite?.kind === "wait") return definite;
  // The handler of a reply may send again, but rightly doesn't if all is well. It is in the way only if it ends a loop.
  const isReply = ({ trigger }: LoggedTurn): boolean => peer !== undefined && trigger?.kind === "return";
  const conditionAt = (level: readonly Probe[]): Blocker | undefined =>
    turns.flatMap((turn) => conditionBefore(run, level, [turn], isReply(turn)) ?? []).at(0);
  const nearest = levels.map((level) => waitBefore(period, level, newWaits) ?? conditionAt(level));
  return stoppedTimer(period, all, turns) ?? nearest.find(Boolean) ?? waitBefore(period, all, waits);
}
