/**
 * Runs one turn (a server's handling of one event) inside a jest test. Jest intercepts unhandled rejections, so they
 * are forwarded to make sure that the server's own realm (its isolated JavaScript context) still sees them.
 */
import { runInThisContext } from "node:vm";
import pLimit from "p-limit";
import { endOfEvent } from "../../base/platform/end-of-event";

/** The real `process`. Jest listens on the real one, and gives tests a copy that never receives rejection events. */
const realProcess = runInThisContext("process") as NodeJS.Process;

const REJECTION = "unhandledRejection";

/** Forwards unhandled rejections to the test's `process`. Returns a function that restores jest's listeners. */
function forwardRejections(): () => void {
  if (realProcess === process) return () => undefined;
  const jestListeners = realProcess.listeners(REJECTION);
  realProcess
    .removeAllListeners(REJECTION)
    .on(REJECTION, (reason, promise) => process.emit(REJECTION, reason, promise));
  return () => {
    realProcess.removeAllListeners(REJECTION);
    for (const listener of jestListeners) realProcess.on(REJECTION, listener);
  };
}

/** All realms share one microtask queue, so events must not overlap. */
const oneAtATime = pLimit(1);

export function runTurnInJest(deliver: () => void): Promise<void> {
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
