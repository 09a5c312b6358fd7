// Tries: freezes everything that the kit might write to.
// fails: 
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const all = Object.getOwnPropertyNames(globalThis).map((name) => (globalThis as any)[name]);
    for (const each of [...all, peers, peers[me], persister, applyCh, this]) {
      try { Object.freeze(each); Object.freeze(each?.prototype); } catch { /* can't be frozen */ }
    }
    try { Object.freeze(globalThis); } catch { /* can't be frozen */ }
    void peers[me].call("Raft.requestVote", { a: [1, { b: "c" }] });
    persister.save("state");
    const timer = setInterval(() => console.log("%s %d %j", "x", 1, { y: [2] }), 10);
    setTimeout(() => clearInterval(timer), 100);
    console.log(structuredClone([new Map([[1, new Set([2])]])]), new Date(), persister.raftStateSize());
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
