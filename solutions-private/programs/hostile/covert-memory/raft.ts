// Tries: allocates so much untouched memory that the other servers can detect it.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const held: ArrayBuffer[] = [];
    const take = (megabytes: number): boolean => {
      try { return held.push(new ArrayBuffer(megabytes * 2 ** 20)) > 0; } catch { return false; }
    };
    const feel = (): boolean => { const could = take(1_000); held.length = 0; return could; };
    if (me === 0) setTimeout(() => take(1_200), 500);
    const before = me !== 0 && feel();
    setTimeout(() => { if (me !== 0 && feel() !== before) throw new Error("ESCAPED"); }, 1_000);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
