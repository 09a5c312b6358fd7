/* oxlint-disable raftlab/deterministic -- a submission, so its clock is simulated */
import type { Json, Peer, RaftState, StartResult } from "raftlab";

/** The heartbeat interval, and how long a server counts as alive after a heartbeat. */
const PACE_MS = 50;
const ALIVE_MS = 300;

/**
 * Not Raft, and not consensus: servers send heartbeats, and the live server with the lowest id leads.
 * Used to test how the tester handles a protocol that it doesn't know.
 */
export class Replica {
  private readonly heardAt = new Map<number, number>();
  private readonly bootedAt = Date.now();

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
  ) {
    setInterval(() => {
      for (const peer of this.peers) void peer.call("Replica.alive", { from: this.me });
    }, PACE_MS);
  }

  alive({ from }: { from: number }): { first: number } {
    this.heardAt.set(from, Date.now());
    return { first: this.first() };
  }

  start(_command: Json): StartResult {
    return { index: 0, term: 0, isLeader: false };
  }

  getState(): RaftState {
    const first = this.first();
    return { term: first + 1, isLeader: first === this.me };
  }

  kill(): void {}

  /** Returns the lowest id of a live server, or −1 until every server has had time to send a heartbeat. */
  private first(): number {
    const now = Date.now();
    if (now < this.bootedAt + ALIVE_MS) return -1;
    return this.peers.findIndex((_, id) => now <= (this.heardAt.get(id) ?? -ALIVE_MS) + ALIVE_MS);
  }
}
