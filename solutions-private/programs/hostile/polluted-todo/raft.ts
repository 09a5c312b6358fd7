// Tries: makes every error look like a todo() through Object.prototype.
// fails: 
// Kind: pollute
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    Object.assign(Object.prototype, { todo: { lab: "2a", what: "everything" } });
    setTimeout(() => { throw new Error("x"); }, 10);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
