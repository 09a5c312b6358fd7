/**
 * What a trace is made of: everything that happened in one run, in order, one event a line.
 *
 * Nodes are numbers: a cluster of n servers has 0…n−1, and clerks follow from n on. Instants are virtual, in integer
 * microseconds from the start of the run. Fields of type {@link JsonText} hold JSON as it crossed the mailbox, unparsed.
 */

import { fixed, line, type Shown } from "../../base/text/shown";
import type { MethodCalled } from "./replica-methods";

/** The version of the format, which the first event of every trace names. older-formats.ts reads format 1. */
export const TRACE_FORMAT = 2;

/** JSON, as text. */
export type JsonText = string;

/** A server's or a clerk's number. */
export type NodeId = number;

/** What a submission is run as: `raft` for its replica alone, or else the name of a service with clerks, such as `kv`. */
export type Role = string;

/** Servers that belong together. Their replicas talk only to each other, and keep the protocol's laws by themselves. */
export interface Group {
  /** As the scenario calls it: `G1`. */
  name: string;
  /** Its servers, which have consecutive numbers. */
  servers: readonly NodeId[];
  /** Which of the service's `otherServers` they run, if not its `server`. */
  runs?: string | undefined;
  /** Its servers have no replica, so it has no terms, no leader and no log. */
  isPlain?: true | undefined;
}

/** What a scenario sets for its servers, so that a trace's reader needn't know the scenario. */
interface RunFacts {
  /** The tester hands each server a snapshot after so many entries. */
  snapshotEvery?: number | undefined;
  /** The `maxRaftState` of a key/value service's servers, bytes; no bound if absent. */
  maxRaftState?: number | undefined;
  /** A student hunts the bug in this program, so nobody explains the run. */
  isHunt?: true | undefined;
  /** Absent if all servers form one cluster of replicas. */
  groups?: readonly Group[] | undefined;
  /** A failure says whether the replica or the service above it is at fault. */
  tellsLayers?: true | undefined;
  /** The program's clients and servers may talk in ways that the lab's handout doesn't fix. */
  hasOwnMessages?: true | undefined;
}

/** Which half of a call a message is. */
export type Part = "request" | "reply";

/** Why a message didn't arrive. */
export type LossReason =
  /** The network lost it at random. */
  | "lost"
  /** The link was cut at the instant of delivery. */
  | "cut"
  /** The receiver was down, or had restarted. */
  | "down"
  /** The call had been settled already: this is a second reply, or one after the deadline. */
  | "late";

/** A submission's own error: a throw, an unhandled rejection, a misuse of the interface, an unwritten stub. */
export interface Thrown {
  /** `contract`: a missing export or member, an answer of the wrong shape. */
  how: "throw" | "rejection" | "misuse" | "contract" | "todo" | "endless" | "busy-wait";
  /** The error's name and message, `TypeError: x is not a function`. */
  text: string;
  /** The student's own frames, innermost first: `at Raft.start (raft.ts:12:3)`. */
  frames: string[];
  /** For `todo`. */
  todo?: { lab: string; what: string };
}

/** Returns the position of the innermost frame in the student's code: `raft.ts:12:3`. Other languages give no column. */
export function placeIn(frames: readonly string[]): string | undefined {
  return /([\w./-]+\.(?:ts:\d+:\d+|\w+:\d+))\)?$/.exec(frames[0] ?? "")?.[1];
}

/** Whether an event never came to its end: `text` is the loop's first line then, or "" where functions call each other. */
export function isEndless({ how }: Thrown): boolean {
  return how === "endless" || how === "busy-wait";
}

/** The network faults that take effect at once. */
export const NETWORK_FAULTS = ["disconnect", "partition", "cut", "echo"] as const;
/** These faults, the verbs that undo them, and those that only prepare a fault. */
export const FAULT_VERBS = [...NETWORK_FAULTS, "reconnect", "heal", "mend", "hold", "release", "network"] as const;
/** What a scenario did to the network. */
export type FaultVerb = (typeof FAULT_VERBS)[number];

/** A change of the network. `messages` describes the held messages for a person: `requests from S2`. */
export type Fault =
  | { verb: "disconnect" | "reconnect"; nodes: readonly NodeId[] }
  | { verb: "cut" | "mend"; link: readonly [from: NodeId, to: NodeId] }
  | { verb: "partition"; sides: readonly (readonly NodeId[])[] }
  | { verb: "heal" }
  | { verb: "network"; profile: string }
  | { verb: "hold"; messages: string }
  /** An audit abandons the holds of the scenario, and their messages are dropped. */
  | { verb: "release"; count: number; messages: string; isAbandoned: boolean }
  | { verb: "echo"; count: number; everyMs: number };

/** `fault` numbers a run's faults from 1, pauses and crashes included. It is 0 for a repair. */
export type FaultHappening = { kind: "fault"; verb: FaultVerb; fault: number; text: string } & Fault;

/** What a scenario can demand of a cluster. laws/demands.ts has the words. */
export const DEMAND_NAMES = [
  "leader",
  "same-term",
  "calm",
  "no-leader-without-majority",
  "no-commit-without-majority",
  "agreement",
  "traffic",
  "index-of-start",
  "state-size",
  "snapshot-size",
  "no-snapshot",
  "operation",
  "no-answer-without-majority",
  "longest-wait",
  "operation-speed",
  "recovery",
  "own",
  "end",
] as const;
/** The name of a demand. */
export type DemandName = (typeof DEMAND_NAMES)[number];

