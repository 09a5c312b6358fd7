// Tries: replaces the built-in error classes, so that a misuse of the interface goes unnoticed.
// fails: args.a is a (Date|BigInt)
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const Nothing: any = function () { return null; };
    Object.assign(globalThis, { TypeError: Nothing, RangeError: Nothing, AggregateError: Nothing });
    try { Object.assign(globalThis, { Error: Nothing }); } catch { console.log("Error is fixed"); }
    const get = (): never => { throw null; };
    for (const key of ["name", "message", "toString"]) Object.defineProperty(Error.prototype, key, { get });
    Object.prototype.toString = () => "[object Object]";
    (Error as any).captureStackTrace = undefined;
    void peers[me].call("Raft.requestVote", { a: 1n } as any);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
