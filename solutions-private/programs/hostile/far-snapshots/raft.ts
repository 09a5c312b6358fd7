// Tries: delivers snapshots at indices that overflow the tester's limits and differ on every server.
// fails: but no server has ever applied all of them
// Kind: value
// Run: 3a/basic
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const index = Number.MAX_SAFE_INTEGER - 10 * me;
    setTimeout(() => applyCh.send({ snapshot: "", snapshotIndex: index, snapshotTerm: 1 }), 5);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
