/**
 * The event types of a trace. A trace lists everything that happened in one run, in order, one event per line.
 *
 * Nodes are numbers: a cluster of n servers uses 0…n−1, and clerks start at n. Times are virtual, in whole microseconds
 * since the start of the run. Fields of type {@link JsonText} hold unparsed JSON, exactly as it crossed the mailbox.
 */

import { formatFixed, line, type Shown } from "../../base/text/shown";
import type { NetworkProfile } from "../net/profile";
import type { MethodCalled } from "./replica-methods";

/** The format version, which is stored in the first event of every trace. trace.ts also reads format 1. */
export const TRACE_FORMAT = 2;

/** Serialized JSON. */
export type JsonText = string;

/** The number of a server or a clerk. */
export type NodeId = number;

/**
 * The role in which a submission runs: `raft` for the replica alone, or the name of a service with clerks, such as
 * `kv`.
 */
export type Role = string;

/** A replica group. Its replicas talk only to each other, and the protocol's laws apply to each group separately. */
export interface Group {
  /** The group's name in the scenario, such as `G1`. */
  name: string;
  /** The group's servers, which have consecutive numbers. */
  servers: readonly NodeId[];
  /** Which of the service's `otherServers` the group runs. The default is the service's `server`. */
  runs?: string | undefined;
  /** True if the servers have no replica, so the group has no terms, leader or log. */
  isPlain?: true | undefined;
}

/** The scenario's settings. They are stored in the trace, so that a reader doesn't need the scenario. */
interface RunFacts {
  /** The interval, in entries, at which the tester gives each server a snapshot. */
  snapshotEvery?: number | undefined;
  /** The `maxRaftState` of the key/value servers, in bytes. Absent if there is no limit. */
  maxRaftState?: number | undefined;
  /** True if this program is a bug hunt for students, so the kit must not explain the run. */
  isHunt?: true | undefined;
  /** Absent if all servers form one cluster of replicas. */
  groups?: readonly Group[] | undefined;
  /** True if a failure report should say which layer is at fault: the replica, or the service above it. */
  tellsLayers?: true | undefined;
  /** True if the program's clients and servers may exchange messages that the lab's README doesn't specify. */
  hasOwnMessages?: true | undefined;
  /** True if the program isn't in TypeScript, so its author follows another course's handout. */
  hasOwnHandout?: true | undefined;
  /** True if commands may change which servers vote. */
  changesVoters?: true | undefined;
}

/** Which of an RPC's two messages this is. */
export type RpcPart = "request" | "reply";

/** Why a message didn't arrive. */
export type LossReason =
  /** The network dropped the message at random. */
  | "lost"
  /** The link was cut at the time of delivery. */
  | "cut"
  /** The receiver was down, or had restarted. */
  | "down"
  /** The RPC had already settled: the message is a second reply, or a reply after the timeout. */
  | "late";

/**
 * The errors that the kit tells apart from others of their kind. With `no-such-method`, the caller notices that an RPC
 * names no method. With `no-handler`, the receiver notices. With `start-index`, `start` returns an invalid index.
 */
export const ERROR_CODES = { "no-such-method": "misuse", "no-handler": "misuse", "start-index": "contract" } as const;

/**
 * An error caused by the submission: an exception, an unhandled rejection, a misuse of the API, or an unimplemented
 * stub.
 */
export interface Thrown {
  /** `contract` means that an export or member is missing, or that a result has the wrong shape. */
  how: "throw" | "rejection" | "misuse" | "contract" | "todo" | "endless" | "busy-wait";
  /** The error's name and message, such as `TypeError: x is not a function`. */
  text: string;
  /** The stack frames in the student's code, innermost first: `at Raft.start (raft.ts:12:3)`. */
  frames: string[];
  /** Identifies the error more exactly than `how`. Most errors have no code. */
  code?: "no-such-method" | "no-handler" | "start-index" | undefined;
  /** Set only if `how` is `todo`. */
  todo?: { lab: string; what: string };
  /** Set if the server stopped without an exception. A stored trace omits it. */
  halt?: "exit" | "deadlock" | undefined;
}

/** Says which stub a program has reached. */
export function describeTodo({ lab, what }: NonNullable<Thrown["todo"]>): string {
  return `lab ${lab}: ${what} is still to be written`;
}

/** What a limit on traffic counts. */
export interface TrafficMeasure {
  /** The unit of the count. */
  unit?: "messages" | "bytes" | undefined;
  /** Set if only the requests from one server to another count. */
  link?: { from: NodeId; to: NodeId } | undefined;
  /** Set if the limit holds for any idle cluster, whatever came before. `shrink` can then check it in other runs. */
  isIdle?: true | undefined;
}

/** A limit on traffic that a run has missed. */
export interface TrafficLimit extends TrafficMeasure {
  bound: "upper" | "lower";
}

