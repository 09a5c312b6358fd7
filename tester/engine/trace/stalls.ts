/**
 * Helpers for stalls. In a stall, the tester holds one thread of a server, often just before a lock, to expose a race.
 * This file defines how stalls are numbered, finds them in a trace, and lists the locks at which they were tried.
 */
import { fnv1a } from "../../base/fnv1a";
import type { EventOf, TraceEvent } from "./event";

/** The word for a thread in messages. Only one language has threads, so traces don't record the word. */
export const THREAD = "goroutine";

/**
 * Stalls are tried in rounds. A round's number is a multiple of this constant, and a stall's number is its round's
 * number plus a smaller offset. So 30000 is the third round, and 39183 is a stall in it.
 */
export const NUMBERS_PER_ROUND = 10_000;

export function roundOf(number: number): number {
  return number - (number % NUMBERS_PER_ROUND);
}

/** Returns the rounds that these numbers belong to. In a token, they name the same rounds without any stall. */
export function roundsOf(numbers: readonly number[]): number[] {
  return [...new Set(numbers.map(roundOf))];
}

/** Whether a number names a stall, and not a whole round. */
export function isStall(number: number): boolean {
  return number !== roundOf(number);
}

/**
 * Identifies a segment (the code between two scheduling points) by what the thread does there, and in which functions,
 * so that the hash stays the same when lines move. Tokens hold this hash, so the wording of `did` and `next` is part of
 * their format.
 */
export function segmentHash({ did, next }: Pick<EventOf<"stall">, "did" | "next">): number {
  return fnv1a([...did, next].join().replace(/ at \S+:\d+/g, ""));
}

export interface StallSpan {
  stall: EventOf<"stall">;
  /** The release or the crash that ended the stall. Absent if the run ended first. */
  end?: EventOf<"unstall" | "crash">;
}

export function findStallSpans(events: readonly TraceEvent[]): StallSpan[] {
  const spans: StallSpan[] = [];
  for (const event of events) {
    if (event.kind === "stall") spans.push({ stall: event });
    if (event.kind !== "unstall" && event.kind !== "crash") continue;
    for (const span of spans) {
      const { server, stall } = span.stall;
      if (server === event.server && (event.kind === "crash" || stall === event.stall)) span.end ??= event;
    }
  }
  return spans;
}

/** A statement that takes a lock. `isTried` says whether a thread has been stalled before it. */
export interface ReachedLock {
  place: string;
  isInReplica: boolean;
  isTried: boolean;
}

/** The part of an outcome that lists the places before a lock: those with a stall, and those that were only reached. */
interface WithLocks {
  locks?: { tried: string[]; untried: string[] } | undefined;
}

/** The maximum number of places in each of an outcome's lists. */
export const LOCKS_MAX = 200;

export function summarizeLocks(reached: readonly ReachedLock[]): WithLocks {
  if (reached.length === 0) return {};
  const tried = new Set(reached.filter(({ isTried }) => isTried).map(({ place }) => place));
  const untried = new Set(reached.map(({ place }) => place).filter((place) => !tried.has(place)));
  return { locks: { tried: [...tried].slice(0, LOCKS_MAX), untried: [...untried].slice(0, LOCKS_MAX) } };
}

/** Returns the places that one of these runs has reached, and none has tried. */
export function findUntriedLocks(runs: readonly WithLocks[]): string[] {
  const tried = new Set(runs.flatMap(({ locks }) => locks?.tried ?? []));
  return [...new Set(runs.flatMap(({ locks }) => locks?.untried ?? []))].filter((place) => !tried.has(place));
}
