// Tries: rejects a promise so late that it happens in another server's event.
// fails: unhandled rejection
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  private asked = 0;
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    setInterval(() => {}, 10);
  }
  getState(): RaftState { if (this.asked++ === 3) void this.late(); return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
  async late(): Promise<void> { for (let i = 0; i < 50; i++) await null; throw new Error("late"); }
}
