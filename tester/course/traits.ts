/** What a test's settings allow a story to do in an extra run of that test. */
import type { ServiceInterface } from "../engine/runtime/entries";
import type { DimensionName } from "../engine/trace/dimensions";
import type { Situation } from "../engine/trace/situations";
import type { Json } from "../engine/trace/json-value";

/** The name of an operation, followed by its arguments: `["put", "x", "1"]`. */
export type OperationCall = readonly [op: string, ...args: Json[]];

/** The operations that clerks issue in audits and in random walks. */
export interface Walk {
  /** A read whose result reflects the earlier writes. */
  read: OperationCall;
  /** Returns a write operation that includes `unique`, so that it differs from all other writes. It may have 100 KB. */
  write(unique: string): OperationCall;
  /**
   * @internal Like `write`, but to a key of its own. Only such writes may overlap in large numbers, because the time to
   * check a history grows quickly with the concurrent writes to one key.
   */
  writeApart?(unique: string): OperationCall;
  /** @internal Returns other operations that a walk may issue as its write number `count`, from 0. */
  others?(unique: string, count: number): OperationCall[];
  /** @internal The one of the service's `otherClients` that issues these operations, in place of its clerk. */
  client?: string;
}

/** @internal Returns a read and a write of a new key. Two clerks issue that write at once. */
export type Race = (key: string) => Record<"read" | "write", OperationCall>;

/**
 * What a lab part is about: elections alone, a log of commands, a service on that log, or a service with several
 * groups.
 */
export type Subject = "elections" | "log" | "service" | "groups";

/** @internal What a README may require after any faults. `progress` is a leader, agreement and answers in time. */
export type RequirementName = "progress" | "calm" | "heartbeats" | "kill" | "short-log" | "no-snapshot" | "change";

/**
 * @internal The faults that not every scope allows: servers outside the majority that keep running, a server that gets
 * all messages but commands, unlucky random numbers, and the lasting faults of situations.
 */
export type ScopedFault = "outsiders" | "starving" | "bad luck" | "lasting";

/** @internal What a scope demands. A script's own waits count under every scope. */
export interface ScopeRules {
  /** The requirements that count wherever their premise holds, if the lab part states them. */
  requirements: readonly RequirementName[];
  faults: readonly ScopedFault[];
  /** Whether extra runs go to the ends of the README's ranges. */
  hasRanges: boolean;
}

/** @internal The generated runs of a grade, on the one seed that gets more of them than a student's usual command. */
export interface GradePlan {
  /** The factor by which the budget of the walks grows. */
  walks: number;
  /** The dimensions in which one walk goes to the end of the range. */
  ends: readonly DimensionName[];
  /** The number of situations with three or more servers. */
  situations: number;
  /** What is new in this lab part. Each situation then has at least one of these values. */
  news?: Partial<Situation>;
}

interface Features {
  /** Whether the test replaces the service's server and clerk with others, such as a counter. */
  isSubstitute: boolean;
  /** Whether the servers take snapshots. */
  compacts: boolean;
  /** Whether a snapshot travels alone, as in Raft. Other protocols may send the rest of the log with it. */
  sendsBareSnapshots: boolean;
  /** Whether a crash erases a server's log, as in Viewstamped Replication. */
  forgets: boolean;
  /** Whether the test itself restarts servers. */
  restarts: boolean;
  /** Whether the test or its lab part requires a program to survive crashes. */
  survivesCrashes: boolean;
  /** Whether the network may duplicate a client's request. */
  repeatsRequests: boolean;
  /** Whether clerks must get their replies once all faults end. */
  outlastsFaults: boolean;
  /** Whether a story can make up commands or writes. Otherwise, its clerks only read. */
  writes: boolean;
  /** Whether the course's scope includes the ends of the README's ranges. */
  hasRanges: boolean;
}

export type Feature = keyof Features;

export interface TestTraits extends Features {
  subject: Subject;
  /** The size of the cluster, or of its largest group. */
  servers: number;
  snapshotEvery: number | undefined;
  /** @internal It is -1 if there is no limit. */
  maxRaftState: number;
  /** @internal What both the lab part and the scope require. */
  requires: readonly RequirementName[];
  /** @internal */
  scope: ScopeRules;
  service: ServiceInterface | undefined;
  walk: Walk | undefined;
  race: Race | undefined;
}
