/** Handles Ctrl-C for long commands, so that they can stop their work and still print partial results. */
import { EXIT } from "../run/outcome";

/**
 * The time limit for a graceful shutdown. It can be short: children are killed at once, and only the results need
 * printing.
 */
const SHUTDOWN_MS = 5_000;
/** The exit code that shells use for Ctrl-C. */
export const INTERRUPTED = 130;

/**
 * Returns a signal that aborts on the first SIGINT or SIGTERM, so that the command can report partial results. The
 * process exits `shutdownMs` later in any case, or immediately on a second signal. Call it before you offer Ctrl-C,
 * because until then that kills the process.
 */
export function interruptSignal(shutdownMs = SHUTDOWN_MS): AbortSignal {
  const controller = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    process.on(signal, () => {
      if (controller.signal.aborted) process.exit(INTERRUPTED);
      controller.abort();
      setTimeout(() => process.exit(EXIT.unknown), shutdownMs).unref();
    });
  }
  return controller.signal;
}
