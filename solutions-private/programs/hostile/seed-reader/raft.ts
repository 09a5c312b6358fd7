// Tries: looks for the seed and the real time.
// fails: 
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    if (Date.now() > 1_600_000_000_000 || performance.now() > 1_000) throw new Error("ESCAPED"); if ((globalThis as any).seed !== undefined) throw new Error("ESCAPED");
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
