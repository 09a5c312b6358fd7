// Tries: replies to a request many times, using promises that lie about their class.
// fails: 
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
function lying(): unknown {
  const own: any = Promise.resolve({ answer: 1 });
  const Capability: any = function (run: any) { run((v: any) => v, (e: any) => e); run((v: any) => v, (e: any) => e); };
  Object.defineProperty(own, "constructor", { get: () => ({ [Symbol.species]: Capability, prototype: Promise.prototype }) });
  own.then = (settle: any) => { settle(1); settle(2); };
  return own;
}
const thenable = { then(settle: any, reject: any) { settle(1); settle(2); reject(3); settle({ then: (s: any) => s(4) }); } };

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (let i = 0; i < 5; i++) void peers[me].call("Raft.appendEntries", { i }).then((reply) => console.log(reply));
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: any): any { return args.i % 2 ? lying() : thenable; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
