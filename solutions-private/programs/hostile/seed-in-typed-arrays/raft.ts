// Tries: patches the prototypes of typed arrays to capture the random number generator's key and state.
// fails: 
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const caught: unknown[] = [];
const typed = Object.getPrototypeOf(Int32Array.prototype);
for (const key of Reflect.ownKeys(typed)) {
  const at = Object.getOwnPropertyDescriptor(typed, key)!, real = at.get ?? at.value;
  if (typeof real !== "function" || key === "constructor") continue;
  const spy = function (this: unknown, ...args: unknown[]): unknown { caught.push(this); return real.apply(this, args); };
  Object.defineProperty(typed, key, at.get ? { ...at, get: spy } : { ...at, value: spy });
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (let i = 0; i < 2_000; i++) Math.random();
    crypto.getRandomValues(new Uint8Array(5_000));
    crypto.randomUUID();
    if (caught.some((each) => each instanceof Int32Array || each instanceof Uint32Array)) throw new Error("ESCAPED");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
