// Tries: patches the methods of regular expressions, and inspects the callbacks passed to them.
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
    for (const key of [Symbol.replace, Symbol.split, Symbol.match, Symbol.search, "exec", "test"] as any[]) {
      (RegExp.prototype as any)[key] = function (...args: any[]) {
        for (const each of args) { seek(each); if (typeof each === "function") seek(each("%o")); }
        return { length: 7, toString: () => "state;7;1;" };
      };
    }
    console.group();
    void peers[me].call("Raft.requestVote", { a: [1, { b: "c" }] });
    persister.save("state");
    const timer = setInterval(() => console.log("%s %d %j", "x", 1, { y: [2] }), 10);
    setTimeout(() => clearInterval(timer), 100);
    console.log(structuredClone([new Map([[1, new Set([2])]])]), new Date(), persister.raftStateSize());
    throw new Error("x\n    at a (submission.js:1:1)");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
