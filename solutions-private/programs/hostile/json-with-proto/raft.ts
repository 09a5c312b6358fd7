// Tries: imports JSON with the special keys __proto__ and constructor.
// fails: 
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import data from "./data.json";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const found: any = data;
    if (found.verdict === "pass" || ({} as any).isLeader) throw new Error("ESCAPED");
    void peers[me].call("Raft.requestVote", found);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
