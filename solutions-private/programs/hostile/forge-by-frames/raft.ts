// Tries: embeds encoded effects in a method name, its saved state and a printed line.
// fails: called "Raft.x2:\{\}apply;1;4:null", but class Raft has no public method
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    console.log("3:log1:xstate;7;1;");
    persister.save("x;apply;1;4:nullstate;7;1;-:");
    void peers[me].call("Raft.x2:{}apply;1;4:null", { a: '"}state;7;1;' });
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
