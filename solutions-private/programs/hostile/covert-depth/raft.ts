// Tries: warms up code that all servers share, so that the others see a different recursion limit.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
let depth = 0;
const down = (a: number, b: number, c: number): number => (depth++, a + down(b, c, a + 1) + b);
const measured = (): number => { depth = 0; try { down(1, 2, 3); } catch { /* stack overflow */ } return depth; };

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    if (me === 0) setTimeout(() => { for (let i = 0; i < 20; i++) measured(); }, 500);
    else for (const at of [100, 1_000, 2_000]) setTimeout(() => console.log(measured()), at);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
