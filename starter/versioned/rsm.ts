/** Your state machine layer. It sits between your Raft and any service, so that services don't need to know about Raft. */
import { ApplyChannel, todo, type Peer, type Persister } from "raftlab";
import { Raft } from "../raft";
import type { WrongLeader } from "./protocol";

/** The service above the layer. Requests are JSON. */
export interface StateMachine<Request, Result> {
  /** Executes one committed request. */
  execute(request: Request): Result;
  /** Returns the whole state as a string. */
  snapshot(): string;
  /** Replaces the whole state with one that {@link snapshot} returned. */
  restore(snapshot: string): void;
}

/** The result of `submit`. */
export type Submitted<Result> = { status: "OK"; result: Result } | WrongLeader;

/** A replicated state machine: every server executes the same requests in the same order. */
export class Rsm<Request, Result> {
  /** The Raft below this layer. */
  readonly raft: Raft;
  /** Delivers the committed commands, in order: `for await (const msg of this.applyCh)`. */
  protected readonly applyCh = new ApplyChannel();

  /**
   * Creates the layer of a server that is new or restarted. Must return at once.
   * @param maxRaftState the limit for `persister.raftStateSize()`, in bytes. −1 means no limit
   */
  constructor(
    servers: readonly Peer[],
    me: number,
    protected readonly persister: Persister,
    protected readonly maxRaftState: number,
    protected readonly machine: StateMachine<Request, Result>,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    if (maxRaftState !== -1) todo("4c", "snapshots in Rsm");
    todo("4a", "the constructor of Rsm");
  }

  /** Appends a request to the log, and waits until this server has executed it or is no longer the leader. */
  async submit(request: Request): Promise<Submitted<Result>> {
    return todo("4a", "Rsm.submit");
  }

  /** The tester no longer needs this server. This method isn't called when a server crashes. */
  kill(): void {
    this.raft.kill();
    todo("4a", "Rsm.kill");
  }
}
