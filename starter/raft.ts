/**
 * Your Raft. "Figure 2" refers to the extended Raft paper. docs/students/interface.md says what you may rely on.
 *
 * Each `todo("2a", …)` marks a gap, and names the lab part that needs it. Replace it with your code. Add any fields,
 * methods, types and files. Keep the names and types that are here: the tester and your key/value server use them.
 */
import { todo, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

/** One entry of the log (Figure 2, "State"). */
export interface LogEntry {
  /** The term in which the leader received the command. */
  term: number;
  command: Json;
}

/** Arguments of RequestVote (Figure 2). */
export interface RequestVoteArgs {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

/** Reply of RequestVote (Figure 2). */
export interface RequestVoteReply {
  term: number;
  voteGranted: boolean;
}

/** Arguments of AppendEntries (Figure 2). A heartbeat is an AppendEntries without entries. */
export interface AppendEntriesArgs {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
}

/** Reply of AppendEntries (Figure 2). */
export interface AppendEntriesReply {
  term: number;
  success: boolean;
}

/** One server of the cluster. */
export class Raft {
  // Put the state from Figure 2 here.

  /**
   * Creates a server that is new or restarted. It starts as a follower, with the state that the persister holds.
   *
   * Must return at once. Start background work here, as timers and async functions.
   * @param peers all servers of the cluster, in the same order everywhere
   * @param me the index of this server in `peers`
   * @param persister stores the state that must survive a crash
   * @param applyCh receives the committed entries, each once and in the order of the log
   */
  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) this.readPersist(saved);

    todo("2a", "the constructor of Raft");
  }

  // A timer that you can restart. Math.random() and setInterval work too.
  //
  // private timer: number | undefined;
  //
  // private restartTimer(delayMs: number): void {
  //   clearTimeout(this.timer);
  //   this.timer = setTimeout(() => console.log("time is up"), delayMs);
  // }

  // A call to another server. It can take seconds, so start it without waiting: void this.ask(server, args);
  //
  // private async ask(server: number, args: RequestVoteArgs): Promise<void> {
  //   const reply = await this.peers[server].call("Raft.requestVote", args);
  //   if (reply === undefined) return; // No reply came.
  //   console.log(reply);
  // }

  /**
   * Returns the current term, and whether this server believes that it is the leader.
   *
   * The tester calls this after every event. Just read your fields, and don't change any state.
   */
  getState(): RaftState {
    return todo("2a", "Raft.getState");
  }

  /** RPC handler: a candidate asks for this server's vote (Figure 2, "RequestVote RPC"). */
  requestVote(args: RequestVoteArgs): RequestVoteReply {
    return todo("2a", "Raft.requestVote");
  }

  /**
   * RPC handler: the leader sends a heartbeat, and from Lab 2B on also entries (Figure 2, "AppendEntries RPC").
   *
   * In Lab 2A, write only what elections need.
   */
  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    return todo("2a", "Raft.appendEntries");
  }

  /**
   * The service asks Raft to append `command` to the log.
   *
   * Returns at once, without waiting for agreement. The command may never be committed.
   * @returns the index that the command gets if it is committed (the first is 1), the current term, and whether this
   *   server believes that it is the leader. If it doesn't, the command is rejected, and the other two are meaningless
   */
  start(command: Json): StartResult {
    return todo("2b", "Raft.start");
  }

  /** Saves the state that Figure 2 calls persistent, with `persister.save`. You decide where to call it. */
  protected persist(): void {
    todo("2c", "Raft.persist");
  }

  /** Restores the state that {@link persist} saved. */
  protected readPersist(saved: string): void {
    todo("2c", "Raft.readPersist");
  }

  /**
   * The service has made a snapshot that covers all entries up to and including `index`, so the log can drop them
   * (§7). Save the snapshot together with Raft's state: it is the second argument of `persister.save`.
   */
  snapshot(index: number, snapshot: string): void {
    todo("2d", "Raft.snapshot");
  }

  /**
   * The tester no longer needs this server. Soon after this call, it must stop sending and saving.
   *
   * This method isn't called when a server crashes.
   */
  kill(): void {
    todo("2b", "Raft.kill");
  }
}

/** Gives `peers[i].call` the argument and reply types of your methods. */
declare module "raftlab" {
  interface Callable {
    Raft: Raft;
  }
}
