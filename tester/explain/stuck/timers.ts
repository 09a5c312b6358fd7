/** Connects timers with the steps that set them. */
import type { Probe } from "../../engine/realm/program";
import type { LoggedTurn } from "../replay/logged-turns";
import { pathOf } from "../replay/names";
import type { Outline } from "../replay/outline";
import { placeOf, type Recording } from "../replay/recording";
import { Period } from "./period";
import { blockerAt, endsTimer, type Blocker } from "./waits";

export function setsTimer(probe: Probe): boolean {
  return probe.kind === "call" && /^(setTimeout|setInterval|AfterFunc)$/.test(pathOf(probe).at(-1) ?? "");
}

/** Returns the calls that make one of these places a timer's callback. */
export function timerSetters(outline: Outline, places: readonly Probe[]): Probe[] {
  const isAt = (setter: Probe, { file, line }: Probe): boolean =>
    file === setter.file &&
    (line === setter.line || (line === setter.line + 1 && outline.textAt(setter).endsWith("(")));
  return outline.find((probe) => setsTimer(probe) && places.some((place) => isAt(probe, place)));
}

/** Describes the last timer that one of the calls set, unless it keeps firing. */
export function timerAt(period: Period, setters: readonly Probe[]): Blocker | undefined {
  const set = period.lastStepAt(setters);
  if (set === undefined) return undefined;
  const place = placeOf(set.probe);
  const time = period.run.timeOf(set.turn);
  const timers = set.turn.effects.filter((event) => event.kind === "arm");
  const isPending = timers.length === 1 && !period.life.some((each) => endsTimer(each, timers[0].timer));
  const isIdle = period.turns.every(({ trigger, n }) => trigger?.kind !== "fire" || n <= period.from);
  const isOld = set.turn.n <= period.from;
  if (isPending && (isIdle || isOld)) {
    const says = `${period.name} waits for the ${Math.round(timers[0].delayUs / 1_000)} ms timer that ${place} set at ${time}.`;
    return { ...set, kind: "timer", says };
  }
  if (!(set.probe.text === "setInterval" ? isIdle : isOld)) return undefined;
  return { ...set, kind: "lapse", says: `${period.name} has set no timer at ${place} since ${time}.` };
}

/** Returns the wait that a timer's turn ended, or else the call that set the timer. */
export function timerOf(run: Recording, turn: LoggedTurn | undefined): Blocker | undefined {
  if (turn?.trigger?.kind !== "fire") return undefined;
  const { outline, lines } = run;
  const before = new Period(run, turn.server, 0, turn.n - 1);
  // A helper's wait ends first, and then that of its caller, which knows why it waits.
  const steps = lines.stepsOf(turn);
  const firstOther = steps.findIndex(({ probe, result }) => probe.kind !== "wait" || result.startsWith("+"));
  const ended = steps.slice(0, firstOther === -1 ? undefined : firstOther).at(-1);
  const wait = ended && before.openWaits().find(({ id }) => id === -Number(ended.result));
  if (wait !== undefined) return { ...blockerAt(before, wait), says: `It waits at ${placeOf(wait.probe)}.` };
  const { timer } = turn.trigger;
  const armed = before.lifeTurns.find(({ effects }) =>
    effects.some((each) => each.kind === "arm" && each.timer === timer),
  );
  const arms = armed?.effects.filter((each) => each.kind === "arm") ?? [];
  const calls = armed === undefined ? [] : lines.stepsOf(armed).filter(({ probe }) => setsTimer(probe));
  const callback = lines.branchesOf(turn).at(0);
  const setters = timerSetters(outline, callback?.kind === "function" ? outline.callersOf(callback) : []);
  // The order tells which call set this timer, unless the turn has set some in another way.
  const set =
    calls.length > 0 && calls.length === arms.length
      ? calls[arms.findIndex((each) => each.timer === timer)]
      : before.lastStepAt(setters);
  return set && { ...set, kind: "timer", says: `That timer was set at ${placeOf(set.probe)}.` };
}
