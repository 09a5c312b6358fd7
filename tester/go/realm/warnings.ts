/** Adds Go-specific details to a failure message, and replaces its advice about TypeScript. */
import type { TraceEvent } from "../../engine/trace/event";
import { GO_KILL_GRACE_US } from "./protocol";

/** The maximum number of warnings in one message. */
const WARNINGS_MAX = 3;

/** Matches the warning about a global whose ids may repeat (inside/realm/counters.go). */
export const OWN_COPY = /own copy of the global \w/;

const AFTER_KILL = `no applied entries more than 1 s after Kill, and no calls or saves after ${GO_KILL_GRACE_US / 1e6} s`;

const STUCK = "a loop whose condition never changes, or one that holds the lock while it waits for other code to run.";

/** Translates the usual cause of a failure. */
export function inGoWords(often: string): string {
  return often.includes("`await sleep(…)`") ? STUCK : often;
}

/** Matches a quoted value, or else a method of Raft where a message names it. The word `start` is also a verb. */
const METHOD =
  /"(?:[^"\\]|\\.)*"|\b(?:getState\b|(?:start|kill|snapshot)(?=\()|start(?= (?:return|accept))|(?<=passed (?:the operation )?to )start\b)/g;

/** Gives the methods in a message the names that they have in Go. */
export function withGoNames(text: string): string {
  return text
    .replace(METHOD, (name) => name[0].toUpperCase() + name.slice(1))
    .replaceAll("maxRaftState", "maxraftstate");
}

/**
 * Adds a failed run's warnings to its message, such as one about a field that gob drops. In Go, only the kit logs at
 * the `warn` level, so the program's own output is never included.
 */
export function withGoWarnings<T extends { law: string; what: string; expected: string; often: string }>(
  violation: T,
  events: readonly TraceEvent[],
): T {
  const warnings = new Set(
    events.flatMap((event) => (event.kind === "log" && event.level === "warn" ? event.text : [])),
  );
  const what = violation.what.replace(/^(\S+) threw /, "$1: ");
  // The grader looks for the warning about a global, so the limit must not drop it.
  const shown = [...warnings].sort((a, b) => Number(OWN_COPY.test(b)) - Number(OWN_COPY.test(a)));
  const sentences = [what.replace(/\.?$/, "."), "Also in this run:", ...shown.slice(0, WARNINGS_MAX)];
  return {
    ...violation,
    what: warnings.size === 0 ? what : sentences.join(" "),
    often: inGoWords(violation.often),
    expected: violation.law === "killed-is-silent" ? AFTER_KILL : violation.expected,
  };
}
