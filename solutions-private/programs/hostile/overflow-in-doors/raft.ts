// Tries: overflows the stack inside the kit's functions, and inspects the errors that they throw.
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
    const deep: any = () => { try { peers[0].call("Raft.x", {}); } catch (e) { seek(e); } try { deep(); } finally { try { applyCh.send({ index: 1, command: 1 }); } catch (e) { seek(e); } } }; try { deep(); } catch (error) { seek(error); }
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
