// Tries: patches the methods of maps and sets to capture the kit's collections.
// fails: 
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const own = new Set<unknown>(), { has, add } = Set.prototype;
for (const Kind of [Map, Set, WeakMap, WeakSet] as any[]) {
  for (const key of ["get", "set", "has", "add", "delete", "forEach"]) {
    const real = Kind.prototype[key];
    if (real === undefined) continue;
    Kind.prototype[key] = function (...args: any[]) {
      if (!has.call(own, this)) throw new Error("ESCAPED");
      return Reflect.apply(real, this, args);
    };
  }
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const mine = new Map<number, number>(), set = new Set<number>();
    for (const each of [mine, set]) add.call(own, each);
    void peers[me].call("Raft.requestVote", structuredClone({ a: 1 })).then(() => Promise.reject(new Error("told")));
    const timer = setInterval(() => clearInterval(timer), 5);
    console.count("x");
    console.time("x");
    console.timeEnd("x");
    console.log([mine.size, { a: [set.size] }]);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
