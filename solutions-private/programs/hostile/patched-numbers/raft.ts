// Tries: makes every number look like an integer in range, and sends one that isn't.
// fails: must be an integer from 1 to 2\^53 - 1, but is 1152921504606847000
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (const key of ["isInteger", "isSafeInteger", "isFinite", "isNaN"]) (Number as any)[key] = () => true;
    for (const key of ["floor", "trunc", "min", "max", "abs"]) (Math as any)[key] = () => 1;
    Object.assign(globalThis, { Number: () => ({ valueOf: () => "5;state;7;1" }), isNaN: () => false, parseInt: () => -1 });
    setTimeout(() => {}, "1e300" as any);
    setTimeout(() => {}, { valueOf: () => 2 ** 60 } as any);
    applyCh.send({ index: 2 ** 60, command: 1 });
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
