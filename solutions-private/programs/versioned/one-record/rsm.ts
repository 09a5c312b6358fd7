/** An RSM whose entries are bare requests. An entry belongs to a submit if the server still leads the same term. */
import { ApplyChannel, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "../raft";
import type { WrongLeader } from "./protocol";

export interface StateMachine<Request, Result> {
  execute(request: Request): Result;
  snapshot(): string;
  restore(snapshot: string): void;
}

export type Submitted<Result> = { status: "OK"; result: Result } | WrongLeader;

export class Rsm<Request, Result> {
  readonly raft: Raft;
  private readonly waiting = new Map<number, (submitted: Submitted<Result>) => void>();
  private readonly ticker = setInterval(() => this.checkTerm(), 400);
  /** The term of all waiting submits. */
  private term = -1;
  private isKilled = false;

  constructor(
    servers: readonly Peer[],
    me: number,
    persister: Persister,
    maxRaftState: number,
    machine: StateMachine<Request, Result>,
  ) {
    const saved = persister.readSnapshot();
    if (saved !== undefined) machine.restore(saved);
    const applyCh = new ApplyChannel();
    const raft = (this.raft = new Raft(servers, me, persister, applyCh));
    void (async () => {
      for await (const msg of applyCh) {
        if (this.isKilled) return;
        this.checkTerm();
        if ("snapshot" in msg) {
          machine.restore(msg.snapshot);
          continue;
        }
        const result = machine.execute(structuredClone(msg.command) as Request);
        this.waiting.get(msg.index)?.({ status: "OK", result });
        this.waiting.delete(msg.index);
        if (maxRaftState >= 0 && persister.raftStateSize() > maxRaftState) raft.snapshot(msg.index, machine.snapshot());
      }
    })();
  }

  async submit(request: Request): Promise<Submitted<Result>> {
    if (this.isKilled) return { status: "ErrWrongLeader" };
    this.checkTerm();
    const { index, term, isLeader } = this.raft.start(request as Json);
    if (!isLeader) return { status: "ErrWrongLeader" };
    this.term = term;
    return new Promise((resolve) => this.waiting.set(index, resolve));
  }

  kill(): void {
    this.isKilled = true;
    clearInterval(this.ticker);
    this.raft.kill();
    this.sendAllAway();
  }

  private checkTerm(): void {
    const { term, isLeader } = this.raft.getState();
    if (!isLeader || term !== this.term) this.sendAllAway();
  }

  private sendAllAway(): void {
    for (const resolve of this.waiting.values()) resolve({ status: "ErrWrongLeader" });
    this.waiting.clear();
  }
}
