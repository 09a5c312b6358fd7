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
import { extractFrames, reportError, warnOnce } from "./thrown";
import { node, type Callback, type Timer } from "./node";

/** The minimum delay. As in Node, it replaces any delay that is out of range. */
const MIN_DELAY_MS = 1;
/** An interval with this delay or less counts as fast. It may fire up to a thousand times per second. */
const FAST_INTERVAL_US = 5_000;

/**
 * Whether handles are objects, as in Node. Only a program that names one of their members gets objects
 * (compiler/timer-handles.ts). For any other, a handle is the number that its type says.
 */
let givesObjects = false;

export function useHandleObjects(): void {
  givesObjects = true;
}

const KEY = Symbol();
const TO_PRIMITIVE: typeof Symbol.toPrimitive = Symbol.toPrimitive;
const DISPOSE: typeof Symbol.dispose = Symbol.dispose;

/** Returns the timer behind a handle, or undefined for any other object. */
let timerOf: (handle: object) => Timer | undefined;

export class Timeout {
  readonly #timer: Timer;
  /** A server runs until it crashes, so no timer needs to keep it alive. */
  #hasRef = true;

  static {
    timerOf = (handle) => (#timer in handle ? handle.#timer : undefined);
  }

  constructor(key: unknown, timer: Timer) {
    // The submission can reach this constructor, and must not forge a timer with it.
    if (key !== KEY) throw new TypeErrorBuiltin("Illegal constructor");
    this.#timer = timer;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  [TO_PRIMITIVE](): number {
    return this.#timer.id;
  }

  [DISPOSE](): void {
    clear(this.#timer);
  }

  /** Starts the delay again, even if the timer has fired. A timer that was cleared stays cleared. */
  refresh(): this {
    const timer = this.#timer;
    if (timer.isCleared) return this;
    disarm(timer);
    mapSet(node.rearmed, timer.id, timer);
    arm(timer);
    return this;
  }
}

function delayUsOf(delayMs: unknown): number {
  const ms = typeof delayMs === "number" ? delayMs : NumberBuiltin(delayMs ?? 0);
  if (ms >= MIN_DELAY_MS && ms <= TIMER_MAX_MS) return trunc(ms * 1000);
  if (ms < 0) warnOnce("delay-negative");
  else if (ms > TIMER_MAX_MS) warnOnce("delay-overflow");
  else if (ms !== ms) warnOnce("delay-nan");
  return MIN_DELAY_MS * 1000;
}

function arm(timer: Timer): void {
  countTimer(timer.frames);
  timer.armed = ++node.lastTimer;
  node.timers[timer.armed] = timer;
  emitArm(timer.armed, timer.delayUs);
}

function disarm(timer: Timer): void {
  if (timer.armed === 0) return;
  node.timers[timer.armed] = undefined;
  emit("disarm", timer.armed);
  timer.armed = 0;
}

function clear(timer: Timer): void {
  mapDelete(node.rearmed, timer.id);
  timer.isCleared = true;
  disarm(timer);
}

type Handle = object | number;

function newTimer(what: string, callback: unknown, delayUs: number, args: unknown[], repeats: boolean): Handle {
  if (typeof callback !== "function") throw new TypeErrorBuiltin(what + " needs a function to call");
  const frames = repeats && delayUs <= FAST_INTERVAL_US ? extractFrames(new ErrorBuiltin()) : "";
  const timer: Timer = {
    id: 0,
    handle: undefined,
    armed: 0,
    callback: callback as Callback,
    args,
    delayUs,
    repeats,
    isCleared: false,
    frames,
  };
  arm(timer);
  timer.id = timer.armed;
  if (repeats) mapSet(node.rearmed, timer.id, timer);
  if (givesObjects) timer.handle = new Timeout(KEY, timer);
  return timer.handle ?? timer.id;
}

export function setTimeout(callback: Callback, delayMs?: number, ...args: unknown[]): Handle {
  return newTimer("setTimeout", callback, delayUsOf(delayMs), args, false);
}

export function setImmediate(callback: Callback, ...args: unknown[]): Handle {
  return newTimer("setImmediate", callback, IMMEDIATE_US, args, false);
}

export function setInterval(callback: Callback, delayMs?: number, ...args: unknown[]): Handle {
  return newTimer("setInterval", callback, delayUsOf(delayMs), args, true);
}

function findTimer(handle: unknown): Timer | undefined {
  if (typeof handle !== "number") return typeof handle === "object" && handle !== null ? timerOf(handle) : undefined;
  const timer = mapGet(node.rearmed, handle) ?? node.timers[handle];
  return timer?.id === handle ? timer : undefined;
}

/** Clears a timeout, an interval or an immediate. As in Node, an invalid handle is ignored. */
export function clearTimer(handle?: unknown): void {
  const timer = findTimer(handle);
  if (timer !== undefined) clear(timer);
}

/** Runs an expired timer. An interval is rearmed after its callback, unless the callback cleared or refreshed it. */
export function fire(id: number): void {
  const timer = node.timers[id];
  if (timer === undefined) return;
  node.timers[id] = undefined;
  timer.armed = 0;
  if (id !== timer.id && !timer.repeats) mapDelete(node.rearmed, timer.id);
  if (timer.args.length === 0 && timer.handle === undefined) (0, timer.callback)();
  else apply(timer.callback, timer.handle, timer.args);
  if (timer.repeats && !timer.isCleared && timer.armed === 0) arm(timer);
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
