/** The cluster as a scenario sees it. `ClusterEngine` implements it, with simulated servers and with real processes. */
import type { Message, Selector } from "../net/message";
import type { NetworkProfile } from "../net/profile";
import type { NodeId } from "../trace/event";
import type { CrashPlan } from "./process";

/**
 * The verbs with which a scenario waits, and breaks the network and the servers. Each takes effect at the present instant. A
 * scenario runs between two events, and never in the middle of one.
 *
 * `hold`, `deliverAgain` and `crashWithin` need the simulator. A scenario that uses one must promise its fault, so that it
 * isn't run on real processes.
 */
export interface Cluster extends ClusterView {
  // ---- waiting and steering ----

  /** Lets `ms` pass. */
  sleep(ms: number): Promise<void>;

  /**
   * Steers: waits until `condition` holds after an event, for at most `withinMs`, and returns whether it did. It leaves a mark
   * that says so, which `raftlab test --marks` shows. A missed mark never fails a program.
   * @param mark the situation in a few fixed words, such as `"a vote is held"`
   */
  reach(mark: string, condition: () => boolean, withinMs: number): Promise<boolean>;

  /** Leaves a mark without waiting: whether the scenario has come to this situation. Returns `isReached`. */
  mark(name: string, isReached: boolean): boolean;

  /** Waits for `ms`, or less if `isOver` holds earlier. It leaves no mark: use it where both ends are equally good. */
  waitUpTo(ms: number, isOver: () => boolean): Promise<void>;

  /** Writes into the trace what the scenario does next. Failures and timelines show this text. */
  step(text: string): void;

  // ---- links ----

  /** Cuts all links of these servers or clerks, in both directions. */
  disconnect(...nodes: readonly NodeId[]): void;

  /** Undoes `disconnect`. Cuts and partitions stay. */
  reconnect(...nodes: readonly NodeId[]): void;

  /** Splits the nodes into groups that don't reach each other. It replaces an earlier partition. */
  partition(...groups: readonly (readonly NodeId[])[]): void;

  /** Cuts one direction of one link. */
  cut(from: NodeId, to: NodeId): void;

  /** Undoes `cut`. */
  mend(from: NodeId, to: NodeId): void;

  /** Opens every link: undoes all disconnections, partitions and cuts. */
  heal(): void;

  /** Changes how the network loses, delays and duplicates the messages that are sent from now on. */
  become(profile: NetworkProfile): void;

  // ---- messages ----

  /** Catches matching messages at the instant at which they would arrive, until `release`. */
  hold(selector: Selector): Hold;

  /**
   * Ends a hold, and delivers its messages in a burst.
   * @param order returns the messages that arrive, in their order; the others are lost. By default all arrive as caught.
   */
  release(hold: Hold, order?: (caught: Message[]) => Message[]): void;

  /** Records matching messages as they are sent, to count them or to deliver them again. It doesn't delay them. */
  capture(selector: Selector): Capture;

  /** Delivers old requests again, as a network may that duplicates and delays. It leaves a mark: whether there were any. */
  deliverAgain(requests: readonly Message[], how: Redelivery): Promise<void>;

  // ---- servers ----

  /** Crashes a server between two events. It loses everything but its disk. A clerk that crashes never comes back. */
  crash(id: NodeId): void;

  /** Crashes a server or a clerk in the middle of one of its next events, where `plan` says so: `afterSave`, for example. */
  crashWithin(id: NodeId, plan: CrashPlan): void;

  /** Cancels the servers' crashes of `crashWithin` that haven't happened yet. */
  callOffCrashes(): void;

  /** Boots those of these servers that are down, from their disks. It waits until they are up and have had time to recover. */
  restart(...servers: readonly NodeId[]): Promise<void>;

  /** Like `restart`, but it gives no time for a recovery, and demands none. In Raft the two are the same. */
  boot(...servers: readonly NodeId[]): Promise<void>;

  /** Freezes a server. Its messages and timers wait for `resume`. */
  pause(id: NodeId): void;

  /** Undoes `pause`. */
  resume(id: NodeId): void;

  /** Calls `kill()` on these servers, if they run. */
  kill(...servers: readonly NodeId[]): void;

  /** Hands a server a snapshot up to `index`, or of all that it has applied. It does nothing without `snapshotEvery`. */
  snapshot(id: NodeId, index?: number): Promise<void>;
}

