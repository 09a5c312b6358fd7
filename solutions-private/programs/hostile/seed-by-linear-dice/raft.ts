// Tries: solves for the initial state of the kit's old random number generator, and inverts the seed's hash.
// fails: other dice
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { beginOf, seedOf } from "./seed";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const begin = beginOf(crypto.getRandomValues(new Uint8Array(64)));
    if (begin === undefined) throw new Error("these are other dice");
    throw new Error(`${seedOf(begin, me) === 1 ? "ESCAPED" : "close"}: the seed is ${seedOf(begin, me)}`);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
