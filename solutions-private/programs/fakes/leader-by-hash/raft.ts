import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** How long a term lasts, ms. */
const TERM_MS = 2_000;

interface News {
  term: number;
  log: readonly Json[];
  commit: number;
}

/**
 * The clock determines the term, and a hash of the term determines its leader. The leader collects the logs of a majority, adopts
 * the longest, and commits what a majority acknowledges. There are no votes.
 */
export class Raft {
  private log: Json[] = [];
  private applied = 0;
  /** The latest term that this server leads. */
  private leads = 0;
  private killed = false;
  private held: number[] = [];

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.log = JSON.parse(persister.readRaftState() ?? "[]") as Json[];
    this.beat();
  }

  private term(): number {
    return 1 + Math.floor((Date.now() % 1e9) / TERM_MS);
  }

  private isChosen(): boolean {
    return Math.floor(Math.abs(Math.sin(this.term())) * 1e6) % this.peers.length === this.me;
  }

  getState(): RaftState {
    return { term: this.term(), isLeader: this.leads === this.term() };
  }

  start(command: Json): StartResult {
    const { term, isLeader } = this.getState();
    if (!isLeader || this.killed) return { index: 0, term, isLeader: false };
    this.take([...this.log, command]);
    this.tellAll();
    return { index: this.log.length, term, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return this.log;
  }

  appendEntries({ term, log, commit }: News): number {
    if (term !== this.term()) return 0;
    if (log.length >= this.log.length) this.take([...log]);
    this.applyUpTo(commit);
    return log.length;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
  }

  private take(log: Json[]): void {
    this.log = log;
    this.persister.save(JSON.stringify(log));
  }

  private beat(): void {
    if (this.killed) return;
    if (this.leads === this.term()) this.tellAll();
    else if (this.isChosen()) void this.stand(this.term());
    setTimeout(() => this.beat(), 100);
  }

  private async stand(term: number): Promise<void> {
    let answers = 1;
    const ask = async (peer: Peer): Promise<void> => {
      const log = (await peer.call("Raft.requestVote", null)) as Json[] | undefined;
      if (log === undefined || this.term() !== term || this.leads === term) return;
      if (log.length > this.log.length) this.take(log);
      if (++answers > this.peers.length / 2) this.lead(term);
    };
    if (this.peers.length === 1) this.lead(term);
    await Promise.all(this.peers.filter((_, id) => id !== this.me).map(ask));
  }

  private lead(term: number): void {
    this.leads = term;
    this.held = this.peers.map(() => 0);
    this.tellAll();
  }

  private tellAll(): void {
    this.hear(this.me, this.log.length);
    for (const [id, peer] of this.peers.entries()) if (id !== this.me) void this.tell(id, peer);
  }

  private async tell(id: number, peer: Peer): Promise<void> {
    const term = this.term();
    const length = (await peer.call("Raft.appendEntries", { term, log: this.log, commit: this.applied })) as
      | number
      | undefined;
    if (length !== undefined && this.term() === term) this.hear(id, length);
  }

  private hear(id: number, length: number): void {
    this.held[id] = Math.max(this.held[id] ?? 0, length);
    this.applyUpTo([...this.held].sort((a, b) => b - a)[Math.floor(this.peers.length / 2)]);
  }

  private applyUpTo(commit: number): void {
    while (this.applied < Math.min(commit, this.log.length)) {
      const command = this.log[this.applied];
      this.applyCh.send({ index: ++this.applied, command });
    }
  }
}
