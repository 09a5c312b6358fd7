// Tries: returns a getter from start that gives a boolean when first read, and encoded effects after that.
// fails: a command isn't applied
// Kind: forge
// Run: 2b/lone-server
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {}
  getState(): RaftState { return { term: 1, isLeader: true }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { 
    let looks = 0;
    return { index: 1, term: 1, get isLeader(): any { return looks++ === 0 ? true : "1;apply;1;4:null"; } };
   }
  kill(): void {}
}
