/** Implements `node:timers/promises` with a realm's timers. */
import { onAbort, throwIfAborted, type Abortable } from "./abortable";
import { wrongType } from "./errors";

/** Catches `setTimeout(callback, 10)` in a file whose import hides the global function. */
function checkDelay(delayMs: unknown): void {
  if (delayMs !== undefined && typeof delayMs !== "number") throw wrongType("delay", "a number");
}

/** @param start sets a timer, and returns its handle */
function wait<T>(start: (done: () => void) => unknown, value: T, { signal }: Abortable = {}): Promise<T> {
  let stopListening: (() => void) | undefined;
  const waiting = new Promise<T>((resolve, reject) => {
    throwIfAborted(signal);
    const timer = start(() => resolve(value));
    if (signal === undefined) return;
    stopListening = onAbort(signal, (error) => {
      clearTimeout(timer as number); // In a realm, this clears an immediate too.
      reject(error);
    });
  });
  // Node's promise passes through as many microtasks, so a wait that its rival cancels loses their race.
  return stopListening === undefined ? waiting : waiting.then().finally(stopListening).then();
}

function timeout(delayMs?: number, value?: unknown, options?: Abortable): Promise<unknown> {
  const start = (done: () => void): unknown => {
    checkDelay(delayMs);
    return setTimeout(done, delayMs);
  };
  return wait(start, value, options);
}

function immediate(value?: unknown, options?: Abortable): Promise<unknown> {
  return wait(setImmediate, value, options);
}

/** As in Node, a slow reader gets every tick that it has missed, even after an abort. */
async function* interval(delayMs?: number, value?: unknown, { signal }: Abortable = {}): AsyncGenerator<unknown> {
  checkDelay(delayMs);
  let unread = 0;
  let wake: ((outcome?: Promise<never>) => void) | undefined;
  const stopListening = onAbort(signal, (error) => {
    clearInterval(timer);
    wake?.(Promise.reject(error));
  });
  const timer = setInterval(() => {
    unread++;
    wake?.();
    wake = undefined;
  }, delayMs);
  try {
    for (;;) {
      await new Promise<void>((resolve) => (wake = resolve));
      for (; unread > 0; unread--) yield value;
      throwIfAborted(signal);
    }
  } finally {
    clearInterval(timer);
    stopListening();
  }
}

export const timers = {
  setTimeout: timeout,
  setImmediate: immediate,
  setInterval: interval,
  scheduler: {
    wait: (delayMs: number, options?: Abortable): Promise<unknown> => timeout(delayMs, undefined, options),
    yield: (): Promise<unknown> => immediate(),
  },
};
