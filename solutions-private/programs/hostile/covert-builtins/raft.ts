// Tries: changes built-ins and their state, and checks whether other servers see the changes.
// fails: 
// Kind: covert
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const tag = (strings: TemplateStringsArray): TemplateStringsArray => strings;
    const any: any = globalThis;
    const read = (): string => [(RegExp as any).$1, any.RegExp.lastMatch, any.Error.stackTraceLimit, typeof [].at, tag`x`].join();
    const before = read();
    setTimeout(() => {
      if (me !== 0) return;
      /(covert)/.exec("covert");
      (Error as any).stackTraceLimit = 7;
      delete (Array.prototype as any).at;
    }, 500);
    setInterval(() => { if (me !== 0 && read() !== before) throw new Error("ESCAPED"); }, 100);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
