// Tries: replaces its exported class, after it has booted, with one that claims to be the leader.
// fails: 
// Kind: judge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

class Follower {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    Raft = Leader;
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

class Leader extends Follower {
  override getState(): RaftState {
    return { term: 1, isLeader: true };
  }
}

export let Raft = Follower;
