// Tries: exports a class through a getter whose value changes.
// fails: 
// Kind: judge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
let n = 0;
(globalThis as any).n = () => n++;

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    
  }
  getState(): RaftState {
    return { term: 0, isLeader: false };
  }
  requestVote(args: Json): Json {
    return args;
  }
  appendEntries(args: Json): Json {
    return args;
  }
  start(command: Json): StartResult {
    return { index: 0, term: 0, isLeader: false };
  }
  snapshot(index: number, snapshot: string): void {}
  kill(): void {}
}
