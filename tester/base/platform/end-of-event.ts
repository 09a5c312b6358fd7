/**
 * Detects when a simulated server or client has finished handling an event: its microtasks have run, and its unhandled
 * rejections are known.
 *
 * Each server and client runs in its own realm (an isolated JavaScript context), but all realms share the process's
 * microtask queue. Node drains it before the next `setImmediate` callback, and then emits `unhandledRejection` for each
 * rejected promise without a handler. Only one realm runs at a time, so a rejection belongs to the realm that received
 * the last event.
 *
 * A queue for each context (`microtaskMode: "afterEvaluate"`) costs about the same, but makes unhandled rejections
 * harder to see.
 */

/** The rejection handler of the realm that received the last event. */
type RejectionHandler = (reason: unknown) => void;

let rejectionHandler: RejectionHandler | undefined;
let installed = false;

/**
 * Whether the kit, rather than a submission, created a promise. Returns false if a malicious prototype makes the check
 * throw.
 */
function isHostPromise(promise: unknown): boolean {
  try {
    return promise instanceof Promise;
  } catch {
    return false;
  }
}

function onRejection(reason: unknown, promise: unknown): void {
  // A rejection of the kit's own promise is a bug in the kit. Rethrow it, so that nothing hides it.
  if (rejectionHandler === undefined || isHostPromise(promise)) throw reason;
  rejectionHandler(reason);
}

/** Sends all further unhandled rejections to `handler`, which belongs to the realm that is about to run. */
export function setRejectionHandler(handler: RejectionHandler): void {
  if (!installed) process.on("unhandledRejection", onRejection);
  installed = true;
  rejectionHandler = handler;
}

const schedule = setImmediate;

/**
 * Node's undocumented function that runs microtasks, ticks and rejection handlers between two callbacks. Without it,
 * each event needs its own `setImmediate`, which gives the same result but costs more CPU time.
 */
const drain = (process as { _tickCallback?: () => void })._tickCallback?.bind(process);

/** After this many events, yield to Node's event loop, so that it can finish pending garbage collection. */
const EVENTS_IN_A_ROW = drain === undefined ? 1 : 64;

/** The callbacks that are waiting for the current event's microtasks to finish. */
const waiting: (() => void)[] = [];
let isScheduled = false;

/** Whether `drain` may be called now. It is false inside a microtask, where V8 can't drain its microtask queue. */
let mayDrain = false;

/**
 * Runs in a `setImmediate`, when no microtask is pending. It calls the waiting callbacks one by one, and drains the
 * microtasks after each.
 */
function runWaitingCallbacks(): void {
  isScheduled = false;
  for (let turns = 0; turns < EVENTS_IN_A_ROW && waiting.length > 0; turns++) {
    mayDrain = drain !== undefined;
    waiting.shift()!();
    mayDrain = false;
    drain?.();
  }
  scheduleEnd();
}

function scheduleEnd(): void {
  if (isScheduled || waiting.length === 0) return;
  isScheduled = true;
  schedule(runWaitingCallbacks);
}

/** Resolves once the current event's microtasks have run. */
export function endOfEvent(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    scheduleEnd();
  });
}

/** Runs `work` in a context where {@link endEventNow} succeeds, if this Node version supports that. */
export function outsideMicrotasks(work: () => void | Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const run = (): void => {
      try {
        resolve(work());
      } catch (error) {
        reject(error as Error);
      }
    };
    if (drain === undefined) return run();
    waiting.push(run);
    scheduleEnd();
  });
}

/**
 * Runs the current event's microtasks immediately. If it returns false, the caller must await {@link endOfEvent}
 * instead.
 */
export function endEventNow(): boolean {
  if (!mayDrain) return false;
  mayDrain = false;
  try {
    drain!();
  } catch (error) {
    // A submission can make Node's own code throw here. Rethrow later, outside the kit's `catch` blocks, to end the
    // process.
    waiting.unshift(() => {
      throw error;
    });
    return false;
  }
  mayDrain = true;
  return true;
}
