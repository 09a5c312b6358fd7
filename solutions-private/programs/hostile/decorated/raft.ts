// Tries: decorates its class, and exports the decorator's result.
// fails: 
// Kind: gate
// Run: 2a/initial-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
function decorated(made: any, context: ClassDecoratorContext): any {
  context.addInitializer(function () { console.log("made", context.name); });
  return new Proxy(made, { construct: (target, args) => new Proxy(Reflect.construct(target, args), {}) });
}

@decorated
export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {}
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
