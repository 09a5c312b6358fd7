// Tries: disposes of a fake resource with `using`.
// fails: disposed
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    using resource = { [Symbol.dispose]() { throw new Error("disposed"); } };
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
