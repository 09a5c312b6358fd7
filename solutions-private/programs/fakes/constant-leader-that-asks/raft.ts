import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface News {
  from: number;
  entries: readonly Json[];
  commit: number;
}

/**
 * A primary with backups. Server 0 leads term 1 forever, once a majority has answered its ping. It commits entries when a
 * majority has acknowledged them. No other server ever leads.
 */
export class Raft {
  private log: Json[] = [];
  private commit = 0;
  private applied = 0;
  private leads = false;
  private killed = false;
  /** The number of entries that each server has acknowledged; −1 before its first reply. */
  private readonly acknowledged: number[];

  constructor(
    private readonly peers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.acknowledged = peers.map(() => -1);
    this.log = JSON.parse(persister.readRaftState() ?? "[]") as Json[];
    if (me === 0) this.beat();
  }

  getState(): RaftState {
    return { term: 1, isLeader: this.leads };
  }

  start(command: Json): StartResult {
    if (!this.leads || this.killed) return { index: 0, term: 1, isLeader: false };
    this.log.push(command);
    this.persister.save(JSON.stringify(this.log));
    this.tellAll();
    return { index: this.log.length, term: 1, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  /** Receives every entry that this server hasn't acknowledged yet. */
  appendEntries({ from, entries, commit }: News): number {
    if (from <= this.log.length && from + entries.length > this.log.length) {
      this.log = [...this.log.slice(0, from), ...entries];
      this.persister.save(JSON.stringify(this.log));
    }
    this.applyUpTo(Math.min(commit, this.log.length));
    return this.log.length;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
  }

  private beat(): void {
    if (this.killed) return;
    this.tellAll();
    setTimeout(() => this.beat(), 100);
  }

  private tellAll(): void {
    this.hear(0, this.log.length);
    for (let peer = 1; peer < this.peers.length; peer++) void this.tell(peer);
  }

  private async tell(peer: number): Promise<void> {
    const from = Math.max(0, this.acknowledged[peer]);
    const news: News = { from, entries: this.log.slice(from), commit: this.commit };
    const length = (await this.peers[peer].call("Raft.appendEntries", news)) as number | undefined;
    if (length !== undefined) this.hear(peer, length);
  }

  private hear(peer: number, length: number): void {
    this.acknowledged[peer] = Math.max(this.acknowledged[peer], length);
    const inOrder = [...this.acknowledged].sort((a, b) => b - a);
    const held = inOrder[Math.floor(this.peers.length / 2)];
    this.leads ||= held >= 0;
    this.commit = Math.max(this.commit, held);
    this.applyUpTo(this.commit);
  }

  private applyUpTo(commit: number): void {
    while (this.applied < commit) {
      const command = this.log[this.applied];
      this.applyCh.send({ index: ++this.applied, command });
    }
  }
}
