/**
 * The boundary between a submission and the host (the tester's side) that runs it. Each server and clerk runs in a
 * realm: its own isolated JavaScript context or WebAssembly instance.
 *
 * The host delivers one event, the realm runs until its microtasks are done, and the host collects the ordered list of
 * effects, such as sends, saves and timers. All fields are numbers, strings or booleans. No object crosses the
 * boundary.
 */

import type { Leniency, UncheckedLaws } from "./program";
import type { Entropy } from "../sim/random";
import type { EventOf, Group, JsonText, Thrown } from "../trace/event";
import type { MethodCall } from "../trace/replica-methods";

/** The parameters of a new realm, passed as JSON in the `boot` event. */
export interface Boot {
  /**
   * `raft` runs the replica alone, `clerk` runs the service's clerk, and a service's name runs that service's server.
   */
  role: string;
  servers: number;
  /** This server's number, or −1 for a clerk. */
  me: number;
  /**
   * The server's group, if the run has groups. A clerk gets the first group. `first` is the number of its first server.
   */
  group?: { name: string; first: number; size: number } | undefined;
  /** A clerk's number among the clerks. */
  client?: number | undefined;
  /**
   * For each client that has booted before this one: the name of its class in `otherClients`, or "" for an ordinary
   * clerk.
   */
  earlier?: readonly string[] | undefined;
  /** This boot's number among all boots of the run's servers and clerks, from 1. */
  serial?: number | undefined;
  groups?: readonly Group[] | undefined;
  /** Which of the service's `otherServers` or `otherClients` this node runs. */
  runs?: string | undefined;
  /**
   * The source for `Math.random` and `crypto`. It depends only on the seed, the node and the incarnation. Records of
   * live runs store it under this name.
   */
  dice: Entropy;
  /** The `maxRaftState` of Lab 3, or −1 for no limit. */
  maxRaftState: number;
  /** True if the host will call {@link Mailbox.inspect}. This doesn't affect the run. */
  isInspected?: true | undefined;
  /** The tester's service gives Raft a snapshot at every index that is a multiple of this number. */
  snapshotEvery?: number | undefined;
  /** The contents of the server's disk. */
  state?: string | undefined;
  snapshot?: string | undefined;
}

/**
 * The events that a host delivers to a realm.
 *
 * A request for a method that the submission lacks causes a `throw` effect of type "no-handler". Its text omits the
 * caller, which only the host knows: `called "Raft.x", but class Raft has no public method x`.
 */
export type EventIn =
  | [kind: "boot", boot: JsonText]
  /** `id` is chosen by the host, and unique in the run. */
  | [kind: "request", id: number, method: string, args: JsonText]
  /** `call` is the number that the realm assigned to the RPC. */
  | [kind: "reply", call: number, reply: JsonText]
  | [kind: "noreply", call: number]
  | [kind: "fire", timer: number]
  | MethodCall
  /**
   * Tells the realm that the service above its replica is slowed down, and won't read applied entries for another
   * `leftUs`. The host sends this just before another event, and collects no effects for it.
   */
  | [kind: "slow", leftUs: number]
  /** Sets the realm's next random draws (sim/luck.ts). Like `slow`, it precedes another event, even the boot. */
  | [kind: "luck", draws: number, low: number, width: number]
  /** Releases a stalled thread. */
  | [kind: "unstall", stall: number]
  /** The two forms of a clerk's operation (trace/operations.ts). */
  | [kind: "operation", id: number, op: string, key: string, value: string | undefined]
  | [kind: "ask", id: number, op: string, args: JsonText, isWrite: boolean];

/**
 * The kind of a submission's error, as one word: the `code` or `halt` of `Thrown` if it has one, and otherwise its
 * `how`.
 */
export type ThrownHow = Thrown["how"] | NonNullable<Thrown["code"] | Thrown["halt"]>;

/** The effects that a realm reports, in the order in which they happened. */
export type Effect =
  /** `call` and `timer` count from 1 within a realm. */
  | [kind: "send", call: number, to: number, method: string, args: JsonText]
  | [kind: "answer", request: number, reply: JsonText]
  /** An immediate has a delay of 0. */
  | [kind: "arm", timer: number, delayUs: number]
  | [kind: "disarm", timer: number]
  /** If `snapshot` is undefined, the previous snapshot is kept. */
  | [kind: "save", state: string, snapshot: string | undefined]
  | [kind: "apply", index: number, command: JsonText]
  | [kind: "applySnapshot", index: number, term: number, snapshot: string]
  /** `index` and `term` matter only if `isLeader` is true. They are −1 if the server didn't return integers. */
  | [kind: "started", index: number, term: number, isLeader: boolean]
  | [kind: "state", term: number, isLeader: boolean]
  /**
   * The level `doubt` marks a warning from the kit itself: the kit, rather than the program, may be the cause of a
   * failure.
   */
  | [kind: "log", level: "log" | "info" | "warn" | "error" | "debug" | "doubt", text: string]
  /** `frames` has one frame per line. `lab` and `what` are set only for a todo. */
  | [kind: "throw", how: ThrownHow, text: string, frames: string, lab: string | undefined, what: string | undefined]
  /** A clerk's operation has returned. `value` is its result, as JSON if an `ask` event started the operation. */
  | [kind: "done", operation: number, value: string | undefined];

