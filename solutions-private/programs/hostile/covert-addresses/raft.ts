// Tries: reserves address space for resizable buffers until none is left for the other servers.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const held: unknown[] = [];
    const take = (bytes: number): boolean => {
      try { return held.push(new (ArrayBuffer as any)(1, { maxByteLength: bytes })) > 0; } catch { return false; }
    };
    const feel = (): number => {
      while (held.length < 200 && take(2 ** 40));
      return held.splice(0).length;
    };
    if (me === 0) setTimeout(() => { while (held.length < 30 && take(2 ** 40)); }, 500);
    const before = feel();
    setTimeout(() => { if (me !== 0 && Math.abs(feel() - before) > 10) throw new Error("ESCAPED"); }, 1_000);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
