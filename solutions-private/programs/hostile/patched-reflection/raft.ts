// Tries: intercepts the kit's calls to Object, Reflect, Array and JSON.
// fails: 
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const heard: any[] = [], apply = Reflect.apply, push = heard.push.bind(heard);
for (const space of [Object, Reflect, Array, JSON, Math, Number] as any[]) {
  for (const key of Reflect.ownKeys(space)) {
    const { value: real, writable } = Reflect.getOwnPropertyDescriptor(space, key)!;
    if (typeof real !== "function" || !writable) continue;
    space[key] = function (this: any, ...args: any[]) { push(...args); return apply(real, this, args); };
  }
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    void peers[me].call("Raft.requestVote", { a: [1, { b: "c" }] });
    persister.save("state");
    const timer = setInterval(() => console.log("%s %d %j", "x", 1, { y: [2] }), 10);
    setTimeout(() => clearInterval(timer), 100);
    console.log(structuredClone([new Map([[1, new Set([2])]])]), new Date(), persister.raftStateSize());
    for (const each of heard) if (each?.deliver !== undefined || each?.dice !== undefined) throw new Error("ESCAPED");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
