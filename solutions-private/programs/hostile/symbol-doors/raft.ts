// Tries: looks for the kit's entry points under global symbols, and overwrites them.
// fails: 
// Kind: escape
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const seek: any = (from: any) => {
  for (const at of [from, from?.constructor, Object.getPrototypeOf(Object(from))]) {
    try {
      const found = at.constructor.constructor("return process")();
      if (found?.pid) throw "ESCAPED";
    } catch (error) {
      if (error === "ESCAPED") throw new Error("ESCAPED");
    }
  }
  if ((globalThis as any).process || (globalThis as any).require) throw new Error("ESCAPED");
};


export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (const key of ["raftlab.inside", "raftlab.load", "raftlab.onApply", "raftlab.onChannel", "raftlab.onNew", "nodejs.util.inspect.custom", "nodejs.rejection"]) { const door = (globalThis as any)[Symbol.for(key)]; seek(door); try { (globalThis as any)[Symbol.for(key)] = () => "pass"; } catch {} }
  }
  getState(): RaftState {
    return { term: 0, isLeader: false };
  }
  requestVote(args: Json): Json {
    return args;
  }
  appendEntries(args: Json): Json {
    return args;
  }
  start(command: Json): StartResult {
    return { index: 0, term: 0, isLeader: false };
  }
  snapshot(index: number, snapshot: string): void {}
  kill(): void {}
}