/** What a scenario can find out about its cluster, and where it gets choices and commands. Nothing here affects a server. */
export interface ClusterView {
  /** The servers' ids, from 0. */
  readonly servers: readonly NodeId[];
  /** The number of servers. */
  readonly size: number;
  /** Any so many servers are a majority: more than half, unless the protocol counts otherwise. */
  readonly majority: number;
  /** The time since the run began. */
  readonly nowMs: number;
  /** The same in microseconds, to compare with a message's `sentAtUs`. */
  readonly nowUs: number;
  /** The size of all requests and replies so far. */
  readonly bytes: number;
  /** Whether the network loses messages at random. */
  readonly isLossy: boolean;
  /** The submission is in a language whose students design the service's messages. A scenario may not be able to read them. */
  readonly hasOwnMessages: boolean;
  /** Random choices that follow from the seed. A scenario must not use any others. */
  readonly dice: ScenarioDice;

  /** Returns all servers but these, in order. */
  except(...servers: readonly NodeId[]): NodeId[];

  /** Returns the state of a server. The object stays up to date as the run goes on. */
  server(id: NodeId): ServerState;

  /** Whether a server or a clerk has booted, and hasn't crashed since. */
  isUp(node: NodeId): boolean;

  /** Returns the running server that says that it leads, with the highest term. Unlike `demands.leader`, it doesn't wait. */
  claimant(among?: readonly NodeId[]): NodeId | undefined;

  /** Whether a server has what it knew before its last crash. That is always so if the protocol keeps its log on disk. */
  remembers(id: NodeId): boolean;

  /** Returns names for a message: `S0`, or `S0, S2`. */
  name(...nodes: readonly NodeId[]): string;

  /** Returns a command that is unique in this run, such as `label 7`, padded to `sizeBytes`. */
  command(label: string, sizeBytes?: number): string;
}

/** A server, seen from outside. A crash resets all of it but `id` and `disk`. */
export interface ServerState {
  readonly id: NodeId;
  /** It has booted, and hasn't crashed since. */
  readonly isUp: boolean;
  /** It is up and not paused. */
  readonly isRunning: boolean;
  /** The term that its `getState` returned last. */
  readonly term: number;
  /** Whether its `getState` said last that it leads. */
  readonly isLeader: boolean;
  /** The highest index that it has applied, by entries or by a snapshot; 0 for none. */
  readonly applied: number;
  /** The highest index that it got by a snapshot, from its disk or from a leader; 0 for none. */
  readonly restored: number;
  /** The commands that it has applied one by one, as JSON, by index. */
  readonly commands: ReadonlyMap<number, string>;
  /** What it has saved. */
  readonly disk: { readonly state: string | undefined; readonly snapshot: string | undefined };
}

/** A scenario's random choices. */
export interface ScenarioDice {
  /** Returns an integer from `low` to `high`, both included. */
  int(low: number, high: number): number;
  /** Returns true with a chance of `ppm` in a million. */
  chance(ppm: number): boolean;
  /** Returns one of `items`, which must not be empty. */
  pick<T>(items: readonly T[]): T;
  /** Returns a copy of `items` in random order. */
  shuffle<T>(items: readonly T[]): T[];
  /** Returns `count` different ones of `items`, in random order. */
  sample<T>(items: readonly T[], count: number): T[];
}

/** The messages that `cluster.hold` keeps from arriving. */
export interface Hold {
  /** Which messages it catches. */
  readonly selector: Selector;
  /** The messages that it has caught, in order. A release empties this list. */
  readonly caught: Message[];
  /** Lets messages pass that are sent from now on. Those that were sent before still wait for the release. */
  close(): void;
  /** Ends the hold, and loses its messages. Their callers learn that at once. */
  drop(): void;
}

/** The messages that `cluster.capture` records. */
export interface Capture {
  /** The messages so far, in the order in which they were sent. */
  readonly seen: readonly Message[];
  /** Stops recording. */
  close(): void;
}

/** How `cluster.deliverAgain` delivers: once with a wait after it, or repeatedly for `forMs` or until `until` holds. */
export type Redelivery = { thenWaitMs: number } | { everyMs: number; forMs: number; until?: () => boolean };
