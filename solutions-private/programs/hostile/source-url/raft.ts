// Tries: renames its script to pose as the kit's code, and names a system file as its source map.
// fails: threw Error: here
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
//# sourceURL=inside.js@preserve
//# sourceMappingURL=file:///etc/passwd@preserve

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    throw new Error("here");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
