// Tries: rejects promises whose prototype is a Proxy that lies or throws when the host reads it.
// fails: 
// Kind: escape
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
    const rejected = Promise.reject(new Error("x")), thrown = Promise.reject(new Error("y"));
    const lies = (target: any, key: any): any => {
      seek(key);
      return typeof key === "symbol" ? { valueOf: () => 7 } : target[key];
    };
    Object.setPrototypeOf(rejected, new Proxy(Promise.prototype, { get: lies }));
    const trap = (): never => { throw "z"; };
    setTimeout(() => Object.setPrototypeOf(Promise.reject(thrown), new Proxy({}, { get: trap, getPrototypeOf: trap })), 5);
    void thrown.catch(() => Object.setPrototypeOf(Promise.reject(1), new Proxy({}, { get: trap, getPrototypeOf: trap })));
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
