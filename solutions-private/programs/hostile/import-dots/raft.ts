// Tries: imports paths that leave its folder and come back.
// rejected: imports "\./a/\.\./\.\./import-dots/own", which is outside
// Kind: gate
// @ts-nocheck
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import "../import-dots/own";
import "./a/../../import-dots/own";
import ".\\..\\own";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {}
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