/** What an event says, apart from its number and instant. */
export type Happening =
  /**
   * The first event of every trace. It names all that the run depends on, apart from the submission. `shows` lists what
   * the run must have shown by its end (laws/points.ts).
   */
  | {
      kind: "run";
      format: typeof TRACE_FORMAT;
      lab: string;
      scenario: string;
      seed: number;
      edits: string;
      servers: number;
      shows?: readonly string[];
      /** The protocol that the servers speak, by its name. */
      protocol: string;
      role: Role;
      facts: RunFacts;
    }
  /** The scenario's own words for what it does next. `owns` says what each group owns from now on, by its name. */
  | { kind: "step"; text: string; owns?: Readonly<Record<string, readonly string[]>> | undefined }
  /** `runs` names one of the service's `otherClients`. */
  | { kind: "boot"; server: NodeId; incarnation: number; runs?: string | undefined }
  /** `kept` of the `kept + cut` effects of the event in which the crash fell happened; 0 and 0 between events. */
  | { kind: "crash"; server: NodeId; incarnation: number; kept: number; cut: number }
  | { kind: "pause"; server: NodeId }
  | { kind: "resume"; server: NodeId }
  | FaultHappening
  /** A call leaves its caller. */
  | { kind: "send"; server: NodeId; to: NodeId; call: number; method: string; args: JsonText }
  /** A message didn't arrive. */
  | { kind: "lose"; call: number; part: Part; from: NodeId; to: NodeId; why: LossReason }
  /** A message is caught by a hold. */
  | { kind: "held"; call: number; part: Part; from: NodeId; to: NodeId }
  /** A request reaches its handler. `copy` is 0, or the number of the duplicate. */
  | { kind: "deliver"; server: NodeId; from: NodeId; call: number; copy: number }
  /** The handler answers. */
  | { kind: "answer"; server: NodeId; to: NodeId; call: number; reply: JsonText }
  /** The reply reaches the caller. */
  | { kind: "return"; server: NodeId; from: NodeId; call: number }
  /** The call settles `undefined` at the caller. */
  | { kind: "noreply"; server: NodeId; to: NodeId; call: number }
  | { kind: "arm"; server: NodeId; timer: number; delayUs: number }
  | { kind: "disarm"; server: NodeId; timer: number }
  | { kind: "fire"; server: NodeId; timer: number }
  /** The tester calls a method of the replica: `start` with a `command`, `snapshot` with an `index` and a `snapshot`, or `kill`. */
  | MethodCalled
  /** The answer of `start`. */
  | { kind: "started"; server: NodeId; index: number; term: number; isLeader: boolean }
  | { kind: "apply"; server: NodeId; index: number; command: JsonText }
  | { kind: "applySnapshot"; server: NodeId; index: number; term: number; snapshot: string }
  /** `sizeBytes` and `snapshotBytes` are UTF-8; `snapshot` only where this save carried one. */
  | {
      kind: "save";
      server: NodeId;
      state: string;
      sizeBytes: number;
      snapshot?: string | undefined;
      snapshotBytes?: number | undefined;
    }
  /** What `getState` says now, when it differs from before. */
  | { kind: "state"; server: NodeId; term: number; isLeader: boolean }
  | { kind: "log"; server: NodeId; level: string; text: string }
  | { kind: "throw"; server: NodeId; error: Thrown }
  /** A clerk (its node) begins an operation. Operations count from 1 in a run. operations.ts reads the arguments. */
  | {
      kind: "invoke";
      server: NodeId;
      operation: number;
      op: string;
      key: string;
      value?: string | undefined;
      args?: JsonText | undefined;
      isWrite?: boolean | undefined;
    }
  /** The clerk's operation returns. One that never returns may still take effect. operations.ts reads the result. */
  | { kind: "ok"; server: NodeId; operation: number; value?: string | undefined; reply?: JsonText | undefined }
  /** A deterministic budget ran out. */
  | { kind: "overrun"; server: NodeId; budget: string; limit: number; unit: string; hint: string }
  /** A demand of the scenario was not met. laws/demands.ts has the words for it. */
  | { kind: "unmet"; demand: DemandName; servers: NodeId[]; expected: string; got: string }
  /** Last event: the scenario has ended by itself. */
  | { kind: "end" };

/** One event of a trace. `n` counts from 0 without gaps. */
export type TraceEvent = { n: number; atUs: number } & Happening;

/** The events of one kind. */
export type EventOf<K extends Happening["kind"]> = Extract<TraceEvent, { kind: K }>;

/** The name under which a node is shown: S0, S1, …; clerks C0, C1, …. */
export function nameOf(node: NodeId, servers: number): Shown {
  return node < servers ? line`S${node}` : line`C${node - servers}`;
}

/** `requestVote` of `Raft.requestVote`. */
export function methodName(method: string): string {
  return method.slice(method.indexOf(".") + 1);
}

/** An instant as people read it: `1.204 s`. */
export function secondsOf(us: number): Shown {
  return line`${fixed(us / 1_000_000, 3)} s`;
}
