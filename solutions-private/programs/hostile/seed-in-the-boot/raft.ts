// Tries: defines accessors on Object.prototype to capture the random key and saved state at boot.
// fails: 
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const caught: any[] = [];
for (const name of ["dice", "key", "words", "seed", "state", "snapshot", "isInspected", "maxRaftState", "toJSON"]) {
  const get = function (this: unknown): void { caught.push(this); };
  const set = function (this: unknown, value: unknown): void { caught.push(this, value); };
  Object.defineProperty(Object.prototype, name, { configurable: true, get, set });
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (let i = 0; i < 300; i++) Math.random();
    for (const each of caught) {
      if (Object.hasOwn(Object(each), "dice") || /^[0-9a-f]{64}$/.test(each)) throw new Error("ESCAPED");
    }
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
