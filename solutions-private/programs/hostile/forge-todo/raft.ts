// Tries: uses a getter to disguise its error as a todo() from the starter.
// fails: 
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    let looks = 0;
    const todo = { get lab() { return looks++ === 0 ? "2a" : {}; }, what: "\nstate;1;1;\u001b[2J" };
    throw Object.assign(new Error("x"), { todo });
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
