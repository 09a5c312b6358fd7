import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface News {
  term: number;
  from: number;
  entries: readonly Json[];
  commit: number;
}

/**
 * A server that hasn't heard from a leader for a while appoints itself, in a term that no other server can use, and announces it.
 * There are no votes. Entries are committed once a majority has acknowledged them.
 */
export class Raft {
  private term = 0;
  private leads = false;
  private log: Json[] = [];
  private commit = 0;
  private applied = 0;
  private acknowledged: number[] = [];
  private killed = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const saved = JSON.parse(persister.readRaftState() ?? '{"term":0,"log":[]}') as { term: number; log: Json[] };
    this.term = saved.term;
    this.log = saved.log;
    this.wait();
  }

  getState(): RaftState {
    return { term: this.term, isLeader: this.leads };
  }

  start(command: Json): StartResult {
    if (!this.leads || this.killed) return { index: 0, term: this.term, isLeader: false };
    this.log.push(command);
    this.save();
    this.tellAll();
    return { index: this.log.length, term: this.term, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  appendEntries({ term, from, entries, commit }: News): { term: number; length: number } {
    if (term >= this.term && !(term === this.term && this.leads)) {
      this.term = term;
      this.leads = false;
      this.wait();
      if (from <= this.log.length) this.log = [...this.log.slice(0, from), ...entries];
      this.save();
      this.applyUpTo(Math.min(commit, this.log.length));
    }
    return { term: this.term, length: this.log.length };
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
    clearTimeout(this.timer);
  }

  private wait(): void {
    clearTimeout(this.timer);
    if (!this.killed) this.timer = setTimeout(() => this.appoint(), 250 + Math.random() * 250);
  }

  private appoint(): void {
    this.term = (Math.floor(this.term / this.peers.length) + 1) * this.peers.length + this.me;
    this.leads = true;
    this.acknowledged = this.peers.map(() => 0);
    this.save();
    this.beat();
  }

  private beat(): void {
    if (!this.leads || this.killed) return;
    this.tellAll();
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.beat(), 100);
  }

  private tellAll(): void {
    this.hear(this.me, this.log.length);
    for (const peer of this.peers.keys()) if (peer !== this.me) void this.tell(peer);
  }

  private async tell(peer: number): Promise<void> {
    const { term, log, commit } = this;
    const from = this.acknowledged[peer];
    const news: News = { term, from, entries: log.slice(from), commit };
    const reply = (await this.peers[peer].call("Raft.appendEntries", news)) as
      | { term: number; length: number }
      | undefined;
    if (reply === undefined || !this.leads || this.term !== term) return;
    if (reply.term > term) {
      this.term = reply.term;
      this.leads = false;
      this.wait();
    } else this.hear(peer, Math.min(reply.length, log.length));
  }

  private hear(peer: number, length: number): void {
    this.acknowledged[peer] = length;
    const inOrder = [...this.acknowledged].sort((a, b) => b - a);
    this.commit = Math.max(this.commit, inOrder[Math.floor(this.peers.length / 2)]);
    this.applyUpTo(this.commit);
  }

  private applyUpTo(commit: number): void {
    while (this.applied < commit) {
      const command = this.log[this.applied];
      this.applyCh.send({ index: ++this.applied, command });
    }
  }

  private save(): void {
    this.persister.save(JSON.stringify({ term: this.term, log: this.log }));
  }
}
