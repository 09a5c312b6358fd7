/**
 * Connects the timers of a failed run's replay with the calls that set them, so that the report on a stuck node can
 * point to a timer that is too long or was never set again.
 *
 * In the trace, a timer is set by an "arm" event and expires in a "fire" event. A probe is an instrumented place in the
 * source, a hit is one evaluation of it, and a turn is a node's handling of one event.
 */
import type { Probe } from "../../engine/runtime/program";
import type { EventOf } from "../../engine/trace/event";
import type { LoggedTurn } from "../replay/logged-turns";
import { endOfPath } from "../replay/names";
import type { ProgramStructure } from "../replay/program-structure";
import type { Recording } from "../replay/recording";
import { isKind } from "../search-lists";
import { pendingTimers } from "../trace-index";
import { NodeActivity } from "./node-activity";
import { blockingHitAt, endsTimer, type BlockingHit } from "./waits";

export function setsTimer(probe: Probe): boolean {
  return probe.kind === "call" && /^(setTimeout|setInterval|AfterFunc)$/.test(endOfPath(probe));
}

/** Returns the calls that make one of these places a timer's callback. */
export function timerSetters(structure: ProgramStructure, places: readonly Probe[]): Probe[] {
  const isAt = (setter: Probe, { file, line }: Probe) =>
    file === setter.file &&
    (line === setter.line || (line === setter.line + 1 && structure.textAt(setter).endsWith("(")));
  return structure.find((probe) => setsTimer(probe) && places.some((place) => isAt(probe, place)));
}

/**
 * Finds the last timer that one of the calls set. The kind is "timer" if it is still pending, and "lapse" if
 * nothing has set it again during the activity's period. Returns undefined if it keeps firing.
 */
export function findLastTimer(activity: NodeActivity, setters: readonly Probe[]): BlockingHit | undefined {
  const settingHit = activity.lastHitAt(setters);
  if (settingHit === undefined) return undefined;
  const pendingHit = ({ delayUs }: EventOf<"arm">, isInterval: boolean): BlockingHit => ({
    ...settingHit,
    kind: "timer",
    remark: { kind: "timer-pending", set: settingHit, delayUs, isInterval },
  });
  const timers = settingHit.turn.effects.filter(isKind("arm"));
  const isPending = timers.length === 1 && !activity.eventsSinceBoot.some((each) => endsTimer(each, timers[0].timer));
  const hasNoTimerFired = activity.turns.every(({ trigger, n }) => trigger?.kind !== "fire" || n <= activity.from);
  const wasSetBeforePeriod = settingHit.turn.n <= activity.from;
  if (isPending && (hasNoTimerFired || wasSetBeforePeriod)) return pendingHit(timers[0], false);
  const isInterval = settingHit.probe.text === "setInterval";
  if (!(isInterval ? hasNoTimerFired : wasSetBeforePeriod)) return undefined;
  // In the trace, an interval sets a new timer of the same length each time that it fires.
  const pending = isInterval ? pendingTimers(activity.eventsSinceBoot) : [];
  const next = pending.find(({ n, delayUs }) => timers.some((first) => first.n < n && first.delayUs === delayUs));
  if (next !== undefined) return pendingHit(next, true);
  return { ...settingHit, kind: "lapse", remark: { kind: "timer-lapsed", set: settingHit } };
}

/** Returns the wait that a timer's turn ended, or else the call that set the timer. */
export function findTimerSource(run: Recording, turn: LoggedTurn | undefined): BlockingHit | undefined {
  if (turn?.trigger?.kind !== "fire") return undefined;
  const { structure, lines } = run;
  const before = new NodeActivity(run, turn.server, 0, turn.n - 1);
  // A wait reports `+id` when it begins and `-id` when it ends. The turn starts with the waits that the timer ended. A
  // helper's wait ends first, and then that of its caller, which knows why it waits, so take the last.
  const hits = lines.hitsOf(turn);
  const firstOther = hits.findIndex(({ probe, result }) => probe.kind !== "wait" || result.startsWith("+"));
  const ended = hits.slice(0, firstOther === -1 ? undefined : firstOther).at(-1);
  const wait = ended && before.openWaits().find(({ id }) => id === -Number(ended.result));
  if (wait !== undefined)
    return { ...blockingHitAt(before, wait), remark: { kind: "timer-awaited", place: wait.probe } };
  const { timer } = turn.trigger;
  const armed = before.turnsSinceBoot.find(({ effects }) =>
    effects.some((each) => each.kind === "arm" && each.timer === timer),
  );
  const arms = armed?.effects.filter(isKind("arm")) ?? [];
  const calls = armed === undefined ? [] : lines.hitsOf(armed).filter(({ probe }) => setsTimer(probe));
  const callback = lines.branchesOf(turn).at(0);
  const setters = timerSetters(structure, callback?.kind === "function" ? structure.callersOf(callback) : []);
  // The order tells which call set this timer, unless the turn has set some in another way.
  const settingHit =
    calls.length > 0 && calls.length === arms.length
      ? calls[arms.findIndex((each) => each.timer === timer)]
      : before.lastHitAt(setters);
  return settingHit && { ...settingHit, kind: "timer", remark: { kind: "timer-set", place: settingHit.probe } };
}