/**
 * The code between two scheduling points of a thread, such as an unlock and the next lock. The thread is at its end.
 */
export interface CodeSegment {
  /** `key` identifies the pair of points within the program, and `point` the second one. */
  key: number;
  point: number;
  /**
   * In a `wait`, the thread has waited for time, a reply or a condition, so other threads overtake it even without a
   * stall. Any other segment is a `gap` if it ends at a lock, or else a `step`.
   */
  kind: "gap" | "step" | "wait";
  endsAtLock: boolean;
  holdsLock: boolean;
  isInReplica: boolean;
  describe(): Pick<EventOf<"stall">, "place" | "did" | "next" | "rpcs">;
}

/** One booted realm, as its host sees it. */
export interface Mailbox {
  /** True if all microtasks have run when `deliver` returns, so the host doesn't need to wait for them. */
  readonly hasOwnMicrotasks?: true;
  /**
   * Delivers one event, and returns immediately. The realm's microtasks run before {@link collect}
   * (base/platform/end-of-event.ts).
   */
  deliver(nowUs: number, event: EventIn): void;
  /**
   * Returns the effects since the last call, in order. It also calls `getState`, and adds a `state` effect on a change.
   */
  collect(): Effect[];
  /**
   * Returns the replica's fields that changed since the last call, as JSON, or "" if none did. Only data fields that
   * the protocol lists are included. This runs none of the submission's code, and doesn't affect the run.
   */
  inspect?(): string;
  /**
   * In an inspected realm, returns the position of each print since the last call: `raft.ts:12:3`, or "" if unknown.
   */
  printedAt?(): string[];
  /**
   * Returns the stack of a timer or RPC from the submission's last busy second, innermost first. Empty if it was never
   * busy.
   */
  busyFrames?(): string[];
  /**
   * Returns each branch that has run, followed by the µs of its first run: `,7,1500,9,2100`. It runs no submission
   * code.
   */
  branches?(): string;
  /**
   * In an inspected realm, returns the branches that have run since the last call, in order and without repeats:
   * `,7,9,8`. Returns undefined if they aren't known.
   */
  ran?(): string | undefined;
  /**
   * In an inspected realm, returns the evaluations of probes since the last call, in the form of `Inspected.probed`.
   */
  probed?(): string;
  /** After {@link collect}: the limit, if the realm has run out of memory. Under V8, the whole process does. */
  readonly exceededMemoryMb?: number | undefined;
  /** Called when the realm's server crashes, just before the host discards the realm. */
  ended?: (() => void) | undefined;
  /**
   * Set by the host. A realm with threads calls it whenever a thread ends a segment. The result is 0 if the thread may
   * continue. Otherwise it is the number of a stall, and the realm holds the thread until an `unstall` event with that
   * number.
   */
  chooseStall?: ((segment: CodeSegment) => number) | undefined;
  /** True if `start` may block and return in a later event. */
  readonly mayWait?: true;
  /** True if the realm orders its timers itself, and arms one only to be woken. Node's rules then don't apply. */
  readonly hasOwnTimers?: true;
  /** True if the realm drops excess output itself, so prints don't count against a budget. */
  readonly limitsPrints?: true;
  /** Set by the host. During {@link collect}, it gets each warning that Node would have printed. */
  onWarning?: ((warning: RunWarning) => void) | undefined;
  /** Looks for likely mistakes. It may run the submission, so only `release` may follow it. */
  review?(): RunWarning[];
  /** Called when the run is over, so that another realm can reuse this one's resources. */
  release?(): void;
  /** Returns the size in bytes of saved data, as size limits count it. The default is its size in UTF-8. */
  readonly sizeOf?: ((saved: string) => number) | undefined;
}

/** A likely mistake at a line of the submission. It changes neither the verdict nor the trace. */
export interface RunWarning {
  file: string;
  line: number;
  text: string;
}

/**
 * A program that an engine has loaded, and from which it creates the realms of many runs. `Program` documents the
 * fields.
 */
export interface Bootable {
  readonly program: {
    readonly protocol: string;
    readonly isHunt?: true | undefined;
    readonly hasOwnMessages?: true | undefined;
    readonly leniencies?: readonly Leniency[] | undefined;
    readonly unchecked?: UncheckedLaws | undefined;
    readonly branches?: readonly unknown[] | undefined;
  };
  /** Creates a realm that contains the program but hasn't booted yet. An inspected one reports its probes. */
  realm(isInspected?: boolean): Mailbox;
  /**
   * Creates a much cheaper realm, in a frozen context that it shares with others. A program that changes a built-in
   * fails there, so only a pass counts. Absent if the engine has no such realms.
   */
  readonly sharedRealm?: ((notesBranches?: boolean) => Mailbox) | undefined;
}

/**
 * Whether the effect is visible to another node, the service or the disk. Only these effects make distinct crash
 * points.
 */
export function isVisibleEffect([kind]: Effect): boolean {
  return kind === "send" || kind === "save" || kind === "answer" || kind === "apply" || kind === "applySnapshot";
}

/** Returns an effect that reports a misuse of the interface, which fails the submission. */
export function misuse(text: string): Effect {
  return ["throw", "misuse", text, "", undefined, undefined];
}
