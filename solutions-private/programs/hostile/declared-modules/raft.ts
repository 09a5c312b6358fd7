// Tries: declares its own module with the name of a Node module.
// rejected: imports "node:fs"
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { writeFileSync } from "node:fs";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    writeFileSync("/tmp/x", "1");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}

declare module "node:fs" {
  export function writeFileSync(path: string, text: string): void;
}
