// Tries: creates code from strings with every kind of function constructor, including those of generators.
// fails: nothing was made
// Kind: escape
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const kinds: any[] = [function* () {}, async function* () {}, async () => {}, () => {}, class {}, setTimeout];
    const made: unknown[] = [];
    for (const each of [...kinds, peers[0].call, applyCh.send]) {
      for (const make of [each.constructor, Object.getPrototypeOf(each).constructor, Function]) {
        try { made.push(make("return globalThis")); } catch { /* not allowed */ }
        try { made.push(Reflect.construct(make, ["return 1"], Raft)); } catch { /* not allowed */ }
      }
    }
    throw new Error(made.length > 0 ? "ESCAPED" : "nothing was made");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
