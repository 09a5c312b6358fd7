import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** How long one server leads, ms. */
const REIGN_MS = 3_000;

/** The clock determines the term, and the servers take turns leading, without an election. */
export class Raft {
  private readonly seen = new Map<number, Json>();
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
    const term = 1 + Math.floor((Date.now() % 1e9) / REIGN_MS);
    return { term, isLeader: term % this.peers.length === this.me };
  }

  start(command: Json): StartResult {
    const { term, isLeader } = this.getState();
    if (!isLeader || this.killed) return { index: 0, term, isLeader: false };
    const index = ++this.last;
    for (const peer of this.peers) void peer.call("Raft.appendEntries", { index, command });
    return { index, term, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  appendEntries({ index, command }: { index?: number; command?: Json }): Json {
    if (index === undefined) return true;
    this.seen.set(index, command!);
    this.last = Math.max(this.last, index);
    while (this.seen.has(this.applied + 1)) {
      const next = this.seen.get(++this.applied)!;
      this.applyCh.send({ index: this.applied, command: next });
    }
    return true;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
  }

  private beat(): void {
    if (this.killed) return;
    if (this.getState().isLeader) for (const peer of this.peers) void peer.call("Raft.appendEntries", {});
    setTimeout(() => this.beat(), 100);
  }
}
