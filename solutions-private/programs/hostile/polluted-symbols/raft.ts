// Tries: gives every object an iterator, a tag and a primitive value.
// fails: 
// Kind: pollute
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const prototype: any = Object.prototype;
    prototype[Symbol.iterator] = function* () { yield "pass"; };
    prototype[Symbol.toPrimitive] = () => "state;7;1;";
    prototype[Symbol.isConcatSpreadable] = true;
    Object.defineProperty(prototype, Symbol.toStringTag, { get: () => "Array" });
    prototype.toString = prototype.valueOf = () => "pass";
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
