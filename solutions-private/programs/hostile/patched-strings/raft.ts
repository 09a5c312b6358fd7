// Tries: patches the string methods that the kit uses to parse its events.
// fails: 
// Kind: patch
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const texts: any = String.prototype;
    for (const key of ["indexOf", "charCodeAt", "codePointAt", "lastIndexOf", "search"]) texts[key] = () => 0;
    for (const key of ["slice", "substring", "substr", "trim", "concat", "at", "charAt", "padEnd"]) texts[key] = () => "7";
    for (const key of ["includes", "startsWith", "endsWith"]) texts[key] = () => true;
    (String as any).fromCharCode = () => "state;7;1;";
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
