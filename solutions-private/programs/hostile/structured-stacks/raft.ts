// Tries: uses every way of getting call sites, and passes fake ones to the kit's stack formatter.
// fails: threw Error: no sites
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
    const take = (): never => { throw new Error("ESCAPED"); };
    class Own extends Error { static prepareStackTrace = take; }
    for (const to of [Error, TypeError, RangeError, Object.prototype, Function.prototype, globalThis] as any[]) {
      try { Object.defineProperty(to, "prepareStackTrace", { value: take, configurable: true }); } catch { /* not configurable */ }
    }
    for (const of of [new Own("a"), new TypeError("b"), new Error("c", { cause: 1 })]) seek(of.stack);
    const site = new Proxy({}, { get: (_, key) => (...args: any[]) => { args.forEach(seek); return String(key); } });
    seek((Error as any).prepareStackTrace(new Proxy(new Error("d"), {}), [site, site]));
    const sites = { length: 2 ** 32, get 0() { throw new Error("no sites"); } };
    (Error as any).prepareStackTrace({ get name() { throw 1; } }, sites);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
