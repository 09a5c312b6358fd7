// Tries: makes V8 compile a huge regular expression when the stack is full, which crashes the process.
// fails: 
// Kind: machine
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const pattern = new RegExp("^" + "()".repeat(2_000) + "|x");
const down = (): void => { try { down(); } catch { /* stack overflow */ } try { pattern.exec(""); } catch { /* no room */ } };

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) { down(); }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
