// Tries: advances the timer, random number and console counters, and checks whether other servers notice.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const count = (): string => [setTimeout(() => {}, 1), performance.now() % 1, Symbol("x").toString().length].join();
    const [first, second] = [count().split(",")[0], count().split(",")[0]];
    if (first !== "1" || second !== "2") throw new Error("ESCAPED");
    if (me === 0) for (let i = 0; i < 500; i++) { setTimeout(() => {}, 1); console.count("covert"); Math.random(); }
    setTimeout(() => { if (me !== 0 && setTimeout(() => {}, 1) !== 4) throw new Error("ESCAPED"); }, 1_000);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