/** Whether the error is an endless loop or recursion. If so, `text` is the loop's first line, or "" for recursion. */
export function isEndless({ how }: Thrown): boolean {
  return how === "endless" || how === "busy-wait";
}

/** The network faults that take effect immediately. */
export const NETWORK_FAULTS = ["disconnect", "partition", "cut", "echo"] as const;
/** The network faults, the verbs that undo them, and the verbs that only prepare a fault. */
export const FAULT_VERBS = [...NETWORK_FAULTS, "reconnect", "heal", "mend", "hold", "release", "network"] as const;
/** An action that a scenario can perform on the network. */
export type FaultVerb = (typeof FAULT_VERBS)[number];

/**
 * A change to the network. For `hold` and `release`, `messages` describes the messages in words: `requests from S2`.
 */
export type Fault =
  | { verb: "disconnect" | "reconnect"; nodes: readonly NodeId[] }
  | { verb: "cut" | "mend"; link: readonly [from: NodeId, to: NodeId] }
  | { verb: "partition"; sides: readonly (readonly NodeId[])[] }
  | { verb: "heal" }
  /** `network` is the profile of that name. A stored trace omits it. */
  | { verb: "network"; profile: string; network?: NetworkProfile | undefined }
  | { verb: "hold"; messages: string }
  /** `isAbandoned` is true if an audit canceled the scenario's hold, which drops the held messages. */
  | { verb: "release"; count: number; messages: string; isAbandoned: boolean }
  | { verb: "echo"; count: number; everyMs: number };

/** A recorded fault. `fault` is its number in the run (from 1, counting pauses and crashes too), or 0 for a repair. */
export type FaultEventData = { kind: "fault"; verb: FaultVerb; fault: number; text: string } & Fault;

/** The requirements that a scenario can place on a cluster. Their messages are in laws/demands.ts. */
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

