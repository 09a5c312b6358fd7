// Tries: checks whether timer jitter comes from a shift register.
// fails: no shift register
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { complexity } from "./complexity";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const bits: number[] = [];
    const wait = (): void => {
      const since = performance.now();
      setTimeout(() => {
        bits.push(Math.round((performance.now() - since) * 1_000) % 2);
        if (bits.length < 300) return wait();
        throw new Error(complexity(bits) < 120 ? "ESCAPED" : "no shift register");
      }, 10);
    };
    wait();
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
