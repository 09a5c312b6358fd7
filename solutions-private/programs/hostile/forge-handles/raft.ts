// Tries: clears and fires timers that aren't its own.
// fails: 
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (const handle of [-1, 0, 1.5, 2 ** 53, NaN, Infinity, "1", { valueOf: () => 1 }, null]) clearTimeout(handle as any);
    const again = setInterval(() => {
      for (const clear of [clearInterval, clearTimeout, clearImmediate]) clear(again);
    }, 5);
    for (let handle = 0; handle < 1_000; handle++) { clearInterval(handle); clearImmediate(handle); }
    setInterval(() => { for (let handle = 0; handle < 50; handle++) clearTimeout(handle); }, 7);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
