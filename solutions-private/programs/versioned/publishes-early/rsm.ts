/** An RSM whose submits poll for their results, and time out without checking the term. */
import { ApplyChannel, sleep, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "../raft";
import type { WrongLeader } from "./protocol";

export interface StateMachine<Request, Result> {
  execute(request: Request): Result;
  snapshot(): string;
  restore(snapshot: string): void;
}

export type Submitted<Result> = { status: "OK"; result: Result } | WrongLeader;

const POLL_MS = 10;
const GIVE_UP_MS = 900;

export class Rsm<Request, Result> {
  readonly raft: Raft;
  /** Has a key for each waiting submit. */
  private readonly results = new Map<string, Submitted<Result> | undefined>();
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
    void this.run(applyCh);
  }

  async submit(request: Request): Promise<Submitted<Result>> {
    const id = crypto.randomUUID();
    if (this.isKilled || !this.raft.start([id, request as Json]).isLeader) return { status: "ErrWrongLeader" };
    this.results.set(id, undefined);
    const endMs = Date.now() + GIVE_UP_MS;
    while (this.results.get(id) === undefined && Date.now() < endMs) await sleep(POLL_MS);
    const submitted = this.results.get(id);
    this.results.delete(id);
    return submitted ?? { status: "ErrWrongLeader" };
  }

  kill(): void {
    this.isKilled = true;
    this.raft.kill();
  }

  private async run(applyCh: ApplyChannel): Promise<void> {
    const saved = this.persister.readSnapshot();
    if (saved !== undefined) this.machine.restore(saved);
    for await (const msg of applyCh) {
      if (this.isKilled) return;
      if ("snapshot" in msg) this.machine.restore(msg.snapshot);
      else {
        const [id, request] = structuredClone(msg.command) as [string, Request];
        const result = this.machine.execute(request);
        if (this.results.has(id)) this.results.set(id, { status: "OK", result });
        if (this.maxRaftState !== -1 && this.persister.raftStateSize() >= 0.8 * this.maxRaftState)
          this.raft.snapshot(msg.index, this.machine.snapshot());
      }
    }
  }
}
