/**
 * Your Viewstamped Replication. Section numbers refer to "Viewstamped Replication Revisited" (Liskov and Cowling, 2012);
 * docs/students/interface.md says what you may rely on.
 *
 * Each `todo("vr-1", …)` marks a gap, and names the lab part that needs it. Replace it with your code. Add any fields,
 * methods, types and files. Keep the names and types that are here: the tester and your key/value server use them.
 */
import { todo, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

/** The primary asks a backup to append an operation to its log (§4.1 step 3). */
export interface Prepare {
  view: number;
  opNumber: number;
  operation: Json;
  commitNumber: number;
}

/** A backup's reply: it has all operations up to `opNumber` (§4.1 step 4). `null` means no acknowledgment. */
export type PrepareOk = { view: number; opNumber: number } | null;

/** The heartbeat of a primary that has nothing to prepare (§4.1 step 6). */
export interface Commit {
  view: number;
  commitNumber: number;
}

/** A replica asks all others to start a new view (§4.2 step 1). */
export interface StartViewChange {
  view: number;
  replica: number;
}

/** A replica sends its state to the primary of the new view (§4.2 step 2). */
export interface DoViewChange {
  view: number;
  replica: number;
  log: Json[];
  lastNormalView: number;
  opNumber: number;
  commitNumber: number;
}

/** The new primary announces that its view has started (§4.2 step 4). */
export interface StartView {
  view: number;
  log: Json[];
  opNumber: number;
  commitNumber: number;
}

/** One replica of the cluster. */
export class Replica {
  // Put the state from Figure 2 (§4) here.

  /**
   * Creates a replica that is new or restarted. It starts in view 0 with status normal, unless it has run before.
   *
   * Must return at once. Start background work here, as timers and async functions.
   * @param peers all replicas, in the same order everywhere: the primary of view v is number v mod n.
   *   `peers[i].call("Replica.prepare", args)` calls a method of replica i and resolves to the reply, or to `undefined` if
   *   there is none
   * @param me the index of this replica in `peers`
   * @param persister stores the state that must survive a crash. Don't save the log: a replica gets it from the others (§4.3)
   * @param applyCh receives the committed operations, each once and in the order of the log
   */
  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    if (persister.readRaftState() !== undefined) this.recover();

    todo("vr-1", "the constructor of Replica");
  }

  /**
   * Returns the view as `term`, and whether this replica believes that it is the view's primary and has status normal.
   *
   * The tester calls this after every event. Just read your fields, and don't change any state. This isn't the GetState of §5.2.
   */
  getState(): RaftState {
    return todo("vr-1", "Replica.getState");
  }

  /**
   * The service calls this to append `operation` to the log (§4.1 step 3).
   *
   * Returns at once, without waiting for agreement. The operation may never be committed.
   * @returns the op-number (the first is 1) as `index`, the view as `term`, and whether this replica believes that it is the
   *   primary. If it isn't, the operation is rejected, and the other two are meaningless
   */
  start(operation: Json): StartResult {
    return todo("vr-1", "Replica.start");
  }

  /** RPC handler: the primary's next operation (§4.1 step 4). */
  prepare(args: Prepare): PrepareOk {
    return todo("vr-1", "Replica.prepare");
  }

  /** RPC handler: the primary's current commit number (§4.1 step 7). */
  commit(args: Commit): void {
    todo("vr-1", "Replica.commit");
  }

  /** RPC handler: another replica wants a new view (§4.2 step 2). */
  startViewChange(args: StartViewChange): void {
    todo("vr-1", "Replica.startViewChange");
  }

  /** RPC handler: another replica's log, for a view in which this replica will be the primary (§4.2 step 3). */
  doViewChange(args: DoViewChange): void {
    todo("vr-1", "Replica.doViewChange");
  }

  /** RPC handler: a new view has started (§4.2 step 5). */
  startView(args: StartView): PrepareOk {
    return todo("vr-1", "Replica.startView");
  }

  /** This replica has run before and has lost its log. Get the log from the others before you do anything else (§4.3). */
  protected recover(): void {
    todo("vr-2", "Replica.recover");
  }

  /**
   * The service has made a checkpoint that covers all operations up to and including `opNumber`, so the log can drop them
   * (§5.1). Save the checkpoint as the second argument of `persister.save`.
   */
  snapshot(opNumber: number, checkpoint: string): void {
    todo("vr-2", "Replica.snapshot");
  }

  /**
   * The tester no longer needs this replica. Soon after this call, it must stop sending and saving.
   *
   * This method isn't called when a server crashes.
   */
  kill(): void {
    todo("vr-1", "Replica.kill");
  }
}
