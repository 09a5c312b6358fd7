/**
 * Rewords a failure message for a Go submission: with Go's names, the run's warnings, and no advice about TypeScript.
 *
 * The laws word their advice for TypeScript, and `Language.reword` translates it with these functions.
 * go/wording.slow.test.ts checks the result.
 */
import { nameIn, type EventOf, type TraceEvent } from "../../engine/trace/event";
import type { RewordableViolation } from "../../submission/language";
import { GO_KILL_GRACE_US } from "./protocol";

/** The maximum number of warnings in one message. */
const WARNINGS_MAX = 3;

/** The texts that replace a law's own, by the law's name. */
const GO_TEXTS: ReadonlyMap<string, Partial<RewordableViolation>> = new Map([
  [
    "killed-is-silent",
    {
      expected: `no applied entries more than 1 s after Kill, and no calls or saves after ${GO_KILL_GRACE_US / 1e6} s`,
    },
  ],
  [
    "endless-event",
    { often: "a loop whose condition never changes, or one that holds the lock while it waits for other code to run." },
  ],
]);

const GO_NAMES: ReadonlyMap<string, string> = new Map([
  ["getState", "GetState"],
  ["maxRaftState", "maxraftstate"],
  ["start", "Start"],
  ["kill", "Kill"],
  ["snapshot", "Snapshot"],
]);

/** Matches a quoted value, which stays as it is, or else a word. */
const WORD = /"(?:[^"\\]|\\.)*"|\w+/g;

/**
 * Replaces TypeScript names with Go's where they are written as code, such as `getState` or `kill()`. The name passed
 * as `method` is replaced even as a bare word.
 */
export function withGoNames(text: string, method?: string): string {
  return text.replace(WORD, (word, at: number) => {
    const isCode = word === method || /[A-Z]/.test(word) || text[at + word.length] === "(";
    return (isCode ? GO_NAMES.get(word) : undefined) ?? word;
  });
}

/** The TypeScript starter's names whose Go spelling isn't just the capitalized name. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ["persist", "persist"],
  ["readPersist", "readPersist"],
  ["Rsm", "RSM"],
]);

export function spelledInGo(code: string): string {
  return code.replace(/\w+/g, (name) => SPELLINGS.get(name) ?? name[0].toUpperCase() + name.slice(1));
}

/** Go has no exceptions, so the message for a panic must not say that something was thrown. */
function describeFailure({ n, what, error }: RewordableViolation, events: readonly TraceEvent[]): string {
  const event = events.at(n);
  if (error === undefined || event?.kind !== "throw" || event.error.how !== "throw") return what;
  return `${nameIn(events[0] as EventOf<"run">, event.server)}: ${error.text}`;
}

/**
 * Adds a failed run's warnings to its message, such as one about a field that gob drops. In Go, only the kit logs at
 * the `warn` level, so the program's own output is never included.
 */
export function withGoWarnings<T extends RewordableViolation>(violation: T, events: readonly TraceEvent[]): T {
  const warnings = events.filter((event) => event.kind === "log").filter(({ level }) => level === "warn");
  const doubts = warnings.filter(({ isDoubt }) => isDoubt);
  // A doubt is a warning that the kit may have caused the failure. It can withhold the grade, so it comes first.
  const texts = [...new Set([...doubts, ...warnings].map(({ text }) => text))].slice(0, WARNINGS_MAX);
  const what = describeFailure(violation, events);
  return {
    ...violation,
    ...GO_TEXTS.get(violation.law),
    what: texts.length === 0 ? what : [what.replace(/\.?$/, "."), "Also in this run:", ...texts].join(" "),
    ...(doubts.length > 0 && { isInDoubt: true }),
  };
}
