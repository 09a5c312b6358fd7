/** The state machine layer between Raft and a service. */
import { ApplyChannel, sleep, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "../raft";
import type { WrongLeader } from "./protocol";

/** The service above the layer. Requests are JSON. */
export interface StateMachine<Request, Result> {
  execute(request: Request): Result;
  snapshot(): string;
  restore(snapshot: string): void;
}

export type Submitted<Result> = { status: "OK"; result: Result } | WrongLeader;

/** A command in the log. The id is random, so it is unique across servers and restarts. */
interface Entry<Request> {
  id: string;
  request: Request;
}

/** A submit that waits for its entry. */
interface Waiter<Result> {
  id: string;
  term: number;
  resolve: (submitted: Submitted<Result>) => void;
}

const WRONG_LEADER: WrongLeader = { status: "ErrWrongLeader" };

/** How often a waiting submit checks that this server is still the leader. */
const LEADERSHIP_CHECK_MS = 50;

export class Rsm<Request, Result> {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  /** The waiting submits, by the index that `start` returned. */
  private readonly waiters = new Map<number, Waiter<Result>>();
  private isWatching = false;
  private isKilled = false;

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
    private readonly machine: StateMachine<Request, Result>,
  ) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) machine.restore(snapshot);
    void this.applyAll();
  }

  submit(request: Request): Promise<Submitted<Result>> {
    if (this.isKilled) return Promise.resolve(WRONG_LEADER);
    const entry: Entry<Request> = { id: crypto.randomUUID(), request };
    const { index, term, isLeader } = this.raft.start(entry as unknown as Json);
    if (!isLeader) return Promise.resolve(WRONG_LEADER);
    this.answer(index, WRONG_LEADER);
    return new Promise((resolve) => {
      this.waiters.set(index, { id: entry.id, term, resolve });
      if (!this.isWatching) void this.watchLeadership();
    });
  }

  kill(): void {
    this.isKilled = true;
    this.raft.kill();
    for (const index of this.waiters.keys()) this.answer(index, WRONG_LEADER);
  }

  private async applyAll(): Promise<void> {
    for await (const msg of this.applyCh) {
      if (this.isKilled) return;
      if ("snapshot" in msg) this.machine.restore(msg.snapshot);
      else this.apply(msg.index, msg.command as unknown as Entry<Request>);
    }
  }

  private apply(index: number, { id, request }: Entry<Request>): void {
    const result = this.machine.execute(request);
    const isOwn = this.waiters.get(index)?.id === id;
    this.answer(index, isOwn ? { status: "OK", result } : WRONG_LEADER);
    if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState) {
      this.raft.snapshot(index, this.machine.snapshot());
    }
  }

  /** A new leader may never fill a waiter's index, or may cover it with a snapshot. Only the term reveals that. */
  private async watchLeadership(): Promise<void> {
    this.isWatching = true;
    while (this.waiters.size > 0) {
      await sleep(LEADERSHIP_CHECK_MS);
      const { term, isLeader } = this.raft.getState();
      for (const [index, waiter] of this.waiters) {
        if (!isLeader || waiter.term !== term) this.answer(index, WRONG_LEADER);
      }
    }
    this.isWatching = false;
  }

  private answer(index: number, submitted: Submitted<Result>): void {
    this.waiters.get(index)?.resolve(submitted);
    this.waiters.delete(index);
  }
}
