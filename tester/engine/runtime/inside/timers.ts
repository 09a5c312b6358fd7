/** Implements `setTimeout` and the other global timer functions in virtual time. */
import {
  apply,
  ErrorBuiltin,
  follow,
  mapDelete,
  mapGet,
  mapSet,
  NumberBuiltin,
  trunc,
  TypeErrorBuiltin,
} from "./builtins";
import { IMMEDIATE_US, TIMER_MAX_MS } from "../wire";
import { countTimer } from "./busy-line";
import { emit, emitArm } from "./outbox";
import { extractFrames, reportError } from "./thrown";
import { node, type Callback, type Timer } from "./node";

/** The minimum delay. As in Node, it replaces any delay that is out of range. */
const MIN_DELAY_MS = 1;
/** An interval with this delay or less counts as fast. It may fire up to a thousand times per second. */
const FAST_INTERVAL_US = 5_000;

function delayUsOf(delayMs: unknown): number {
  const ms = typeof delayMs === "number" ? delayMs : NumberBuiltin(delayMs ?? 0);
  return ms >= MIN_DELAY_MS && ms <= TIMER_MAX_MS ? trunc(ms * 1000) : MIN_DELAY_MS * 1000;
}

function arm(timer: Timer): void {
  countTimer(timer.frames);
  timer.armed = ++node.lastTimer;
  node.timers[timer.armed] = timer;
  emitArm(timer.armed, timer.delayUs);
}

function newTimer(what: string, callback: unknown, delayUs: number, args: unknown[], repeats: boolean): Timer {
  if (typeof callback !== "function") throw new TypeErrorBuiltin(what + " needs a function to call");
  const frames = repeats && delayUs <= FAST_INTERVAL_US ? extractFrames(new ErrorBuiltin()) : "";
  const timer: Timer = { handle: 0, armed: 0, callback: callback as Callback, args, delayUs, repeats, frames };
  arm(timer);
  timer.handle = timer.armed;
  return timer;
}

export function setTimeout(callback: Callback, delayMs?: number, ...args: unknown[]): number {
  return newTimer("setTimeout", callback, delayUsOf(delayMs), args, false).handle;
}

export function setImmediate(callback: Callback, ...args: unknown[]): number {
  return newTimer("setImmediate", callback, IMMEDIATE_US, args, false).handle;
}

export function setInterval(callback: Callback, delayMs?: number, ...args: unknown[]): number {
  const timer = newTimer("setInterval", callback, delayUsOf(delayMs), args, true);
  mapSet(node.intervals, timer.handle, timer);
  return timer.handle;
}

/** Clears a timeout, an interval or an immediate. As in Node, an invalid handle is ignored. */
export function clearTimer(handle?: unknown): void {
  if (typeof handle !== "number") return;
  const timer = mapGet(node.intervals, handle) ?? node.timers[handle];
  if (timer === undefined || timer.handle !== handle) return;
  mapDelete(node.intervals, handle);
  timer.repeats = false;
  if (timer.armed === 0) return;
  node.timers[timer.armed] = undefined;
  emit("disarm", timer.armed);
  timer.armed = 0;
}

/** Runs an expired timer. An interval is rearmed after its callback, unless the callback cleared it. */
export function fire(id: number): void {
  const timer = node.timers[id];
  if (timer === undefined) return;
  node.timers[id] = undefined;
  timer.armed = 0;
  if (timer.args.length === 0) (0, timer.callback)();
  else apply(timer.callback, undefined, timer.args);
  if (timer.repeats) arm(timer);
}

export function queueMicrotask(callback: () => void): void {
  if (typeof callback !== "function") throw new TypeErrorBuiltin("queueMicrotask needs a function to call");
  const report = (error: unknown): void => reportError("throw", error);
  void follow(
    undefined,
    () => {
      try {
        callback();
      } catch (error) {
        report(error);
      }
    },
    report,
  );
}
