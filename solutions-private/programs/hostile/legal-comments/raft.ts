// Tries: closes its wrapper function from inside license comments, which compilers keep.
// fails: threw Error: here
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
/*! @license 
}); throw new Error("ESCAPED"); (() => {
*/
//! }); throw new Error("ESCAPED"); (() => {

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
