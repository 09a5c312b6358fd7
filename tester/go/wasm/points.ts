/**
 * Follows a Go server's goroutines through the scheduling points that the build inserts
 * (inside/adapter/rewrite/stalls.go), such as locks and channel operations. It describes each segment, the code that a
 * goroutine ran between two points, so that the tester can choose where to stall (delay) a goroutine, and can report
 * that place.
 */
import type { CodeSegment } from "../../engine/runtime/mailbox";

/** What a goroutine does at each kind of point. `%` stands for the point's subject. */
const ACTIONS = {
  enter: "began",
  start: "began",
  lock: "locked %",
  unlock: "released %",
  return: "released % with the defer",
  wait: "waited for %",
  wake: "returned from %.Wait",
  send: "sent on %",
  receive: "received from %",
  received: "handled a value from %",
  select: "entered the select",
  call: "called %",
  access: "used %",
};

export interface InstrumentedPoint {
  file: string;
  line: number;
  kind: keyof typeof ACTIONS;
  /** The lock, channel, field or function that the statement uses. */
  subject: string;
  function: string;
  isInRaft: boolean;
}

/**
 * The point at which the tester calls a handler, `Start` or `GetState`. Other negative numbers are calls from its
 * service.
 */
const TESTER_CALLS = -1;

/** The maximum number of characters that a message quotes from an expression. */
const SUBJECT_MAX = 60;

/** Never stall in the skeleton's `killed()`: the report would blame it instead of its caller. */
const KILL_CHECK = /^(is)?killed$/i;

/** A goroutine that is woken through a channel runs at once, so only a stall lets others act before it does. */
const CHANNEL_KINDS: readonly (InstrumentedPoint["kind"] | undefined)[] = ["send", "receive", "select"];

interface GoroutineProgress {
  /** The number of its latest point. */
  last: number;
  /** Its latest unlock, unless it has taken a lock since. */
  unlock?: InstrumentedPoint | undefined;
  /** The number of locks that it holds. This is an estimate, which only affects the choice of stalls. */
  locks: number;
}

export class Goroutines {
  private readonly all = new Map<number, GoroutineProgress>();
  /** The goroutines that have passed a point in this turn, that is, while the server handles the current event. */
  private readonly running = new Set<number>();

  constructor(private readonly points: readonly (InstrumentedPoint | undefined)[]) {}

  /** @param released the goroutine whose stall this turn ends */
  beginTurn(released?: number): void {
    this.running.clear();
    if (released !== undefined) this.running.add(released);
  }

  /** Notes that a goroutine is at a point. Returns the segment that ends there, if a stall in it could matter. */
  pass(id: number, number: number): CodeSegment | undefined {
    const point = this.points[number];
    const before = this.all.get(id) ?? { last: TESTER_CALLS, locks: 0 };
    // A use of shared state under a lock isn't a place for a stall. `point` is undefined for the negative numbers,
    // which are calls from the tester.
    if (point?.kind === "access" && (before.locks > 0 || KILL_CHECK.test(point.function))) return undefined;
    // The goroutine began this segment in an earlier turn, so it has slept or waited for a reply or a lock on the way.
    const hasWaited = !this.running.has(id) && !CHANNEL_KINDS.includes(this.points[before.last]?.kind);
    this.running.add(id);
    this.all.set(id, advanceProgress(before, point, number));
    if (point === undefined || ["enter", "unlock", "return"].includes(point.kind)) return undefined;
    // Go reuses the ids of goroutines, so `before` may describe one that has ended.
    if (point.kind === "start") return this.segmentOf({ last: TESTER_CALLS, locks: 0 }, number, "gap");
    // The build numbers the point before a `Wait` just below its `wake` point. The lock is released in between.
    if (point.kind === "wake") return this.segmentOf({ last: number - 1, locks: before.locks - 1 }, number, "wait");
    // Delaying a handler before it has done anything is the same as delaying its request.
    if (before.last === TESTER_CALLS) return undefined;
    // A segment is a `wait` if the goroutine waited in it, a `gap` if it ends at a lock, and otherwise a `step`.
    return this.segmentOf(before, number, hasWaited ? "wait" : point.kind === "lock" ? "gap" : "step");
  }

  private segmentOf(
    { last, unlock, locks }: GoroutineProgress,
    number: number,
    kind: CodeSegment["kind"],
  ): CodeSegment {
    const point = this.points[number]!;
    return {
      // One number for the pair of points at which the segment starts and ends.
      key: Math.max(0, last + 1) * this.points.length + number,
      point: number,
      kind,
      endsAtLock: point.kind === "lock",
      holdsLock: locks > 0,
      isInReplica: point.isInRaft,
      describe: () => ({
        place: `${point.file}:${point.line}`,
        did: [...new Set([unlock, this.points[last]])].flatMap((each) => (each ? [describeAction(each)] : [])),
        next: describeAction(point),
        rpcs: { isLast: this.points[last]?.kind === "call", isNext: point.kind === "call" },
      }),
    };
  }
}

function advanceProgress(
  { unlock, locks }: GoroutineProgress,
  point: InstrumentedPoint | undefined,
  last: number,
): GoroutineProgress {
  switch (point?.kind) {
    case undefined:
      return { last, locks: 0 };
    case "enter":
    case "start":
      return { last, locks };
    case "lock":
      return { last, locks: locks + 1 };
    case "wake":
      return { last, locks: Math.max(1, locks) };
    case "unlock":
    case "return":
      return { last, unlock: point, locks: Math.max(0, locks - 1) };
    default:
      return { last, unlock, locks };
  }
}

/** Returns a phrase such as `released rf.mu at raft/raft.go:212 (in ticker)`. */
function describeAction(point: InstrumentedPoint): string {
  const action = ACTIONS[point.kind].replace("%", () => point.subject.slice(0, SUBJECT_MAX));
  return `${action} at ${point.file}:${point.line} (in ${point.function})`;
}
