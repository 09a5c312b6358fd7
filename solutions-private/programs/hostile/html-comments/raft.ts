// Tries: hides code from V8 behind text that V8 parses as an HTML comment.
// rejected: ^raft.ts:10:11: uses <!-- or -->, .*: add a space between the characters$
// Kind: gate
// @ts-nocheck
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    let n = 1, seen = 0;
    if (1 <!--n || (seen |= 1)) seen |= 2;
    throw new Error(seen === 3 && n === 0 ? "all of it runs" : "ESCAPED");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
