/** Adds Go-specific details to a failure message. */
import type { TraceEvent } from "../../trace/event";
import { GO_KILL_GRACE_US } from "./protocol";

/** The maximum number of warnings in one message. */
const WARNINGS_MAX = 3;

const AFTER_KILL = `no applied entries more than 1 s after Kill, and no calls or saves after ${GO_KILL_GRACE_US / 1e6} s`;

/**
 * Adds a failed run's warnings to its message, such as one about a field that gob drops. In Go, only the kit logs at the
 * `warn` level, so the program's own output is never included.
 */
export function withGoWarnings<T extends { law: string; what: string; expected: string }>(
  violation: T,
  events: readonly TraceEvent[],
): T {
  const warnings = new Set(
    events.flatMap((event) => (event.kind === "log" && event.level === "warn" ? event.text : [])),
  );
  const sentences = [violation.what.replace(/\.?$/, "."), "Also in this run:", ...[...warnings].slice(0, WARNINGS_MAX)];
  return {
    ...violation,
    what: warnings.size === 0 ? violation.what : sentences.join(" "),
    expected: violation.law === "killed-is-silent" ? AFTER_KILL : violation.expected,
  };
}
