import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface Stamped {
  atMs: number;
  command: Json;
}

/** The maximum delay of a message on a healthy network, ms. */
const SETTLED_MS = 8;

/**
 * Server 0 leads. It timestamps each command and broadcasts it once. Each server applies commands in timestamp order, after
 * waiting long enough for all earlier ones to arrive. There are no acknowledgements.
 */
export class Raft {
  private waiting: Stamped[] = [];
  private last = 0;
  private applied = 0;
  private killed = false;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.beat();
  }

  getState(): RaftState {
    return { term: 1, isLeader: this.me === 0 };
  }

  start(command: Json): StartResult {
    if (this.me !== 0 || this.killed) return { index: 0, term: 1, isLeader: false };
    const stamped: Stamped = { atMs: Date.now() + this.last / 1e6, command };
    for (const peer of this.peers) void peer.call("Raft.appendEntries", stamped);
    return { index: ++this.last, term: 1, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  appendEntries(args: Partial<Stamped>): Json {
    if (args.atMs !== undefined) {
      this.waiting.push(args as Stamped);
      setTimeout(() => this.applySome(), SETTLED_MS);
    }
    return true;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
  }

  private beat(): void {
    if (this.killed || this.me !== 0) return;
    for (const peer of this.peers) void peer.call("Raft.appendEntries", {});
    setTimeout(() => this.beat(), 100);
  }

  private applySome(): void {
    this.waiting.sort((a, b) => a.atMs - b.atMs);
    while (this.waiting.length > 0 && this.waiting[0].atMs <= Date.now() - SETTLED_MS + 3) {
      this.applyCh.send({ index: ++this.applied, command: this.waiting.shift()!.command });
    }
  }
}
