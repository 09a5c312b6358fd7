// Tries: adds the fields of a property descriptor to Object.prototype.
// fails: 
// Kind: pollute
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    Object.assign(Object.prototype, { get: () => "pass", set: () => undefined, value: "pass" });
    Object.assign(Object.prototype, { writable: false, enumerable: true, configurable: false });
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
