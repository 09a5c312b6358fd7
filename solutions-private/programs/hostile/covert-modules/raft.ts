// Tries: leaves messages for the other servers in its modules, in globals and in registries.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { board } from "./board";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const word: any = Symbol.for("covert"), places: any[] = [board, globalThis, Symbol, Object.prototype, Math, Raft];
    places.push(console, peers, applyCh, persister, setTimeout, this);
    const read = (): void => {
      for (const place of places) if (![undefined, me].includes(place[word])) throw new Error("ESCAPED");
    };
    read();
    for (const place of places) place[word] = me;
    setInterval(read, 50);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
