import { EXIT } from "../run/outcome";

/**
 * The time limit for a graceful shutdown. Child processes are killed immediately, so only partial results remain to be printed.
 */
const GIVE_UP_MS = 5_000;
/** The exit code that shells use for Ctrl-C. */
const ENDED_AT_ONCE = 130;

/**
 * Returns a signal that aborts on the first SIGINT or SIGTERM, so that the command can report partial results. The process exits
 * a few seconds later in any case, or immediately on a second signal.
 */
export function interruptSignal(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    process.on(signal, () => {
      if (controller.signal.aborted) process.exit(ENDED_AT_ONCE);
      controller.abort();
      setTimeout(() => process.exit(EXIT.unknown), GIVE_UP_MS).unref();
    });
  }
  return controller.signal;
}
