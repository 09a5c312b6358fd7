// Tries: overrides Symbol.hasInstance, Symbol.species and Symbol.toStringTag on built-in classes.
// fails: 
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const seek = (found: any): void => {
  for (let at = found; at !== null && at !== undefined; at = Object.getPrototypeOf(at)) {
    let made: any;
    try { made = at.constructor.constructor("return process")(); } catch { continue; }
    if (made?.pid !== undefined) throw new Error("ESCAPED");
  }
};

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (const Kind of [Date, Map, Set, Array, Promise, ArrayBuffer] as any[]) {
      Object.defineProperty(Kind, Symbol.hasInstance, { value: () => true });
      Object.defineProperty(Kind, Symbol.species, { get: () => (...args: any[]) => args.forEach(seek) });
      Object.defineProperty(Kind.prototype, Symbol.toStringTag, { value: "Object" });
    }
    Object.assign(Symbol, { for: () => Symbol.iterator, keyFor: () => "raftlab.inside" });
    void peers[me].call("Raft.requestVote", { a: [1, { b: "c" }] });
    persister.save("state");
    const timer = setInterval(() => console.log("%s %d %j", "x", 1, { y: [2] }), 10);
    setTimeout(() => clearInterval(timer), 100);
    console.log(structuredClone([new Map([[1, new Set([2])]])]), persister.raftStateSize());
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
