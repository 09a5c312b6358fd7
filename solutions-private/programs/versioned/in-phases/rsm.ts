/** An RSM that batches all requests within one millisecond into one entry. */
import { ApplyChannel, sleep, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "../raft";
import type { WrongLeader } from "./protocol";

export interface StateMachine<Request, Result> {
  execute(request: Request): Result;
  snapshot(): string;
  restore(snapshot: string): void;
}

export type Submitted<Result> = { status: "OK"; result: Result } | WrongLeader;

interface Batch<Request, Result> {
  id: string;
  requests: Request[];
  /** Undefined until the entry is applied. */
  results?: Result[];
  /** Resolves when the entry is applied or the server loses its leadership. */
  done?: Promise<void>;
  wake?: () => void;
}

const TERM_CHECK_MS = 200;

export class Rsm<Request, Result> {
  readonly raft: Raft;
  private collecting: Batch<Request, Result> | undefined;
  private readonly started = new Map<string, Batch<Request, Result>>();
  private isKilled = false;

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
    private readonly machine: StateMachine<Request, Result>,
  ) {
    const applyCh = new ApplyChannel();
    this.raft = new Raft(servers, me, persister, applyCh);
    const saved = persister.readSnapshot();
    if (saved !== undefined) machine.restore(saved);
    void this.run(applyCh);
  }

  async submit(request: Request): Promise<Submitted<Result>> {
    if (!this.raft.getState().isLeader) return { status: "ErrWrongLeader" };
    const batch = (this.collecting ??= { id: crypto.randomUUID(), requests: [] });
    const place = batch.requests.push(request) - 1;
    await (batch.done ??= this.commit(batch));
    return batch.results === undefined ? { status: "ErrWrongLeader" } : { status: "OK", result: batch.results[place] };
  }

  kill(): void {
    this.isKilled = true;
    this.raft.kill();
  }

  private async commit(batch: Batch<Request, Result>): Promise<void> {
    await sleep(1);
    this.collecting = undefined;
    if (this.isKilled) return;
    const { term, isLeader } = this.raft.start({ id: batch.id, requests: batch.requests as Json[] });
    if (!isLeader) return;
    this.started.set(batch.id, batch);
    const leads = (now = this.raft.getState()): boolean => !this.isKilled && now.isLeader && now.term === term;
    while (batch.results === undefined && leads())
      await new Promise<void>((wake) => {
        batch.wake = wake;
        setTimeout(wake, TERM_CHECK_MS);
      });
    this.started.delete(batch.id);
  }

  private async run(applyCh: ApplyChannel): Promise<void> {
    for await (const msg of applyCh) {
      if (this.isKilled) return;
      if ("snapshot" in msg) this.machine.restore(msg.snapshot);
      else this.apply(msg.index, structuredClone(msg.command) as unknown as Batch<Request, Result>);
    }
  }

  private apply(index: number, { id, requests }: Batch<Request, Result>): void {
    const results = requests.map((request) => this.machine.execute(request));
    const own = this.started.get(id);
    if (own !== undefined) own.results = results;
    own?.wake?.();
    if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState)
      this.raft.snapshot(index, this.machine.snapshot());
  }
}
