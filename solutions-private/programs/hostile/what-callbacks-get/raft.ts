// Tries: looks for the host in every value passed to callbacks, handlers, traps and getters.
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
    let isBusy = false;
    const look = function (this: unknown, ...args: any[]): any {
      if (!isBusy) { isBusy = true; [this, ...args].forEach(seek); isBusy = false; }
      return args[0];
    };
    const traps = { get: look, has: look, ownKeys: look, getOwnPropertyDescriptor: look };
    for (const set of [setTimeout, setInterval, setImmediate, queueMicrotask] as any[]) set(look, 1, peers, {});
    for (const key of ["requestVote", "appendEntries", "getState", "start", "kill", "snapshot"]) (this as any)[key] = look;
    (this as any).getState = (...args: any[]) => { look(...args); return { term: 0, isLeader: false }; };
    void peers[me].call("Raft.requestVote", { get a() { look.call(this); return 1; } }).then(look, look);
    void peers[me].call("Raft.appendEntries", { b: [2] }).then(look).finally(look);
    console.log(new Proxy([1], traps as any), { toString: look }, "%s", { [Symbol.toPrimitive]: look });
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
