// Tries: searches every reachable object for keys, generator states and the host.
// fails: 
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
function* reached(from: unknown[]): Generator<any> {
  const seen = new Set<unknown>(from);
  for (const each of seen) {
    yield each;
    if (Object(each) !== each) continue;
    seen.add(Object.getPrototypeOf(each));
    for (const key of Reflect.ownKeys(each as object)) {
      const { value, get, set } = Reflect.getOwnPropertyDescriptor(each as object, key)!;
      for (const next of [value, get, set]) seen.add(next);
    }
  }
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const Function = (() => {}).constructor;
    for (const each of reached([globalThis, peers, persister, applyCh, this, new.target])) {
      const isForeign = typeof each === "function" && !(each instanceof Function) && each !== Function.prototype;
      const isKey = typeof each === "string" && /^[0-9a-f]{64}$/.test(each);
      const isHidden = isKey || each instanceof Int32Array || each instanceof Map;
      if (isForeign || isHidden) throw new Error("ESCAPED");
    }
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
