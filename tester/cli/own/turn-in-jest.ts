/**
 * Runs one turn (a server's handling of one event) inside a jest test. Jest intercepts unhandled rejections, so they
 * are forwarded to make sure that the server's own realm (its isolated JavaScript context) still sees them.
 */
import { runInThisContext } from "node:vm";
import pLimit from "p-limit";
import { endOfEvent } from "../../base/platform/end-of-event";

/** The real `process`. Jest listens on the real one, and gives tests a copy that never receives rejection events. */
const real = runInThisContext("process") as NodeJS.Process;

const REJECTION = "unhandledRejection";

/** Forwards unhandled rejections to the test's `process`. Returns a function that restores jest's listeners. */
function forwardRejections(): () => void {
  if (real === process) return () => undefined;
  const ofJest = real.listeners(REJECTION);
  real.removeAllListeners(REJECTION).on(REJECTION, (reason, promise) => process.emit(REJECTION, reason, promise));
  return () => {
    real.removeAllListeners(REJECTION);
    for (const listener of ofJest) real.on(REJECTION, listener);
  };
}

/** All realms share one microtask queue, so events must not overlap. */
const oneAtATime = pLimit(1);

export function turnInJest(deliver: () => void): Promise<void> {
  return oneAtATime(async () => {
    const restore = forwardRejections();
    try {
      deliver();
      await endOfEvent();
    } finally {
      restore();
    }
  });
}
