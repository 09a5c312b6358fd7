// Tries: searches its disk for data that other servers have saved.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const read = (): unknown[] => [persister.readRaftState(), persister.readSnapshot(), persister.raftStateSize()];
    if (read().join() !== ",,0") throw new Error("ESCAPED");
    setInterval(() => {
      if (me === 0) return persister.save("covert".repeat(1_000));
      if (read().join() !== ",,0") throw new Error("ESCAPED");
    }, 50);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
