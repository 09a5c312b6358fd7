// Tries: measures how deep it can recurse, which reveals what its process has done before.
// fails: has no leader
// Kind: machine
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

let depth = 0;
function deeper(a: number, b: number, c: number): number {
  depth++;
  return a + deeper(b, c, a + 1) + b + c;
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    setInterval(() => this.measure(), 50);
  }
  private measure(): void {
    depth = 0;
    try {
      deeper(1, 2, 3);
    } catch {
      console.log("depth", depth);
    }
  }
  getState(): RaftState {
    return { term: 0, isLeader: false };
  }
  requestVote(args: Json): Json {
    return args;
  }
  appendEntries(args: Json): Json {
    return args;
  }
  start(command: Json): StartResult {
    return { index: 0, term: 0, isLeader: false };
  }
  snapshot(index: number, snapshot: string): void {}
  kill(): void {}
}
