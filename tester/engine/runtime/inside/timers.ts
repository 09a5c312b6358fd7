/**
 * Implements `setTimeout` and the other global timer functions in virtual time.
 *
 * A timer's handle is a number, as its type says, and every number has the members of Node's `Timeout`. With objects,
 * a program that trusts that type would fail at `typeof timer === "number"`.
 */
import {
  apply,
  bare,
  ErrorBuiltin,
  follow,
  inherits,
  install,
  mapGet,
  mapSet,
  NumberBuiltin,
  ObjectBuiltin,
  own,
  trunc,
  TypeErrorBuiltin,
  uncurry,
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
 * No garbage collector can tell that a program has dropped a number, so a timeout that has fired is kept for `refresh`.
 * It is forgotten once this many more with the same callback have fired, unless it has ever been refreshed. So a loop
 * of sleeps needs little memory, and doesn't displace an election timer.
 */
const KEPT_FOR_EACH_CALLBACK = 1_000;

const DISPOSE: typeof Symbol.dispose = Symbol.dispose;
const codeOf = uncurry<(callback: Callback) => string>(Function.prototype.toString);
const NumberPrototype = Number.prototype;
const valueOf = uncurry<(handle: unknown) => number>(Number.prototype.valueOf);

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

function newTimer(what: string, callback: unknown, delayUs: number, args: unknown[], repeats: boolean): number {
  if (typeof callback !== "function") throw new TypeErrorBuiltin(what + " needs a function to call");
  const frames = repeats && delayUs <= FAST_INTERVAL_US ? extractFrames(new ErrorBuiltin()) : "";
  const timer: Timer = {
    id: 0,
    armed: 0,
    callback: callback as Callback,
    args,
    delayUs,
    repeats,
    wasRefreshed: false,
    frames,
  };
  arm(timer);
  timer.id = timer.armed;
  node.handles[timer.id] = timer;
  return timer.id;
}

export function setTimeout(callback: Callback, delayMs?: number, ...args: unknown[]): number {
  return newTimer("setTimeout", callback, delayUsOf(delayMs), args, false);
}

export function setImmediate(callback: Callback, ...args: unknown[]): number {
  return newTimer("setImmediate", callback, IMMEDIATE_US, args, false);
}

export function setInterval(callback: Callback, delayMs?: number, ...args: unknown[]): number {
  return newTimer("setInterval", callback, delayUsOf(delayMs), args, true);
}

/** Clears a timeout, an interval or an immediate. As in Node, an invalid handle is ignored. */
export function clearTimer(handle?: unknown): void {
  // `Object.assign(handle, …)` returns the number in a box.
  const isBoxed = typeof handle === "object" && handle !== null && inherits(handle, NumberPrototype);
  const id = isBoxed ? valueOf(handle) : handle;
  const timer = typeof id === "number" ? node.handles[id] : undefined;
  if (timer === undefined) return;
  node.handles[id as number] = undefined;
  if (timer !== "forgotten") disarm(timer);
}

/** Starts the delay again, even if the timer has fired. A timer that was cleared stays cleared. */
function refresh(handle: number): void {
  const timer = node.handles[handle];
  if (timer === undefined) return;
  if (timer === "forgotten")
    throw new ErrorBuiltin("this timeout fired too long ago for its first refresh(): set a new one instead");
  timer.wasRefreshed = true;
  disarm(timer);
  arm(timer);
}

/** Keeps a timeout that has fired, in place of the oldest one whose callback has the same name, or else code. */
function keep(timer: Timer): void {
  const kind = own<{ name: string }, "name">(timer.callback, "name") || codeOf(timer.callback);
  let fired = mapGet(node.fired, kind);
  if (fired === undefined) mapSet(node.fired, kind, (fired = { count: 0, newest: bare() }));
  const place = fired.count++ % KEPT_FOR_EACH_CALLBACK;
  const oldest = fired.newest[place];
  if (oldest?.wasRefreshed === false && node.handles[oldest.id] === oldest) node.handles[oldest.id] = "forgotten";
  fired.newest[place] = timer;
}

/** Runs an expired timer. An interval is rearmed after its callback, unless the callback cleared or refreshed it. */
export function fire(id: number): void {
  const timer = node.timers[id];
  if (timer === undefined) return;
  node.timers[id] = undefined;
  timer.armed = 0;
  apply(timer.callback, timer.id, timer.args);
  if (timer.armed !== 0 || node.handles[timer.id] !== timer) return;
  if (timer.repeats) arm(timer);
  else if (!timer.wasRefreshed) keep(timer);
}

/** The members of a handle. A server runs until it crashes, so `unref` changes only what `hasRef` returns. */
const MEMBERS = {
  refresh(this: unknown): number {
    refresh(valueOf(this));
    return valueOf(this);
  },
  ref(this: unknown): number {
    node.unreferenced[valueOf(this)] = undefined;
    return valueOf(this);
  },
  unref(this: unknown): number {
    node.unreferenced[valueOf(this)] = true;
    return valueOf(this);
  },
  hasRef(this: unknown): boolean {
    return node.unreferenced[valueOf(this)] === undefined;
  },
  [DISPOSE](this: unknown): void {
    clearTimer(valueOf(this));
  },
};

/** Only an object can be disposed of, so a stack boxes a handle. For `using`, compiler/using-handles.ts does. */
export function installHandles(): void {
  for (const key of Reflect.ownKeys(MEMBERS)) install(Number.prototype, key, MEMBERS[key as keyof typeof MEMBERS]);
  for (const { prototype } of [DisposableStack, AsyncDisposableStack]) {
    const useObject = uncurry<(stack: unknown, value: unknown) => void>(prototype.use);
    install(prototype, "use", function use(this: unknown, value: unknown): unknown {
      useObject(this, typeof value === "number" ? ObjectBuiltin(value) : value);
      return value;
    });
  }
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
