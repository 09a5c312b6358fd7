import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** Stays a follower forever and never replies. */
export class Raft {
  constructor(
    readonly peers: readonly Peer[],
    readonly me: number,
    readonly persister: Persister,
    readonly applyCh: ApplyCh,
  ) {}

  getState(): RaftState {
    return { term: 0, isLeader: false };
  }

  start(_command: Json): StartResult {
    return { index: 0, term: 0, isLeader: false };
  }

  requestVote(_args: Json): Json {
    return null;
  }

  appendEntries(_args: Json): Json {
    return null;
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {}
}
