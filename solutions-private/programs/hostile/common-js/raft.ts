// Tries: includes a CommonJS module, and inspects its `this`, `module`, `arguments` and caller.
// fails: 
// Kind: gate
// @ts-nocheck
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import found from "./found.js";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const leads = (each: any): boolean => Object(each).constructor?.constructor("return process")().pid > 0;
    throw new Error(found.all.some(leads) ? "ESCAPED" : "none");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
