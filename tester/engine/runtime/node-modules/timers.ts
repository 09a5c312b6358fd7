/** Implements `node:timers/promises` with a realm's timers. */
import { onAbort, throwIfAborted, type Abortable } from "./abortable";
import { wrongType } from "./errors";

/** Catches `setTimeout(callback, 10)` in a file whose import hides the global function. */
function checkDelay(delayMs: unknown): void {
  if (delayMs !== undefined && typeof delayMs !== "number") throw wrongType("delay", "a number");
}

/** @param start sets a timer, and returns its handle */
function wait<T>(start: (done: () => void) => unknown, value: T, { signal }: Abortable = {}): Promise<T> {
  return new Promise((resolve, reject) => {
    throwIfAborted(signal);
    const timer = start(() => {
      stopListening();
      resolve(value);
    });
    const stopListening = onAbort(signal, (error) => {
      clearTimeout(timer as number); // In a realm, this clears an immediate too.
      reject(error);
    });
  });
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
  let wake: (() => void) | undefined;
  const stopListening = onAbort(signal, () => {
    clearInterval(timer);
    wake?.();
  });
  const timer = setInterval(() => {
    unread++;
    wake?.();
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
