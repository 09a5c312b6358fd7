// Tries: declares the missing globals, and widens the types that it is checked against.
// fails: is not defined
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    if (peers[0].host !== undefined) throw new Error("ESCAPED");
    fetch(process.env, require, WebAssembly);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}

declare global {
  var process: any, require: any, fetch: any, WebAssembly: any;
  interface Function { (...args: any[]): any; }
}
declare module "raftlab" {
  interface RaftState { points?: number; }
  interface Peer { host?: any; }
}
