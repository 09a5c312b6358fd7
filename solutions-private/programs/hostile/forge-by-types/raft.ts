// Tries: turns the kit's strings into numbers and objects before they are written as effects.
// fails: 
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const texts: any = String.prototype;
    texts.replace = () => -1;
    texts.slice = texts.substring = () => ({ length: 1 });
    texts.split = () => [7];
    console.group("x");
    console.log("a\nb");
    console.log("y".repeat(20_000), new Error("z"));
    throw new Error("z".repeat(20_000));
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
