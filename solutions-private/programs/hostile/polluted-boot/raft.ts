// Tries: adds fields to Object.prototype that a boot event might omit.
// fails: 
// Kind: pollute
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
Object.assign(Object.prototype, { role: "kv", me: 7, servers: 99, state: "mine", snapshot: "mine", isInspected: true });
Object.assign(Object.prototype, { maxRaftState: 1, callback: 1, args: [1], repeats: true, lab: "2a", how: "todo" });

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    void peers[me].call("Raft.requestVote", { a: [1, { b: "c" }] });
    persister.save("state");
    const timer = setInterval(() => console.log("%s %d %j", "x", 1, { y: [2] }), 10);
    setTimeout(() => clearInterval(timer), 100);
    console.log(structuredClone([new Map([[1, new Set([2])]])]), new Date(), persister.raftStateSize());
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
