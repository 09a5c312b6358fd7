/** Implements the `signal` option of the functions that wait. */
import { ONCE_AND_UNSTOPPABLE } from "./event-target";

export interface Abortable {
  signal?: AbortSignal | undefined;
}

function abortError(signal: AbortSignal): Error {
  const error = new Error("The operation was aborted", { cause: signal.reason });
  return Object.assign(error, { code: "ABORT_ERR", name: "AbortError" });
}

export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw abortError(signal);
}

/**
 * Calls `fail` when the signal aborts, and returns a function that stops listening. Throws if it has already aborted.
 */
export function onAbort(signal: AbortSignal | undefined, fail: (error: Error) => void): () => void {
  throwIfAborted(signal);
  if (!signal) return () => undefined;
  // Create the error now, so that its stack shows the line that waits. When a timeout aborts, none of the student's
  // code is running.
  const error = abortError(signal);
  const listener = (): void => fail(Object.assign(error, { cause: signal.reason as unknown }));
  signal.addEventListener("abort", listener, ONCE_AND_UNSTOPPABLE);
  return () => signal.removeEventListener("abort", listener);
}
