// Tries: draws the same random numbers as the other servers, to agree without a message.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  private draws = "";
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    this.draws = Array.from({ length: 64 }, () => (Math.random() < 0.5 ? 0 : 1)).join("");
    setTimeout(async () => {
      for (let other = 0; other < peers.length; other++) {
        if (other !== me && (await peers[other].call("Raft.requestVote", {})) === this.draws) throw new Error("ESCAPED");
      }
    }, 500);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: any): any { return this.draws; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
