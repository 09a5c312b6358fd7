import { constants } from "node:os";

/** How a process ended. */
export interface ProcessEnd {
  /** The exit code. Undefined if a signal killed the process, or it never started. */
  code?: number | undefined;
  signal?: NodeJS.Signals | undefined;
  /** Why the process couldn't start. */
  error?: string | undefined;
}

/** If a signal kills the sandboxed process, the sandbox exits with this value plus the signal's number. */
const BY_SIGNAL = 128;

/** Signals that another process sends. A crash raises different signals. */
const FROM_OUTSIDE: ReadonlySet<string> = new Set(["SIGKILL", "SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT", "SIGXCPU"]);

/** Returns the signal that killed a process, or the process inside its sandbox. */
export function signalOf({ code = 0, signal }: ProcessEnd): string | undefined {
  if (signal !== undefined) return signal;
  return Object.entries(constants.signals).find(([, number]) => number === code - BY_SIGNAL)?.[0];
}

/** Whether the process was killed from outside or couldn't start. */
export function isFromOutside(end: ProcessEnd): boolean {
  const signal = signalOf(end);
  return end.error !== undefined || (signal !== undefined && FROM_OUTSIDE.has(signal));
}

/** Describes how a process ended: `SIGSEGV`, `exit code 3` or `spawn EAGAIN`. */
export function describeProcessEnd(end: ProcessEnd): string {
  return end.error ?? signalOf(end) ?? `exit code ${end.code}`;
}
