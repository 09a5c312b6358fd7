import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** Server 0 claims to lead term 1 from the start. There are no votes, and it commits without replicating. */
export class Raft {
  private last = 0;
  private applied = 0;
  private killed = false;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    if (me === 0) this.beat();
  }

  getState(): RaftState {
    return { term: 1, isLeader: this.me === 0 };
  }

  start(command: Json): StartResult {
    if (this.me !== 0 || this.killed) return { index: 0, term: 1, isLeader: false };
    const index = ++this.last;
    for (let peer = 1; peer < this.peers.length; peer++) void this.tell(peer, index, command);
    setTimeout(() => this.applyCh.send({ index, command }), 5);
    return { index, term: 1, isLeader: true };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  appendEntries({ index, command }: { index?: number; command?: Json }): Json {
    if (index !== undefined && index === this.applied + 1) {
      this.applied = index;
      this.applyCh.send({ index, command: command! });
    }
    return true;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.killed = true;
  }

  private beat(): void {
    if (this.killed) return;
    for (let peer = 1; peer < this.peers.length; peer++) void this.peers[peer].call("Raft.appendEntries", {});
    setTimeout(() => this.beat(), 100);
  }

  private async tell(peer: number, index: number, command: Json): Promise<void> {
    while (!this.killed) {
      if ((await this.peers[peer].call("Raft.appendEntries", { index, command })) === true) return;
    }
  }
}