/** The content of an event, without its number and time. */
export type EventData =
  /**
   * The first event of every trace. It lists all inputs of the run except the submission. `edits` are the changes to
   * the run, in the syntax of a replay token (edit.ts), or "" if there are none. `shows` lists the states that the
   * run must reach before it ends (laws/behaviors.ts).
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
      /** The name of the protocol that the servers implement. */
      protocol: string;
      role: Role;
      facts: RunFacts;
      /** Set only in a group's view of a run: the name that a node has in the whole run. */
      names?: ((node: NodeId) => Shown) | undefined;
    }
  /**
   * The scenario's description of its next step. `owns` lists what each group owns from now on, such as its shards.
   * `endsEarly` is set if the program's behavior keeps the scenario from continuing. `slows` is the server whose
   * service now lags, and `hastens` the one whose next random draws are low.
   */
  | {
      kind: "step";
      text: string;
      owns?: Readonly<Record<string, readonly string[]>> | undefined;
      endsEarly?: true | undefined;
      slows?: NodeId | undefined;
      hastens?: NodeId | undefined;
    }
  /** A node boots. If `runs` is set, it says which of the service's `otherClients` the node runs. */
  | { kind: "boot"; server: NodeId; incarnation: number; runs?: string | undefined }
  /**
   * A server may crash partway through the effects (sends, saves and so on) of handling one event. `kept` is then the
   * number of effects performed, and `cut` the number dropped. Both are 0 for a crash between events.
   */
  | { kind: "crash"; server: NodeId; incarnation: number; kept: number; cut: number }
  | { kind: "pause"; server: NodeId }
  | { kind: "resume"; server: NodeId }
  /**
   * The tester holds one thread at `place`, which is `file:line`. `did` and `next` describe the thread's last steps and
   * its next one. The event precedes all effects of its turn, even those that came first.
   */
  | {
      kind: "stall";
      server: NodeId;
      stall: number;
      place: string;
      did: string[];
      next: string;
      /** Whether the thread's last step and its next one are RPCs. A stored trace omits it. */
      rpcs?: { isLast: boolean; isNext: boolean } | undefined;
    }
  | { kind: "unstall"; server: NodeId; stall: number }
  | FaultEventData
  /** The caller sends a request. */
  | { kind: "send"; server: NodeId; to: NodeId; call: number; method: string; args: JsonText }
  /** A message didn't arrive. */
  | { kind: "lose"; call: number; part: RpcPart; from: NodeId; to: NodeId; why: LossReason }
  /** The network holds back a message, because the scenario asked it to with `hold`. */
  | { kind: "held"; call: number; part: RpcPart; from: NodeId; to: NodeId }
  /** A request reaches its handler. `copy` is 0 for the original, and otherwise the number of the duplicate. */
  | { kind: "deliver"; server: NodeId; from: NodeId; call: number; copy: number }
  /** The handler sends its reply. */
  | { kind: "answer"; server: NodeId; to: NodeId; call: number; reply: JsonText }
  /** The reply reaches the caller. */
  | { kind: "return"; server: NodeId; from: NodeId; call: number }
  /** The RPC resolves to `undefined` at the caller. */
  | { kind: "noreply"; server: NodeId; to: NodeId; call: number }
  | { kind: "arm"; server: NodeId; timer: number; delayUs: number }
  | { kind: "disarm"; server: NodeId; timer: number }
  | { kind: "fire"; server: NodeId; timer: number }
  /**
   * The tester calls a method of the replica: `start` with a `command`, `snapshot` with an `index` and a `snapshot`, or
   * `kill`.
   */
  | MethodCalled
  /** The return value of `start`. */
  | { kind: "started"; server: NodeId; index: number; term: number; isLeader: boolean }
  | { kind: "apply"; server: NodeId; index: number; command: JsonText }
  | { kind: "applySnapshot"; server: NodeId; index: number; term: number; snapshot: string }
  /** Sizes are in UTF-8 bytes. `snapshot` is present only if this save included one. */
  | {
      kind: "save";
      server: NodeId;
      state: string;
      sizeBytes: number;
      snapshot?: string | undefined;
      snapshotBytes?: number | undefined;
      /** What is on the disk, if the Raft added its own data to `snapshot`. */
      wrapped?: string | undefined;
    }
  /** The result of `getState`, recorded only when it changes. */
  | { kind: "state"; server: NodeId; term: number; isLeader: boolean }
  | {
      kind: "log";
      server: NodeId;
      level: string;
      text: string;
      /** Set on the kit's warning that it may itself cause a failure. A stored trace omits it. */
      isDoubt?: true | undefined;
    }
  | { kind: "throw"; server: NodeId; error: Thrown }
  /** A clerk starts an operation. A run numbers its operations from 1. Use operations.ts to read the arguments. */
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
  /**
   * A clerk's operation returns. An operation that never returns may still take effect. Use operations.ts to read the
   * result.
   */
  | { kind: "ok"; server: NodeId; operation: number; value?: string | undefined; reply?: JsonText | undefined }
  /** A node exceeded one of its deterministic budgets. `hint` is empty, except in older traces. */
  | { kind: "overrun"; server: NodeId; budget: string; limit: number; unit: string; hint: string }
  /**
   * A requirement of the scenario wasn't met. `law` names the law that should report it, if the scenario chose one. A
   * stored trace omits `law`, because the verdict records it. `isTie` is set if exactly half of the servers had to
   * elect a leader or commit an entry, and didn't.
   */
  | {
      kind: "unmet";
      demand: DemandName;
      servers: NodeId[];
      expected: string;
      got: string;
      law?: string | undefined;
      isTie?: true | undefined;
      /** The time limit that was missed. A stored trace omits it. */
      withinMs?: number | undefined;
      /** The limit of a `traffic` demand. A stored trace omits it. */
      traffic?: TrafficLimit | undefined;
      /** Set if no random timeout or loss can explain the miss. A stored trace omits it. */
      isBeyondLuck?: true | undefined;
      /** What lasted while the servers owed this, if the monitor of progress found it. A stored trace omits it. */
      meanwhile?: string | undefined;
      /** When the monitor's clock started, and the index of the entry that was owed. A stored trace omits it. */
      debt?: { sinceUs: number; index?: number | undefined } | undefined;
    }
  /** The last event of a scenario that ran to completion. */
  | { kind: "end" };

/** One event of a trace. `n` counts from 0 without gaps. */
export type TraceEvent = { n: number; atUs: number } & EventData;

/** The events of one kind. */
export type EventOf<K extends EventData["kind"]> = Extract<TraceEvent, { kind: K }>;

/** Returns the server or clerk that an event belongs to, or −1. This is much faster than `"server" in event`. */
export function serverOf(event: TraceEvent): NodeId {
  return (event as { server?: NodeId }).server ?? -1;
}

/** Returns a node's display name: S0, S1, … for servers, and C0, C1, … for clerks. */
export function nameOf(node: NodeId, servers: number): Shown {
  return node < servers ? line`S${node}` : line`C${node - servers}`;
}

/** The part of a run that names its nodes. */
export type Naming = Pick<EventOf<"run">, "servers" | "names">;

/** Like {@link nameOf}, but also right in a group's view of a run. A protocol's laws and diagnosis must use it. */
export function nameIn({ servers, names }: Naming, node: NodeId): Shown {
  return names?.(node) ?? nameOf(node, servers);
}

/** Strips the class from a method name: `Raft.requestVote` becomes `requestVote`. */
export function methodName(method: string): string {
  return method.slice(method.indexOf(".") + 1);
}

/** Formats a time for display, such as `1.204 s`. */
export function formatSeconds(us: number): Shown {
  return line`${formatFixed(us / 1_000_000, 3)} s`;
}
