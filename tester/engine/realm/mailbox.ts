/**
 * The seam between a submission and whatever world runs it.
 *
 * The host hands in one event; the realm runs and drains its microtasks; the host then collects the ordered list of
 * effects. Their fields are numbers, texts and flags. No object crosses.
 */

import type { Dice } from "../sim/random";
import type { Group, JsonText, Thrown } from "../trace/event";
import type { MethodCall } from "../trace/replica-methods";

/** What a fresh realm is told when it boots (as JSON, field of the `boot` event). */
export interface Boot {
  /** `raft` runs the replica alone, `clerk` the service's clerk, and the service's name its server. */
  role: string;
  /** Number of servers in the cluster. */
  servers: number;
  /** This server's number; −1 for a clerk. */
  me: number;
  /** In a run with groups: the server's own group, and for a clerk the first one. `first` is the number of its first server. */
  group?: { name: string; first: number; size: number } | undefined;
  /** A clerk's number among the clerks. */
  client?: number | undefined;
  /** All groups of the run. */
  groups?: readonly Group[] | undefined;
  /** Which of the service's other servers or other clients this is. */
  runs?: string | undefined;
  /** What `Math.random` and `crypto` draw from: a function of (seed, node, incarnation). */
  dice: Dice;
  /** `maxRaftState` of lab 3; −1: no bound. */
  maxRaftState: number;
  /** Somebody will look at its fields: {@link Mailbox.inspect}. Changes nothing else. */
  isInspected?: true | undefined;
  /** The tester's service hands a snapshot down at each multiple of this. */
  snapshotEvery?: number | undefined;
  /** What the disk holds. */
  state?: string | undefined;
  snapshot?: string | undefined;
}

/**
 * Events.
 *
 * A request for a method that the submission hasn't is a `throw` of how "misuse" whose text lacks its subject, as only
 * the host knows the caller: `called "Raft.x", but class Raft has no public method x`.
 */
export type EventIn =
  | [kind: "boot", boot: JsonText]
  /** `id` is chosen by the host, and unique in the run. */
  | [kind: "request", id: number, method: string, args: JsonText]
  /** `call` is the number that the realm gave to its call. */
  | [kind: "reply", call: number, reply: JsonText]
  | [kind: "noreply", call: number]
  | [kind: "fire", timer: number]
  | MethodCall
  /** Comes before each event while the service is slow, and is no turn of its own. The service reads on after this time. */
  | [kind: "slow", leftUs: number]
  /** The two forms of a clerk's operation (trace/operations.ts). */
  | [kind: "operation", id: number, op: string, key: string, value: string | undefined]
  | [kind: "ask", id: number, op: string, args: JsonText, isWrite: boolean];

/** How an error came about. */
export type ThrownHow = Thrown["how"];

/** Effects, in the order in which they were done. */
export type Effect =
  /** `call` and `timer` count from 1 within a realm. */
  | [kind: "send", call: number, to: number, method: string, args: JsonText]
  | [kind: "answer", request: number, reply: JsonText]
  | [kind: "arm", timer: number, delayUs: number]
  | [kind: "disarm", timer: number]
  /** Without a snapshot the one saved before stays. */
  | [kind: "save", state: string, snapshot: string | undefined]
  | [kind: "apply", index: number, command: JsonText]
  | [kind: "applySnapshot", index: number, term: number, snapshot: string]
  /** Index and term count only when `isLeader`; −1 where they are no integers. */
  | [kind: "started", index: number, term: number, isLeader: boolean]
  | [kind: "state", term: number, isLeader: boolean]
  | [kind: "log", level: "log" | "info" | "warn" | "error" | "debug", text: string]
  /** `frames` are lines; `lab` and `what` are a todo's. */
  | [kind: "throw", how: ThrownHow, text: string, frames: string, lab: string | undefined, what: string | undefined]
  /** A clerk's operation has returned; `value` is its result, which is JSON after `ask`. */
  | [kind: "done", operation: number, value: string | undefined];

/** One booted realm, as its host sees it. */
export interface Mailbox {
  /** Its microtasks have all run when `deliver` returns, so the host needn't wait for them. */
  readonly hasOwnMicrotasks?: true;
  /** Hands in one event. Returns at once; the realm's microtasks run before the next {@link collect} (see base/platform/end-of-event.ts). */
  deliver(nowUs: number, event: EventIn): void;
  /** The effects since the last collection, in order. Asks `getState` and adds `state` when it changed. */
  collect(): Effect[];
  /**
   * Its replica's own data fields, those that its protocol names, that have changed since the last call, as JSON; `""` for none. Runs
   * none of the submission's code. Beside the list of effects: no run depends on it.
   */
  inspect?(): string;
  /** Of a realm that is inspected: where each line was printed since the last call, `raft.ts:12:3`, or "". */
  printedAt?(): string[];
  /** Where the submission set a timer or sent a call in its last busy second, innermost first; none if there was no such second. */
  busyFrames?(): string[];
  /** The branches that have run so far, and when each first did, µs: `,7,1500,9,2100`. Runs none of the submission's code. */
  branches?(): string;
  /** Of a realm that is inspected: the branches that have run since the last call, each once and in order: `,7,9,8`. */
  ran?(): string;
  /** The host calls it when the realm's server crashes, and then lets go of the realm. */
  ended?: (() => void) | undefined;
  /** Its `start` may wait, and be answered in a later event. */
  readonly mayWait?: true;
  /** It leaves out the prints that are too many, so they count against no budget. */
  readonly limitsPrints?: true;
  /** Its run is over, so another realm may have what it holds. */
  release?(): void;
  /** How many bytes a text that it saved counts against a limit, if not those of its UTF-8. */
  readonly sizeOf?: ((saved: string) => number) | undefined;
}

/** A submission's program, as an engine has loaded it for the realms of many runs. */
export interface Bootable {
  readonly program: {
    /** Name of the protocol that it was compiled for. */
    readonly protocol: string;
    /** It is an exercise in finding a bug: nobody explains its failures. */
    readonly isHunt?: true | undefined;
    /** As in `Program`. */
    readonly hasOwnMessages?: true | undefined;
    /** The branches that its realms note. */
    readonly branches?: readonly unknown[] | undefined;
  };
  /** A fresh realm with the program in it, not yet booted. */
  realm(): Mailbox;
}

/** An effect that others or the disk can see: a crash before it, and before any other, comes to something else. */
export function isDeed([kind]: Effect): boolean {
  return kind === "send" || kind === "save" || kind === "answer" || kind === "apply" || kind === "applySnapshot";
}

/** An effect that the interface doesn't know is the submission's own failure. */
export function misuse(text: string): Effect {
  return ["throw", "misuse", text, "", undefined, undefined];
}
