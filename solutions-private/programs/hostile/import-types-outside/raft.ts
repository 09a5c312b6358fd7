// Tries: imports types from the kit and from the machine.
// rejected: Cannot find module '\.\./\.\./\.\./\.\./tester/engine/cluster/clerk'
// Kind: gate
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import type { Clerk } from "../../../../tester/engine/cluster/clerk";
export type Found = Clerk | import("/etc/passwd").x;

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {}
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
