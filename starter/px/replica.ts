/**
 * Your Multi-Paxos. Every server is an acceptor, and one of them leads at a time. docs/students/interface.md says what you
 * may rely on. The handouts in labs/px-1 and labs/px-2 say what to build.
 *
 * Each `todo("px-1", …)` marks a gap, and names the lab part that needs it. Replace it with your code. Add fields, methods,
 * types and files as you like. Keep the names and shapes of what is here: the tester reads them to explain a failure.
 */
import { todo, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

/** A command that an acceptor has accepted for a slot, and the ballot that proposed it. */
export interface Accepted {
  slot: number;
  ballot: number;
  command: Json;
}

/** The decided commands of consecutive slots, starting at slot `from`. */
export interface Decisions {
  /** Lab PX-2: replaces the slots before `from`, if the sender has discarded them. */
  snapshot?: { slot: number; ballot: number; data: string };
  from: number;
  commands: Json[];
}

/** Phase 1: a server that wants to lead asks the acceptors for a promise. */
export interface PrepareArgs {
  ballot: number;
  /** The first slot for which the sender doesn't know the decision. */
  from: number;
}

export interface PrepareReply {
  /** The highest ballot that the acceptor has promised. */
  promised: number;
  /** Present only if the acceptor promises `ballot`: its decided and accepted commands, starting at slot `from`. */
  promise?: { decisions: Decisions; accepted: Accepted[] };
}

/** Phase 2: the leader proposes commands. A request with no proposals is a heartbeat. */
export interface AcceptArgs {
  ballot: number;
  proposals: { slot: number; command: Json }[];
  /** All slots up to this one are decided. */
  decided: number;
}

/** The leader sends a server the decisions that it has missed. */
export interface DecideArgs {
  ballot: number;
  decisions: Decisions;
}

/** The reply to `accept` and `decide`. If `promised` is higher than the leader's ballot, the request was rejected. */
export interface Reply {
  promised: number;
  /** The acceptor knows the decisions of all slots up to this one. */
  decided: number;
}

/** One server of the cluster. */
export class Replica {
  /**
   * Creates a server that is new or restarted. It doesn't lead yet.
   *
   * Must return at once. Start background work here, as timers and async functions.
   * @param peers all servers of the cluster, in the same order everywhere. `peers[i].call("Replica.prepare", args)` calls
   *   a method of server i and resolves to the reply, or to `undefined` if there is none
   * @param me the index of this server in `peers`
   * @param persister stores the state that must survive a crash
   * @param applyCh receives the decided commands, each once and in the order of the slots
   */
  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) this.readPersist(saved);

    todo("px-1", "the constructor of Replica");
  }

  /**
   * Returns the ballot that this server has promised, as `term`, and whether this server believes that it leads.
   *
   * The tester calls this after every event. Just read your fields, and don't change any state.
   */
  getState(): RaftState {
    return todo("px-1", "Replica.getState");
  }

  /** RPC handler, phase 1: another server wants to lead with this ballot. */
  prepare(args: PrepareArgs): PrepareReply {
    return todo("px-1", "Replica.prepare");
  }

  /** RPC handler, phase 2: the leader's proposals, and its heartbeat. */
  accept(args: AcceptArgs): Reply {
    return todo("px-1", "Replica.accept");
  }

  /** RPC handler: the leader sends the decisions that this server has missed. */
  decide(args: DecideArgs): Reply {
    return todo("px-1", "Replica.decide");
  }

  /**
   * The service calls this to propose `command` for the next free slot.
   *
   * Returns at once. The command may still be lost, if another server becomes leader.
   * @returns the slot as `index`, counted from 1, and the ballot as `term`. If `isLeader` is false, the command is rejected
   */
  start(command: Json): StartResult {
    return todo("px-1", "Replica.start");
  }

  /** Saves the state that an acceptor must not forget, with `persister.save`. You decide where to call it. */
  protected persist(): void {
    todo("px-2", "Replica.persist");
  }

  /** Restores the state that {@link persist} saved. */
  protected readPersist(saved: string): void {
    todo("px-2", "Replica.readPersist");
  }

  /**
   * The service has put all commands up to and including slot `index` into `snapshot`, so you can forget them. Save the
   * snapshot together with the other state: it is the second argument of `persister.save`.
   */
  snapshot(index: number, snapshot: string): void {
    todo("px-2", "Replica.snapshot");
  }

  /** The tester no longer needs this server. It must soon stop sending and saving. This isn't called in a crash. */
  kill(): void {
    todo("px-1", "Replica.kill");
  }
}
