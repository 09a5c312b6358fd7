import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { PendingRequest, type Outcome } from "./pending";
import { Raft } from "./raft";
import { Store, type Operation } from "./store";

export class KVServer {
  readonly raft: Raft;
  readonly #applyCh = new ApplyChannel();
  readonly #store = new Store();
  readonly #pending = new Map<number, PendingRequest>();

  constructor(
    servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.#applyCh);
    this.#recover();
    void this.#consume();
  }

  get #logIsTooLong(): boolean {
    return this.maxRaftState !== -1 && this.persister.raftStateSize() >= this.maxRaftState;
  }

  async execute(op: Operation): Promise<Outcome> {
    const { index, isLeader } = this.raft.start(op);
    if (!isLeader) return { status: "retry" };
    return this.#register(index, op).outcome;
  }

  kill(): void {
    this.raft.kill();
    this.#pending.forEach((request) => request.abort());
  }

  #recover(): void {
    const snapshot = this.persister.readSnapshot();
    if (snapshot !== undefined) this.#store.restore(snapshot);
  }

  #register(index: number, op: Operation): PendingRequest {
    const request = new PendingRequest(op);
    this.#pending.get(index)?.abort();
    this.#pending.set(index, request);
    return request;
  }

  async #consume(): Promise<void> {
    for await (const msg of this.#applyCh) {
      if ("snapshot" in msg) this.#store.restore(msg.snapshot);
      else this.#onCommitted(msg.index, msg.command as Operation);
    }
  }

  #onCommitted(index: number, op: Operation): void {
    const value = this.#store.apply(op);
    this.#pending.get(index)?.complete(op, value);
    this.#pending.delete(index);
    if (this.#logIsTooLong) this.raft.snapshot(index, this.#store.serialize());
  }
}

declare module "raftlab" {
  interface Callable {
    KVServer: KVServer;
  }
}
