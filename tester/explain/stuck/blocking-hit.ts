/**
 * Finds out why some code, such as the sending of a heartbeat, didn't run on a stuck node. It walks back from that code
 * to its callers, until the replay's recording shows a condition, a wait or a stopped timer that blocked it.
 *
 * The targets are the probes (instrumented places in the source) that should have run. A `NodeActivity` is what the
 * node did in the period of interest, as turns that each handle one event. A result's `kind` is "wait" for a wait for a
 * reply, a timer or a lock, "signal" for a wait that only the node's own code can end, and "lapse" for a timer that
 * nothing has set again.
 */
import { addIfNew } from "../../base/add-if-new";
import type { Probe } from "../../engine/runtime/program";
import type { NodeId } from "../../engine/trace/event";
import type { LoggedTurn } from "../replay/logged-turns";
import { findBlockingCondition } from "./conditions";
import type { NodeActivity, Wait } from "./node-activity";
import { findLastTimer, timerSetters } from "./timers";
import { isOtherPeersPause, requestOf, findBlockingWait, type BlockingHit } from "./waits";

const CALLS_MAX = 5;
/** A node that polls has thousands of turns, which take only a few different paths. */
const TURNS_MAX = 60;
const WAITS_MAX = 200;

/** Returns the latest turn of each path through the code. With `peer`, it leaves out the replies of other peers. */
export function distinctTurns(turns: readonly LoggedTurn[], peer?: NodeId): LoggedTurn[] {
  const paths = new Set<string>();
  const concerns = ({ trigger }: LoggedTurn) =>
    peer === undefined ||
    (trigger?.kind === "return" ? trigger.from === peer : trigger?.kind !== "noreply" || trigger.to === peer);
  return turns.filter((each) => concerns(each) && addIfNew(paths, each.ran)).slice(0, TURNS_MAX);
}

/**
 * Returns the targets, then the calls of their functions, and so on. It doesn't look beyond a timer that was set, or
 * beyond the function of `stop`.
 */
export function callChain(activity: NodeActivity, targets: readonly Probe[], stop?: Probe): Probe[][] {
  const { structure } = activity;
  const seen = new Set(structure.around(stop ?? {}).slice(-1));
  const levels: Probe[][] = [];
  for (let level = targets; levels.length <= CALLS_MAX && level.length > 0;) {
    levels.push([...level]);
    const open = level.filter((probe) => activity.lastHitAt(timerSetters(structure, [probe])) === undefined);
    const functions = open.flatMap((probe) => structure.ownFunctionOf(probe) ?? []);
    level = functions.filter((each) => addIfNew(seen, each)).flatMap((each) => structure.callersOf(each));
  }
  return levels;
}

/** Returns what kept a timer's callback from setting the next timer. Otherwise returns the last timer. */
function findStoppedTimer(
  activity: NodeActivity,
  chain: readonly Probe[],
  turns: readonly LoggedTurn[],
): BlockingHit | undefined {
  const { structure, run } = activity;
  const setters = timerSetters(structure, chain);
  const timer = findLastTimer(activity, setters);
  if (timer?.kind !== "lapse") return timer;
  const isInTimerCallback = (setter: Probe) =>
    activity.turns.some(
      (turn) => turn.trigger?.kind === "fire" && activity.hasRun(turn, structure.ownFunctionOf(setter)!),
    );
  const rearmingCalls = setters.filter(isInTimerCallback);
  return (
    findBlockingWait(activity, rearmingCalls, activity.openWaits()) ??
    findBlockingCondition(run, rearmingCalls, turns) ??
    timer
  );
}

/**
 * Returns what kept the node from reaching a chain of calls during the period, or undefined if the recording doesn't
 * show it. Several paths may lead to a target, and most of them are blocked for good reason. So a wait for something
 * definite comes first, then a timer that has stopped, and then the nearest condition or wait for a signal.
 *
 * @param peer the only peer that the target didn't run for
 */
export function findBlockingHit(
  activity: NodeActivity,
  levels: readonly Probe[][],
  peer?: NodeId,
): BlockingHit | undefined {
  const { run, structure } = activity;
  // If other tasks have passed a wait since, it holds up only its own. That matters only if it is this peer's task.
  const holdsUp = (wait: Wait) =>
    !wait.isOvertaken || (peer !== undefined && (requestOf(activity, wait)?.to ?? peer) === peer);
  const open = activity.openWaits().slice(-WAITS_MAX);
  const waits = open.filter(
    (wait) => holdsUp(wait) && (peer === undefined || !isOtherPeersPause(activity, wait, open, peer)),
  );
  const turns = distinctTurns(activity.turns, peer);
  const chainProbes = levels.flat();
  const newWaits = waits.filter(({ turn }) => turn.n >= (activity.turns.at(-1)?.n ?? Infinity));
  const definite = findBlockingWait(activity, [...chainProbes, ...timerSetters(structure, chainProbes)], newWaits);
  if (definite?.kind === "wait") return definite;
  // The handler of a reply may send again, but rightly doesn't if all is well. So in a reply's turn, a condition counts
  // as blocking only if it ends a loop.
  const isReply = ({ trigger }: LoggedTurn) => peer !== undefined && trigger?.kind === "return";
  const conditionAt = (level: readonly Probe[]): BlockingHit | undefined =>
    turns.flatMap((turn) => findBlockingCondition(run, level, [turn], isReply(turn)) ?? []).at(0);
  const nearest = levels.map((level) => findBlockingWait(activity, level, newWaits) ?? conditionAt(level));
  const found =
    findStoppedTimer(activity, chainProbes, turns) ??
    nearest.find(Boolean) ??
    findBlockingWait(activity, chainProbes, waits);
  // A worker that waits for a signal may be rightly idle. It is in the way only if no other wait could be.
  const others = waits.filter(({ probe }) => probe !== found?.probe);
  return found?.kind === "signal" && findBlockingWait(activity, chainProbes, others) !== undefined ? undefined : found;
}
