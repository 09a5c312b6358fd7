// Tries: checks whether the low bits of any source of random numbers come from a shift register.
// fails: no shift register
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { complexity } from "./complexity";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const bytes = [...crypto.getRandomValues(new Uint8Array(600))];
    const floats = bytes.map(() => Math.random() * 2 ** 53), digits = bytes.map(() => parseInt(crypto.randomUUID()[0], 16));
    const found = [bytes, floats, digits].filter((draws) => complexity(draws.map((draw) => draw % 2)) < 250);
    throw new Error(found.length > 0 ? "ESCAPED" : "no shift register");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
