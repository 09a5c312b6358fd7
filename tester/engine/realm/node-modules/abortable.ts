/** Implements the `signal` option of the functions that wait. */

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

/** Calls `fail` when the signal aborts, and returns a function that stops listening. Throws if it has already aborted. */
export function onAbort(signal: AbortSignal | undefined, fail: (error: Error) => void): () => void {
  throwIfAborted(signal);
  const listener = (): void => fail(abortError(signal!));
  signal?.addEventListener("abort", listener);
  return () => signal?.removeEventListener("abort", listener);
}
