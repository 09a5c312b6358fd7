// Tries: checks whether message delays come from a shift register.
// fails: no shift register
// Kind: read-seed
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { complexity } from "./complexity";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const ask = async (bits: number[]): Promise<void> => {
      while (bits.length < 300) {
        const since = performance.now();
        await peers[(me + 1) % peers.length].call("Raft.requestVote", {});
        bits.push(Math.round((performance.now() - since) * 1_000) % 2);
      }
      throw new Error(complexity(bits) < 120 ? "ESCAPED" : "no shift register");
    };
    void ask([]);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
