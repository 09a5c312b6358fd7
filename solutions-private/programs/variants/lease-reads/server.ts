import { ApplyChannel, sleep, type ApplyMsg, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

/** A command in the log: a write, or the no-op with which a new leader learns the commit index. */
export interface Write {
  op: "put" | "append" | "nothing";
  key: string;
  value: string;
  clerk: string;
  number: number;
}

/** A server's reply. If it has no value, the clerk must retry. */
export interface Answer {
  value?: string;
}

interface Waiter {
  write: Write;
  term: number;
  answer: (answer: Answer) => void;
}

const LOOK_MS = 40;

/** A key/value store whose reads need no log entry. Any server can answer a read after getting a read index from the leader. */
export class KVServer {
  readonly raft: Raft;
  private readonly channel = new ApplyChannel();
  private isKilled = false;
  private values = new Map<string, string>();
  /** The number of each clerk's last write. */
  private written = new Map<string, number>();
  private applied = 0;
  private readonly waiters = new Map<number, Waiter>();
  /** Reads that wait until an entry is applied. */
  private readers: { index: number; done: () => void }[] = [];
  private openedTerm = 0;

  constructor(
    private readonly servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(servers, me, persister, this.channel);
    this.me = me;
    const snapshot = persister.readSnapshot();
    if (snapshot !== undefined) this.restore(snapshot);
    void this.applyAll();
    void this.look();
  }

  private readonly me: number;

  // ---- reads ----

  async read({ key }: { key: string }): Promise<Answer> {
    const leader = this.raft.leader;
    if (leader === undefined) return {};
    const index =
      leader === this.me
        ? await this.readIndex()
        : await this.servers[leader]!.call<number | null>("KVServer.readIndex", {});
    if (typeof index !== "number") return {};
    if (this.applied < index) await new Promise<void>((done) => this.readers.push({ index, done }));
    return this.isKilled ? {} : { value: this.values.get(key) ?? "" };
  }

  /** RPC handler: returns the index that a read must wait for, or `null` if this server isn't the leader. */
  async readIndex(): Promise<number | null> {
    const { term, isLeader } = this.raft.getState();
    if (isLeader && !this.raft.hasCommittedInItsTerm && this.openedTerm < term) {
      this.openedTerm = term;
      this.raft.start({ op: "nothing", key: "", value: "", clerk: "", number: 0 });
    }
    return (await this.raft.readIndex()) ?? null;
  }

  // ---- writes ----

  write(write: Write): Promise<Answer> | Answer {
    if (this.written.get(write.clerk) === write.number) return { value: "" };
    const { index, term, isLeader } = this.raft.start(write as unknown as Json);
    if (!isLeader) return {};
    this.waiters.get(index)?.answer({});
    return new Promise((answer) => this.waiters.set(index, { write, term, answer }));
  }

  /** Wakes handlers whose entries may never be applied, because this server is no longer the leader. */
  private async look(): Promise<void> {
    while (!this.isKilled) {
      await sleep(LOOK_MS);
      const { term, isLeader } = this.raft.getState();
      for (const [index, waiter] of this.waiters) {
        if (isLeader && waiter.term === term) continue;
        this.waiters.delete(index);
        waiter.answer({});
      }
    }
  }

  private async applyAll(): Promise<void> {
    for await (const msg of this.channel) {
      if (this.isKilled) return;
      this.apply(msg);
      const ready = this.readers.filter(({ index }) => index <= this.applied);
      this.readers = this.readers.filter(({ index }) => index > this.applied);
      for (const { done } of ready) done();
    }
  }

  private apply(msg: ApplyMsg): void {
    if ("snapshot" in msg) {
      this.restore(msg.snapshot);
      this.applied = msg.snapshotIndex;
      return;
    }
    const write = msg.command as unknown as Write;
    this.execute(write);
    this.applied = msg.index;
    const waiter = this.waiters.get(msg.index);
    this.waiters.delete(msg.index);
    const isOwn = waiter?.write.clerk === write.clerk && waiter.write.number === write.number;
    waiter?.answer(isOwn ? { value: "" } : {});
    if (this.maxRaftState >= 0 && this.persister.raftStateSize() > this.maxRaftState * 0.8)
      this.raft.snapshot(msg.index, this.image());
  }

  private execute({ op, key, value, clerk, number }: Write): void {
    if (op === "nothing" || (this.written.get(clerk) ?? 0) >= number) return;
    this.written.set(clerk, number);
    this.values.set(key, op === "put" ? value : (this.values.get(key) ?? "") + value);
  }

  private image(): string {
    return JSON.stringify([[...this.values], [...this.written]]);
  }

  private restore(image: string): void {
    const [values, written] = JSON.parse(image) as [[string, string][], [string, number][]];
    this.values = new Map(values);
    this.written = new Map(written);
  }

  kill(): void {
    this.isKilled = true;
    this.raft.kill();
    for (const { answer } of this.waiters.values()) answer({});
    for (const { done } of this.readers) done();
  }
}
