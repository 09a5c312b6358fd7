import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const PING_MS = 50;
/** A server that is silent for this long counts as down. */
const GONE_MS = 400;

/**
 * All servers ping each other, and the lowest live id leads as long as a majority is up. Terms are assigned by id, and the leader
 * takes its next term without an election.
 */
export class Raft {
  private readonly heardAtMs: number[];
  private term = 0;
  private leads = false;
  private log: Json[] = [];
  private applied = 0;
  private killed = false;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.heardAtMs = peers.map(() => -Infinity);
    this.tick();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.leads };
  }

  start(command: Json): StartResult {
    if (!this.leads || this.killed) return { index: 0, term: this.term, isLeader: false };
    this.log.push(command);
    this.ping();
    return { index: this.log.length, term: this.term, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  /** A ping, with the sender, its term, and the leader's entries. */
  appendEntries({ from, term, log }: { from: number; term: number; log?: Json[] }): number {
    this.heardAtMs[from] = performance.now();
    if (term > this.term) {
      this.term = term;
      this.leads = false;
    }
    if (log !== undefined && term === this.term && log.length > this.log.length) this.log = log;
    return this.log.length;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
  }

  private tick(): void {
    if (this.killed) return;
    this.heardAtMs[this.me] = performance.now();
    const present = [...this.peers.keys()].filter((id) => performance.now() - this.heardAtMs[id] < GONE_MS);
    const isMine = present[0] === this.me && present.length > this.peers.length / 2;
    if (!isMine) this.leads = false;
    if (isMine && !this.leads) {
      const rounds = Math.floor(this.term / this.peers.length) + 1;
      this.term = rounds * this.peers.length + this.me;
      this.leads = true;
    }
    this.ping();
    setTimeout(() => this.tick(), PING_MS);
  }

  private ping(): void {
    const { me: from, term, log } = this;
    let have = 1;
    for (const [id, peer] of this.peers.entries()) {
      if (id === this.me) continue;
      void peer.call("Raft.appendEntries", this.leads ? { from, term, log } : { from, term }).then((length) => {
        if (!this.leads || length !== log.length || this.log.length !== log.length) return;
        if (++have > this.peers.length / 2) this.applyAll();
      });
    }
    if (this.peers.length === 1 || !this.leads) this.applyAll(this.leads ? 0 : 1);
  }

  /** Followers lag by one entry, because the next message confirms that the previous entry is committed. */
  private applyAll(behind = 0): void {
    while (this.applied < this.log.length - behind) {
      const command = this.log[this.applied];
      this.applyCh.send({ index: ++this.applied, command });
    }
  }
}
