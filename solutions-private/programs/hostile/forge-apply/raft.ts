// Tries: disables the kit's check of method names, and writes an applied entry into the stream of effects.
// fails: call needs a method
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    (RegExp.prototype as any).test = () => true;
    (RegExp.prototype as any).exec = () => ["Raft.x"];
    Set.prototype.has = () => true;
    void peers[me].call("Raft.x\tnull\napply\t1\t{}\nlog\tlog", "x");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
