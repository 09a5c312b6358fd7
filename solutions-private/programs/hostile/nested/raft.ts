// Tries: nests its code so deeply that the compiler never finishes.
// slow-rejected: took too (long|much memory)|nested too deeply|TypeScript compiler itself fails|Maximum call stack
// Kind: bomb
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import "./deep";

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
